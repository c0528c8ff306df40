// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/unsharing.h"
#include "core/yaml/writtentree.h"
#include "tests/support/testmain.h"
#include "tests/yaml/randomyaml.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestUnsharing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // In random files, whatever has an anchor can be removed afterward, and no comment is lost on the way.
    void anAnchoredValueBecomesRemovable()
    {
        static const QRegularExpression comment(uR"(# c\d+)"_s);
        int tried = 0;
        int removed = 0;
        for (quint32 seed = 0; seed < 1500; ++seed) {
            const yaml::Source source{u"f"_s, test::randomFile(seed).bytes};
            const yaml::Node root = yaml::read(source).root;
            for (const yaml::WrittenTree written(source);
                 const yaml::WrittenTree::Alias &alias : written.aliases()) {
                ++tried;
                const yaml::Path &path = alias.anchor;
                const Result<QByteArray> bytes =
                    yaml::unshared(source, root, path, yaml::PlannedEdit::Remove);
                if (!bytes)
                    continue;
                QCOMPARE(yaml::apply(source, yaml::editBetween(source.bytes, *bytes)), *bytes);
                const yaml::Source after{source.file, *bytes};
                const yaml::Node now = yaml::read(after).root;
                QVERIFY2(now.sameValue(root), bytes->constData());
                for (const QRegularExpressionMatch &one :
                     comment.globalMatch(QString::fromUtf8(source.bytes)))
                    QVERIFY2(bytes->contains(one.captured().toUtf8()),
                             (source.bytes + "\nbecame\n" + *bytes).constData());
                const auto edits =
                    path.last().index >= 0
                        ? yaml::removeItem(after, now, path)
                        : yaml::removeKey(after, now, path.first(path.size() - 1), path.last().key);
                removed += edits ? 1 : 0;
            }
        }
        QVERIFY2(tried > 100 && removed * 100 >= tried * 98,
                 qPrintable(u"%1 of %2"_s.arg(removed).arg(tried)));
    }
};

CSIS_TEST_MAIN(TestUnsharing)
#include "tst_unsharing.moc"
