// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A single-file project in Studio: its implied values are shown, and cannot be edited.
#include "tests/forms/intentedits.h"
#include "tests/shell/sheets.h"
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editpage/treeassist.h"
#include "widgets/forms/intent.h"
#include "widgets/forms/itemform.h"
#include "widgets/look/look.h"
#include "widgets/workspace/editortabs.h"

#include <QApplication>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

namespace {

const QString single = u"csis.yaml"_s;
const QString implied = u"csis.implied.yaml"_s;

} // namespace

class TestSingleFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void theFormShowsImpliedValues()
    {
        Studio studio(u"minimal"_s);
        QVERIFY(studio.open());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        choose(studio, {u"instances"_s, u"web"_s});
        QTRY_VERIFY(control<QComboBox>(studio.window(), u"image"_s));
        QVERIFY(control<QComboBox>(studio.window(), u"image"_s)
                    ->lineEdit()
                    ->placeholderText()
                    .contains("linux"_L1));
        choose(studio, {u"storages"_s, u"data"_s});
        QTRY_VERIFY(control<QComboBox>(studio.window(), u"type"_s));
        const QComboBox *type = control<QComboBox>(studio.window(), u"type"_s);
        QVERIFY2(type->lineEdit()->placeholderText().contains("ebs"_L1),
                 qPrintable(type->lineEdit()->placeholderText()));
        QVERIFY(type->findText(u"efs"_s) >= 0 && type->findText(u"disks"_s) < 0);
        QVERIFY(!visibleText(*studio.window().editPage()->form()).contains("team"_L1));
        keepPictures(&studio.window(), u"single-file"_s);

        tick(studio.window(), u"final_snapshot"_s);
        QTRY_VERIFY(textOf(studio, single).contains("    size: 20\n    final_snapshot: false\n"_L1));
    }

    void completionOffersNoImpliedName()
    {
        Studio studio(u"minimal"_s);
        QVERIFY(studio.open());
        shell::TreeAssist assist;
        assist.setTree(std::make_shared<config::Loaded>(studio.session().verdict()->loaded));
        const auto offered = [&](const QString &lines) {
            QStringList texts;
            for (const editor::Proposal &one :
                 assist.complete(single, lines, int(lines.count(u'\n')), int(lines.section(u'\n', -1).size()))
                     .items)
                texts.append(one.kind == editor::Proposal::Kind::Key ? one.text + u": "_s + one.detail
                                                                     : one.text);
            return texts;
        };
        QCOMPARE(offered(u"storages:\n  - name: a\n    type: "_s),
                 (QStringList{u"ebs"_s, u"efs"_s, u"s3"_s}));
        QVERIFY(offered(u"storages:\n  - name: a\n    "_s).contains("type: ebs | efs | s3"_L1));
        QCOMPARE(offered(u"instances:\n  - name: a\n    type: "_s), QStringList());
        for (const QString &list : {u"instances"_s, u"storages"_s, u"users"_s}) {
            const QStringList keys = offered(list + u":\n  - name: a\n    "_s);
            QVERIFY(!keys.isEmpty());
            QCOMPARE(keys.filter(QRegularExpression(u"builder|groups"_s)), QStringList());
        }
    }

    void theImpliedTextIsReadOnlyAndFollowsTheFile()
    {
        Studio studio(u"minimal"_s);
        QVERIFY(studio.open());
        studio.window().workspace()->showItem({u"storage_builders"_s, u"disks"_s});
        QCOMPARE(studio.window().tabs()->currentFile(), implied);
        const QString before = textOf(studio, implied);
        QTest::keyClicks(studio.window().tabs()->currentView()->editor(), u"x"_s);
        QCOMPARE(textOf(studio, implied), before);
        QTRY_VERIFY(button(studio.window(), u"Convert…"_s));
        keepPictures(&studio.window(), u"single-file-implied"_s);

        studio.write(single, studio.read(single).replace("us-east-1", "eu-west-1"));
        QTRY_VERIFY(textOf(studio, implied).contains("eu-west-1a"_L1));
        QVERIFY(!QFile::exists(studio.path(implied)));
    }

    void theFormDeclaresAnImpliedHome()
    {
        Studio studio(u"minimal"_s);
        QVERIFY(studio.open());
        choose(studio, {u"storages"_s, u"web-home"_s});
        QTRY_VERIFY(control<QLineEdit>(studio.window(), u"size"_s));
        keepPictures(&studio.window(), u"single-file-home"_s);
        auto *size = control<QLineEdit>(studio.window(), u"size"_s);
        QTest::keyClicks(size, u"100"_s);
        QTest::keyClick(size, Qt::Key_Return);
        QTRY_VERIFY(textOf(studio, single).contains("  - name: web-home\n    size: 100\n"_L1));
        QCOMPARE(studio.window().tabs()->currentFile(), single);
    }

    void aRenamedUserKeepsTheId()
    {
        Studio studio(u"minimal"_s);
        QVERIFY(studio.open());
        const auto uid = studio.session().verdict()->loaded.configuration->user(u"owner"_s)->uid;
        choose(studio, {u"users"_s, u"owner"_s});
        QTest::keyClick(studio.window().editPage()->outline()->tree(), Qt::Key_F2);
        shell::EditSheet *sheet = sheetOf(studio);
        QVERIFY(sheet);
        retype(sheet->findChild<QLineEdit *>(), u"dana"_s);
        apply(sheet);
        QVERIFY(studio.settle());
        const model::User *renamed = studio.session().verdict()->loaded.configuration->user(u"dana"_s);
        QVERIFY(renamed);
        QCOMPARE(renamed->uid, uid);
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
    }

    void removingAnInstancesLastUserAdmitsNobodyElse_data()
    {
        QTest::addColumn<QByteArray>("users");
        QTest::newRow("one word") << "    users: owner\n"_ba;
        QTest::newRow("brackets") << "    users: [owner]\n"_ba;
        QTest::newRow("lines") << "    users:\n      - owner\n"_ba;
    }

    void removingAnInstancesLastUserAdmitsNobodyElse()
    {
        QFETCH(QByteArray, users);
        Studio studio(u"minimal"_s);
        const yaml::Source source{single, studio.read(single) + users};
        const auto inForm = test::editsFor(source, {.action = forms::Intent::Action::RemoveItem,
                                                    .path = {{u"instances"_s}, {{}, 0}},
                                                    .key = u"users"_s,
                                                    .index = 0});
        QVERIFY(inForm);
        QVERIFY(yaml::apply(source, *inForm).contains("    users: []\n"));

        studio.write(single, source.bytes);
        QVERIFY(studio.open());
        choose(studio, {u"users"_s, u"owner"_s});
        QTest::keyClick(studio.window().editPage()->outline()->tree(), Qt::Key_Delete);
        QVERIFY(sheetOf(studio));
        apply(sheetOf(studio));
        QTRY_VERIFY2(textOf(studio, single).contains("    users: []\n"_L1),
                     qPrintable(textOf(studio, single)));
    }

    void problemsArePlainSentences()
    {
        Studio studio(u"minimal"_s);
        studio.write(single,
                     studio.read(single) + "  - {name: db, storages: [{name: data, mount_point: /d}]}\n");
        QVERIFY(studio.open());
        const QList<Diagnostic> problems = studio.session().verdict()->diagnostics;
        const auto found = std::ranges::find(problems, u"storage.single-attach"_s, &Diagnostic::id);
        QVERIFY(found != problems.end());
        QVERIFY2(found->message.startsWith("Storage 'data' can be attached to only one"_L1),
                 qPrintable(found->message));
    }
};

CSIS_WIDGET_TEST_MAIN(TestSingleFile)
#include "tst_singlefile.moc"
