// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The copy in which the tool works: relative paths lead where they did, and the original is never written to.
#include "tests/support/program.h"
#include "workers/stateless/mirror.h"
#include "workers/stateless/scratch.h"
#include "workers/stateless/writtenfiles.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::stateless;
using namespace csis::test;

class TestMirror : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void pathsLeadWhereTheyDid()
    {
        const QTemporaryDir folder;
        const QTemporaryDir copy;
        const QString tree = folder.filePath(u"tree"_s);
        QVERIFY(writeBytes(tree + u"/roots/disks/main.tf"_s, "module \"d\" {\n  source = \"../../modules/disk\"\n}\nlocals {\n  a = file(\"../../texts/a.txt\")\n}\n"));
        QVERIFY(writeBytes(tree + u"/roots/disks/terraform.tfstate"_s, "old"));
        QVERIFY(writeBytes(tree + u"/roots/disks/scripts/go.sh"_s, "go"));
        QVERIFY(writeBytes(tree + u"/modules/disk/main.tf"_s, "module \"n\" {\n  source = \"./nested\"\n}\n"));
        QVERIFY(writeBytes(tree + u"/modules/disk/nested/main.tf"_s, "locals {\n}\n"));
        QVERIFY(writeBytes(tree + u"/texts/a.txt"_s, "text"));
        const auto source = readSourceTree(tree + u"/roots/disks"_s);
        QVERIFY2(source.has_value(), source ? "" : qPrintable(source.error().message));
        QCOMPARE(source->modules.size(), 3);
        QCOMPARE(source->top, QFileInfo(tree).canonicalFilePath());
        const auto mirror = Mirror::make(*source, copy.filePath(u"copy"_s));
        QVERIFY2(mirror.has_value(), mirror ? "" : qPrintable(mirror.error().message));
        const QString root = mirror->inside(source->root);
        QCOMPARE(fileBytes(root + u"/../../texts/a.txt"_s), "text");
        QCOMPARE(fileBytes(root + u"/scripts/go.sh"_s), "go");
        QVERIFY(!QFile::exists(root + u"/terraform.tfstate"_s));
        for (const QString &module : {u"main.tf"_s, u"../../modules/disk/main.tf"_s, u"../../modules/disk/nested/main.tf"_s}) {
            QVERIFY(!QFileInfo(root + u'/' + module).isSymLink());
            QVERIFY(writeBytes(root + u'/' + module, "changed"));
        }
        QVERIFY(fileBytes(tree + u"/roots/disks/main.tf"_s).startsWith("module"));
        QVERIFY(fileBytes(tree + u"/modules/disk/main.tf"_s).startsWith("module"));
        QCOMPARE(fileBytes(tree + u"/modules/disk/nested/main.tf"_s), "locals {\n}\n");
    }

    void modesAreKeptAndWrittenFilesComeBack()
    {
        const QTemporaryDir folder;
        const QTemporaryDir copy;
        const QString original = folder.filePath(u"root"_s);
        for (const QString &name : {u"main.tf"_s, u"index.py"_s, u"changed"_s, u"deleted"_s, u"sub/kept"_s})
            QVERIFY(writeBytes(original + u'/' + name, "\n"));
        const auto source = readSourceTree(original, "../up.txt");
        const QString root = Mirror::make(*source, copy.path())->inside(source->root);
        QCOMPARE(QFile::permissions(root + u"/index.py"_s), QFile::permissions(original + u"/index.py"_s));
        QTest::qSleep(20); // file times are coarse
        const WrittenFiles written(copy.path(), source->top);
        for (const QString &name : {u"main.tf"_s, u"changed"_s, u"new/deep"_s, u"../up.txt"_s, u"csis-stateless.plan"_s, u"a.tfstate.backup"_s})
            QVERIFY(writeBytes(root + u'/' + name, "written"));
        QVERIFY(QFile::remove(root + u"/deleted"_s) && QFile::remove(root + u"/sub"_s));
        QVERIFY(written.copyBack());
        QCOMPARE(QDir(original).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), (QStringList{u"changed"_s, u"index.py"_s, u"main.tf"_s, u"new"_s, u"sub"_s}));
        for (const QString &name : {u"changed"_s, u"new/deep"_s, u"../up.txt"_s})
            QCOMPARE(fileBytes(original + u'/' + name), "written");
        QCOMPARE(fileBytes(original + u"/main.tf"_s), "\n");
    }

    void whatIsNoRootIsSaid()
    {
        const QTemporaryDir folder;
        QCOMPARE(readSourceTree(folder.path()).error().id, u"stateless.root"_s);
        QCOMPARE(readSourceTree(folder.filePath(u"none"_s)).error().id, u"stateless.root"_s);
        QVERIFY(writeBytes(folder.filePath(u"main.tf"_s), "module \"a\" {\n  source = \"./gone\"\n}\n"));
        const auto source = readSourceTree(folder.path());
        QVERIFY(!source && source.error().message.contains(u"./gone"_s));
    }

    void theFolderOfARunIsPrivateAndGoesWithIt()
    {
        QString path;
        const QTemporaryDir outside;
        QVERIFY(writeBytes(outside.filePath(u"deep/kept"_s), "kept"));
        {
            const auto scratch = Scratch::make(u"test-of-scratch"_s, [] {});
            QVERIFY2(scratch.has_value(), scratch ? "" : qPrintable(scratch.error().message));
            path = scratch->path();
            QCOMPARE(QFileInfo(path).permissions() & QFile::Permission(0x0077), QFile::Permissions());
            QVERIFY(writeBytes(path + u"/deep/secret"_s, "secret"));
            QVERIFY(QFile::link(outside.path(), path + u"/deep/link"_s) && QFile::link(outside.filePath(u"deep/kept"_s), path + u"/file"_s));
            // A second run of the same estate has to wait, one of another does not.
            std::stop_source stop;
            bool waited = false;
            const auto second = Scratch::make(u"test-of-scratch"_s, [&] { waited = true; stop.request_stop(); }, stop.get_token());
            QVERIFY(waited && !second);
            QVERIFY(Scratch::make(u"test-of-another"_s, [] {}).has_value());
        }
        QVERIFY(!QFile::exists(path));
        QCOMPARE(fileBytes(outside.filePath(u"deep/kept"_s)), "kept"); // what links lead to stays
    }
};

CSIS_TEST_MAIN(TestMirror)
#include "tst_mirror.moc"
