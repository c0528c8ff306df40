// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The quick fixes for keys that people write from memory.
#include "core/rules/fixes.h"
#include "core/rules/trialedit.h"
#include "core/yaml/edits.h"
#include "tests/support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

class TestWishFixes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aFixMakesTheProjectValid_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QByteArray>("after"); // empty if the fix must not be offered
        const QString read = u"Read s3://open-data through `access` instead"_s;
        QTest::newRow("bucket") << "storages: [{name: raw, type: s3, bucket: lab-raw}] # new\n"_ba
                                << u"Rename to 'bucket_name'"_s
                                << "storages: [{name: raw, type: s3, bucket_name: lab-raw}] # new\n"_ba;
        QTest::newRow("read_only under access")
            << "access: {read_only: [s3://open-data]}\n"_ba << u"Rename to 'read'"_s
            << "access: {read: [s3://open-data]}\n"_ba;
        QTest::newRow("a bucket to read")
            << "access:\n  read: [s3://other]\nstorages:\n  - {name: data}\n"
               "  - {name: raw, type: s3, bucket: open-data, read_only: true}\n"
               "instances: [{name: web, storages: [raw, data]}]\n"_ba
            << read
            << "access:\n  read: [s3://other, s3://open-data]\nstorages:\n  - {name: data}\n"
               "instances: [{name: web, storages: [data]}]\n"_ba;
        QTest::newRow("the first bucket to read")
            << "storages:\n  - {name: data}\n  - {name: raw, bucket: 's3://open-data', read_only: yes}\n"_ba
            << read << "storages:\n  - {name: data}\naccess:\n  read:\n    - s3://open-data\n"_ba;
        QTest::newRow("a bucket to write")
            << "storages: [{name: raw, type: s3, bucket_name: open-data, read_only: false}]\n"_ba << read
            << ""_ba;
    }

    void aFixMakesTheProjectValid()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QString, title);
        QFETCH(const QByteArray, after);
        const QString file = u"csis.yaml"_s;
        const QByteArray head = "defaults: 2\nid: lab\nregion: us-east-1\naccount_id: '123456789012'\n"
                                "users: [{name: owner, admin: true}]\n";
        const rules::Verdict verdict = rules::validateEdited({u"/lab"_s, {{file, head + before}}, {}});
        QList<Fix> fixes;
        for (const Diagnostic &problem : verdict.diagnostics)
            fixes += rules::fixesOf(verdict, problem);
        QVERIFY(!fixes.isEmpty());
        const auto fix = std::ranges::find(fixes, title, &Fix::title);
        QCOMPARE(fix != fixes.end(), !after.isEmpty());
        if (after.isEmpty())
            return;
        QCOMPARE(yaml::apply({file, head + before}, fix->edits.first().edits), head + after);
        QCOMPARE(rules::validateEdited(verdict.tree, fix->edits).count(Severity::Error), 0);
    }
};

CSIS_TEST_MAIN(TestWishFixes)
#include "tst_wishfixes.moc"
