// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/schema.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

// A length-delimited field with a number below 16 and fewer than 128 bytes.
QByteArray field(int number, const QByteArray &bytes)
{
    return QByteArray(1, char(number << 3 | 2)) + char(bytes.size()) + bytes;
}

QByteArray entry(int map, const QByteArray &name)
{
    return field(map, field(1, name) + field(2, "schema of " + name));
}

const QByteArray cacheable = field(6, "\x08\x01\x10\x01");

} // namespace

class ProvidersSchemaTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyUnusedTypesAreDropped()
    {
        // The provider, a function, an ephemeral resource, an action, and two fields of a later protocol.
        const QByteArray rest = field(1, "provider") + entry(7, "arn_parse") + entry(8, "aws_secret") +
                                entry(11, "aws_reboot") + field(15, "new") + "\x70\x05" + cacheable;
        const auto typed = [](const QByteArray &name) -> QByteArray {
            return entry(2, name) + entry(3, name) + entry(9, name);
        };
        const Result<providers::Schema> trimmed = providers::trimSchema(
            {typed("aws_vpc_endpoint") + typed("aws_vpc") + rest + typed("aws_eip"), "identities"},
            {"aws_vpc", "aws_secret"});
        QVERIFY(trimmed);
        QCOMPARE(trimmed->types, typed("aws_vpc") + rest);
        QCOMPARE(trimmed->identities.value_or(QByteArray()), "identities");
    }

    void unsuitableSchemas()
    {
        const QByteArray vpc = entry(2, "aws_vpc");
        QVERIFY(providers::trimSchema({cacheable + vpc, {}}, {"aws_vpc"}));
        QVERIFY(!providers::trimSchema({cacheable + vpc, {}}, {"aws_vcp"}));
        QVERIFY(!providers::trimSchema({vpc, {}}, {}));
        QVERIFY(!providers::trimSchema({field(6, "\x08\x01") + vpc, {}}, {}));
        for (qsizetype size = 1; size < vpc.size(); ++size)
            QVERIFY(!providers::trimSchema({cacheable + vpc.first(size), {}}, {}));
    }

    void damageToTheCacheIsDetected()
    {
        for (const providers::Schema &schema :
             {providers::Schema{"types", "identities"}, {"types", ""}, {"types", std::nullopt}}) {
            const QByteArray bytes = providers::encodeSchema(schema);
            QVERIFY(providers::decodeSchema(bytes) == schema);
            for (qsizetype at = 0; at < bytes.size(); ++at) {
                QByteArray changed = bytes;
                changed[at] ^= 1;
                QVERIFY(!providers::decodeSchema(changed));
                QVERIFY(!providers::decodeSchema(bytes.first(at)));
            }
        }
    }
};

CSIS_TEST_MAIN(ProvidersSchemaTest)
#include "tst_schema.moc"
