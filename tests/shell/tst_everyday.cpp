// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Everyday edits and commands in Studio that need no apply.
#include "core/desk/commanddeclaration.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/operations/commandform.h"

#include <QMessageBox>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

class TestEveryday : public QObject
{
    Q_OBJECT

    static QString projectText(Studio &studio)
    {
        return QString::fromUtf8(studio.session().bytes(u"csis.yaml"_s));
    }

    static forms::ItemForm *formOf(Studio &studio, const model::ItemRef &item)
    {
        choose(studio, item);
        studio.settle();
        return studio.window().editPage()->form();
    }

    static void recordAsDeployed(Studio &studio)
    {
        QVERIFY(QDir(studio.tree()).mkpath(u".csis/sandbox/meta-state"_s));
        studio.write(u".csis/sandbox/meta-state/launch-params.yaml"_s,
                     "instances: {analysis: {launched: true}}\n");
    }

    // Answers the question that closing the window asks, after `meanwhile`.
    static void closeWith(Studio &studio, const QString &answer, const std::function<void()> &meanwhile = {})
    {
        QTimer::singleShot(0, &studio.window(), [&] {
            QTRY_VERIFY(qobject_cast<QMessageBox *>(QApplication::activeModalWidget()));
            const QWidget *question = QApplication::activeModalWidget();
            if (meanwhile)
                meanwhile();
            click(*question, answer);
        });
        studio.window().close();
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void theFormLimitsPeopleAndACommandShowsTheirAccess()
    {
        Studio studio(u"minimal"_s);
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        forms::ItemForm &form = *formOf(studio, {u"instances"_s, u"web"_s});
        form.setMoreShown(true);
        setField(studio, u"memory"_s, u"4 GiB"_s);
        setField(studio, u"processes"_s, u"500"_s);
        click(form, u"data · /data"_s);
        tick(form, u"read_only"_s);
        QTRY_VERIFY(projectText(studio).contains("read_only: true"_L1));
        QVERIFY2(projectText(studio).simplified().contains("limits: memory: 4 GiB processes: 500"_L1),
                 qPrintable(projectText(studio)));
        form.ensureWidgetVisible(field(studio, u"processes"_s), 0, 200);
        keepPictures(&studio.window(), u"form-limits"_s);
        runFromPalette(studio, u"who can reach"_s);
        finishCommand(studio, u"Show"_s);
    }

    void aVolumeShowsWhatIsInEffectAndOnlyWhatApplies()
    {
        Studio studio(u"minimal"_s);
        openActive(studio);
        forms::ItemForm &form = *formOf(studio, {u"instances"_s, u"web"_s});
        QScrollBar *scrolling = form.verticalScrollBar();
        QTRY_VERIFY(scrolling->maximum() > 0);
        scrolling->setValue(scrolling->maximum());
        formOf(studio, {u"storages"_s, u"data"_s})->setMoreShown(true);
        QCOMPARE(scrolling->value(), 0);
        QTRY_VERIFY(control<QCheckBox>(form, u"encrypted"_s));
        QVERIFY(control<QCheckBox>(form, u"encrypted"_s)->isChecked());
        QVERIFY(!control<QWidget>(form, u"bucket_name"_s) && !control<QWidget>(form, u"mount_targets"_s));
        QVERIFY(!control<QCheckBox>(form, u"backup"_s)->isChecked());
        QVERIFY(!field(studio, u"keep_days"_s));

        tick(form, u"backup"_s);
        QTRY_VERIFY(field(studio, u"keep_days"_s));
        QVERIFY(studio.session().verdict()->loaded.configuration->storage(u"data"_s)->backup);
        setField(studio, u"size"_s, u"1.5 TB"_s);
        press(studio.window(), Qt::Key_Return);
        CSIS_SHOWS(form, u"In effect: 1536 GiB"_s);
        keepPictures(&studio.window(), u"form-volume"_s);
    }

    void aScheduleTakesOneClickAndOneForEachDay()
    {
        Studio studio(u"minimal"_s);
        openActive(studio);
        const forms::ItemForm &form = *formOf(studio, {u"instances"_s, u"web"_s});
        tick(form, u"schedule"_s);
        click(form, QLocale().dayName(Qt::Friday, QLocale::ShortFormat).left(2));
        QTRY_VERIFY2(projectText(studio).contains("days: [mon, tue, wed, thu]"_L1),
                     qPrintable(projectText(studio)));
        QVERIFY(studio.settle());
        QCOMPARE(studio.session().verdict()->count(Severity::Error), 0);
        keepPictures(&studio.window(), u"form-instance"_s);
    }

    void aKeyIsCheckedBeforeThePersonIsAdded()
    {
        Studio studio(u"minimal"_s);
        openActive(studio);
        shell::EditSheet *sheet = startAdding(studio, u"user"_s, {});
        QVERIFY(sheet->notesText().contains("cannot log in"_L1));
        retype(control<QLineEdit>(*sheet, u"public_keys"_s),
               u"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAA"_s);
        QVERIFY(!sheet->applyButton()->isEnabled());
        QVERIFY2(sheet->notesText().contains("cut off"_L1), qPrintable(sheet->notesText()));
    }

    void aCopyDoesNotClaimTheFormerName()
    {
        Studio studio(u"minimal"_s);
        openActive(studio);
        formOf(studio, {u"storages"_s, u"data"_s});
        setField(studio, u"name"_s, u"results"_s);
        press(studio.window(), Qt::Key_Return);
        QVERIFY(sheetOf(studio));
        QTest::keyClick(sheetOf(studio)->focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(projectText(studio).contains("moved_from"_L1));
        activate(studio.window());
        QVERIFY(studio.settle());
        formOf(studio, {u"storages"_s, u"results"_s});
        runFromPalette(studio, u"results: Duplicate"_s);
        QVERIFY(sheetOf(studio));
        apply(sheetOf(studio));
        QTRY_VERIFY(projectText(studio).contains("results-copy"_L1));
        QCOMPARE(projectText(studio).count("moved_from"_L1), 1);
    }

    void aDeletedFileNamesItsDeployedItemsAndCanBeRestored()
    {
        Studio studio;
        recordAsDeployed(studio);
        openActive(studio);
        formOf(studio, {u"instances"_s, u"analysis"_s});
        const QString file = u"instances/instances.yaml"_s;
        const QByteArray before = studio.read(file);
        QVERIFY(QDir(studio.path(u"instances"_s)).removeRecursively());
        CSIS_SHOWS(studio.window(), u"It declared these deployed items: analysis."_s);
        keepPictures(&studio.window(), u"deleted-file"_s);
        click(studio.window(), u"Restore the file"_s);
        QTRY_COMPARE(studio.read(file), before);
        QTRY_VERIFY(!visibleText(studio.window()).contains("was deleted"_L1));
    }

    void closingConcernsOnlyTheRunThatWasActive()
    {
        for (const bool waits : {false, true}) {
            Studio studio;
            studio.playScript("while [ ! -e finished ]; do sleep 0.05; done\n");
            openActive(studio);
            const run::RunState &state = studio.window().runsPage()->current()->state();
            const auto finish = [&] {
                studio.write(u"finished"_s, {});
                QTRY_VERIFY(!state.isActive());
            };
            press(studio.window(), Qt::Key_F5);
            QTRY_VERIFY(state.isActive());
            if (waits) {
                closeWith(studio, u"Close when finished"_s);
                CSIS_SHOWS(studio.window(), u"closes when the run has finished"_s);
                finish();
            } else {
                closeWith(studio, u"Stop and close"_s, finish);
            }
            QTRY_VERIFY(!studio.window().isVisible());
        }
    }

    void aSingleFileIsConvertedWithAButton()
    {
        Studio studio(u"minimal"_s);
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        runFromPalette(studio, u"Add group"_s);
        click(studio.window(), u"Convert to separate files…"_s);
        finishCommand(studio, u"Convert"_s, u"minimal"_s);
        QTRY_VERIFY(!studio.window().workspace()->configuration()->isSingleFile);
        QVERIFY(studio.settle());
        QVERIFY(!visibleText(studio.window()).contains("was deleted"_L1));
        QVERIFY(startAdding(studio, u"group"_s, {})->applyButton()->isEnabled());
    }

    void aRunWithoutCredentialsOffersToSignIn()
    {
        Studio studio;
        for (const char *name : {"AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"})
            qputenv(name, studio.path(u"absent"_s).toUtf8());
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(studio);
        studio.window().workspace()->setTarget(run::Target::Cloud);
        QVERIFY(studio.settle());
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        click(*studio.window().runsPage(), u"Sign in to AWS"_s);
        QTRY_VERIFY(control<QLineEdit>(studio.window(), u"profile"_s));
        QCOMPARE(control<QLineEdit>(studio.window(), u"profile"_s)->text(), u"quickstart"_s);
    }

    void theCommandLineAcceptsEveryDialog()
    {
        Studio studio;
        openActive(studio);
        const auto declarations =
            desk::commandDeclarationsFromJson(runProgram({u"commands"_s}, studio.tree()).out.toUtf8());
        QVERIFY(declarations);
        const auto requests = shell::CommandCatalog(studio.window().workspace()).requests();
        QVERIFY(requests.size() > 20);
        for (const shell::CommandRequest &request : requests) {
            const auto declaration =
                std::ranges::find(*declarations, request.declaration, &desk::CommandDeclaration::name);
            QVERIFY2(declaration != declarations->end(), qPrintable(request.declaration));
            Result<shell::CommandRequest> complete = shell::withDeclaration(request, *declaration);
            QVERIFY2(complete, qPrintable(request.title));
            for (shell::CommandField &input : complete->fields) {
                if (input.value.isEmpty() && (input.pattern.contains("\\S"_L1) || input.option == "build"_L1))
                    input.value = u"ami-0123456789abcdef0"_s;
            }
            const shell::CommandForm form(complete->fields);
            QVERIFY2(form.isComplete(), qPrintable(request.title));
            QStringList check{u"commands"_s};
            for (const QString &word : request.arguments + form.arguments())
                check.append(u"--check="_s + word);
            const Printed printed = runProgram(check, studio.tree());
            QVERIFY2(printed.exit == 0, qPrintable(request.title + u": "_s + printed.err));
        }
        QCOMPARE(runProgram({u"commands"_s, u"--check=stop"_s, u"--check=--unknown"_s}, studio.tree()).exit,
                 2);
    }
};

CSIS_WIDGET_TEST_MAIN(TestEveryday)
#include "tst_everyday.moc"
