// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Deleting and listing in a record store in a directory. test_estates.py covers a bucket.
#include "tests/support/testmain.h"
#include "workers/store/recordstore.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::stateless;

class TestFileStore : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyTheExpectedVersionIsDeleted()
    {
        const QTemporaryDir folder;
        const auto store = RecordStore::open(folder.path(), {}, {}, 1).value();
        const QString key = u"shop/records.json"_s;
        QVERIFY(store->removeIf(key, {}).value());
        QVERIFY(store->putIf(key, "first", {}).value());
        const QString first = store->get(key)->version;
        QVERIFY(store->putIf(key, "second", first).value());
        QVERIFY(!store->removeIf(key, first).value());
        QVERIFY(!store->removeIf(key, {}).value());
        QCOMPARE(store->get(key)->bytes, "second");
        QVERIFY(store->removeIf(key, store->get(key)->version).value());
        QCOMPARE(store->get(key)->version, QString());
        QCOMPARE(store->list({}).value(), QStringList());
    }

    void keysAreListedByAPlainPrefix()
    {
        const QTemporaryDir folder;
        const auto store = RecordStore::open(folder.path(), {}, {}, 1).value();
        for (const QString &key : {u"shop/b"_s, u"lab/a"_s, u"shop-2/a"_s, u"shop/a"_s, u".sandbox/shop/a"_s})
            QVERIFY(store->putIf(key, "x", {}).value());
        QCOMPARE(store->list(u"shop/"_s).value(), (QStringList{u"shop/a"_s, u"shop/b"_s}));
        QCOMPARE(store->list(u"sh"_s).value(), (QStringList{u"shop-2/a"_s, u"shop/a"_s, u"shop/b"_s}));
        QCOMPARE(store->list({}).value().size(), 4);
    }
};

CSIS_TEST_MAIN(TestFileStore)
#include "tst_filestore.moc"
