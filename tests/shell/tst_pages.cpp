// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/controller.h"
#include "core/base/remedies.h"
#include "core/runreview/reviewtext.h"
#include "tests/shell/userinput.h"
#include "tests/support/program.h"
#include "widgets/editor/editorview.h"
#include "widgets/editpage/manualwindow.h"
#include "widgets/editpage/quickfixes.h"
#include "widgets/look/look.h"
#include "widgets/look/messagebar.h"
#include "widgets/map/mappainter.h"
#include "widgets/operations/editsheet.h"
#include "widgets/preview/codeview.h"
#include "widgets/run/historyview.h"
#include "widgets/run/runchoice.h"
#include "widgets/shell/mainwindow.h"

#include <QAction>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QDirIterator>
#include <QImage>
#include <QMenu>
#include <QObject>
#include <QPoint>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QSvgRenderer>
#include <QTableWidget>
#include <QTest>
#include <QToolBar>
#include <QTreeWidget>
#include <QWheelEvent>
#include <QWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

using namespace csis;
using namespace csis::test;
using Status = runreview::Review::Status;

namespace {

const QString instancesFile = u"instances/instances.yaml"_s;
const QString storagesFile = u"storages/storages.yaml"_s;

// The functions below write the shell script that plays the command line.
QByteArray started()
{
    return "echo \"$@\" >> arguments\n" +
           Studio::event(R"("event":"run-started","target":{"kind":"sandbox"},"options":{"dryRun":false})");
}

QByteArray finished(const QByteArray &verdict)
{
    return Studio::event(R"("event":"run-finished","error":"disk full","verdict":")" + verdict +
                         R"(","exit":)" + (verdict == "ok" ? "0" : "1"));
}

QByteArray planned(const QByteArray &root, const QByteArray &label, const QByteArray &action)
{
    return Studio::event(R"("event":"plan","digest":"one","root":")" + root + '"') +
           Studio::event(R"("event":"gate","verdict":"passed","root":")" + root +
                         R"(","changes":[{"type":"aws_ebs_volume",)" + R"("address":"module.storage_)" +
                         label + R"(.aws_ebs_volume.this","actions":[")" + action + R"("]}])");
}

QByteArray asks(const QByteArray &root, const QByteArray &digest = "one")
{
    return Studio::event(R"("event":"ask","id":"q","root":")" + root + R"(","digest":")" + digest + '"') +
           "read -r line; echo \"$line\" >> answers\n";
}

const runreview::Review &reviewOf(Studio &studio)
{
    return studio.window().runsPage()->review()->review();
}

void typeAtTop(Studio &studio, const QString &file, const QString &text)
{
    studio.window().workspace()->jump({file, {}});
    QTest::keyClicks(studio.window().focusWidget(), text);
    QVERIFY(studio.settle());
}

// Gives `next` the journal that killing a session with unsaved text leaves behind.
void crashWhileTyping(Studio &next)
{
    Studio first;
    QVERIFY(first.open());
    typeAtTop(first, storagesFile, u"# mine "_s);
    const auto journal = [&] {
        return QDirIterator(first.path(u".csis/recovery"_s), {u"*.journal"_s}, QDir::Files,
                            QDirIterator::Subdirectories)
            .next();
    };
    QTRY_VERIFY(!journal().isEmpty());
    QVERIFY(writeBytes(next.path(u".csis/recovery/killed/a.journal"_s), fileBytes(journal())));
}

} // namespace

class TestPages : public QObject
{
    Q_OBJECT
private Q_SLOTS:

    void initTestCase() { look::Look::instance().install(*qApp); }

    void restoringKeepsAChangeMadeOnDisk()
    {
        Studio studio;
        crashWhileTyping(studio);
        const QByteArray theirs = studio.read(storagesFile) + "# theirs\n";
        studio.write(storagesFile, theirs);
        openActive(studio);
        click(studio.window(), u"Restore"_s);
        press(studio.window(), Qt::Key_S, Qt::ControlModifier);
        QTRY_COMPARE(studio.read(storagesFile), "# mine " + theirs);
    }

    void restoringAConflictDoesNotOverwrite()
    {
        Studio studio;
        crashWhileTyping(studio);
        const QByteArray theirs = "# theirs " + studio.read(storagesFile);
        studio.write(storagesFile, theirs);
        openActive(studio);
        click(studio.window(), u"Restore"_s);
        CSIS_SHOWS(studio.window(), u"conflicts with later changes"_s);
        press(studio.window(), Qt::Key_S, Qt::ControlModifier);
        CSIS_SHOWS(studio.window(), u"Not saved:"_s);
        QCOMPARE(studio.read(storagesFile), theirs);
        click(studio.window(), u"Compare"_s);
        CSIS_SHOWS(studio.window(), u"Choose a version for 1 conflict"_s);
    }

    void latin1IsNeverSavedLossily()
    {
        Studio studio;
        const QByteArray rest = studio.read(storagesFile);
        studio.write(storagesFile, "# caf\xe9\n" + rest);
        openActive(studio);
        typeAtTop(studio, storagesFile, u"#"_s);
        QVERIFY(studio.session().modifiedFiles().isEmpty());
        CSIS_SHOWS(studio.window(), u"This file is not UTF-8 text."_s);
        click(studio.window(), u"Convert from Latin-1"_s);
        QVERIFY(studio.settle());
        press(studio.window(), Qt::Key_Z, Qt::ControlModifier);
        typeAtTop(studio, storagesFile, u"#"_s);
        press(studio.window(), Qt::Key_S, Qt::ControlModifier);
        QTRY_COMPARE(studio.read(storagesFile), "## caf\xc3\xa9\n" + rest);
    }

    void utf16IsEditedAndKept()
    {
        Studio studio;
        const QString rest = QString::fromUtf8(studio.read(storagesFile));
        const auto wide = [&](const QString &comment) -> QByteArray {
            return QStringEncoder(QStringEncoder::Utf16LE)(u'\uFEFF' + comment + rest);
        };
        studio.write(storagesFile, wide(u"# caf\u00e9\n"_s));
        openActive(studio);
        for (const QString &comment : {u"## caf\u00e9\n"_s, u"### caf\u00e9\n"_s}) {
            typeAtTop(studio, storagesFile, u"#"_s);
            press(studio.window(), Qt::Key_S, Qt::ControlModifier);
            QTRY_COMPARE(studio.read(storagesFile), wide(comment));
            QTRY_VERIFY(studio.session().modifiedFiles().isEmpty());
        }
    }

    void aHugeFileShowsAnExcerpt()
    {
        Studio studio;
        const QString file = u"storages/huge.yaml"_s;
        studio.write(file, (QByteArray(99, '#') + '\n').repeated(500'000));
        openActive(studio);
        typeAtTop(studio, file, u"x"_s);
        CSIS_SHOWS(studio.window(), u"larger than 4 MB"_s);
        QVERIFY(textOf(studio, file).size() < 100'000);
        QVERIFY(studio.session().modifiedFiles().isEmpty());
    }

    void aRunUsesWhatTheFormShows()
    {
        Studio studio;
        openActive(studio);
        studio.playScript("cp instances/instances.yaml used\n" + finished("ok"));
        choose(studio, {u"instances"_s, u"analysis"_s});
        setField(studio, u"machine_type"_s, u"t3.nano"_s);
        press(studio.window(), Qt::Key_Return);
        press(studio.window(), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(studio.settle());
        QCOMPARE(field(studio, u"machine_type"_s)->text(), u"t3.large"_s);
        QVERIFY(studio.session().modifiedFiles().isEmpty());
        setField(studio, u"machine_type"_s, u"t3.micro"_s); // without Enter
        press(studio.window(), Qt::Key_F5);
        QTRY_VERIFY(studio.read(u"used"_s).contains("t3.micro"));
    }

    void aRunUsesTheOverlayAndOptions()
    {
        Studio studio;
        studio.write(u"o.yaml"_s, "instances:\n- {name: analysis, machine_type: t3.nano}\n");
        studio.playScript(started() + finished("ok"));
        studio::Controller controller(studio.tree(), {u"o.yaml"_s}, Studio::settings());
        controller.setSurveying(false);
        controller.setCommandLine(studio.path(u"../worker"_s));
        controller.show();
        shell::MainWindow &window = *controller.window();
        QTRY_VERIFY(window.workspace()->configuration());
        QCOMPARE(window.workspace()->configuration()->instance(u"analysis"_s)->machineType, u"t3.nano"_s);
        window.workspace()->setRunConfiguration({.target = run::Target::Cloud,
                                                 .overlays = window.workspace()->runConfiguration().overlays,
                                                 .scope = {.runtime = u"aws-ohio"_s},
                                                 .commits = true});
        activate(window);
        press(window, Qt::Key_F5);
        QTRY_VERIFY(studio.read(u"arguments"_s).contains("--overlay o.yaml run"));
        QVERIFY(studio.read(u"arguments"_s).contains("--only-runtime aws-ohio --commit"));
    }

    void previewFollowsTheThemeAfterAnError()
    {
        Studio studio;
        openActive(studio);
        click(studio.window(), u"All files"_s);
        typeAtTop(studio, storagesFile, u"@"_s);
        QVERIFY(studio.window().editPage()->preview()->isStale());
        press(studio.window(), Qt::Key_Backspace);
        QVERIFY(studio.settle());
        look::Look::instance().setPreference(look::Preference::Dark);
        QTest::qWait(20);
        const QImage image = studio.window().editPage()->preview()->code()->viewport()->grab().toImage();
        look::Look::instance().setPreference(look::Preference::Light);
        QVERIFY(image.pixelColor(1, 1).lightness() < 80);
    }

    void aProjectOpensOnAnItemWithItsHcl()
    {
        Studio studio;
        openActive(studio);
        QVERIFY(studio.settle());
        const shell::EditPage *page = studio.window().editPage();
        QCOMPARE(page->currentItem().name, u"analysis"_s);
        QVERIFY(shell::isInView(page->hcl()->parentWidget()));
        QVERIFY(!shell::isInView(page->problems()->parentWidget()));
        QTRY_VERIFY(page->hcl()->code()->toPlainText().contains("instance_analysis"_L1));
        keepPictures(&studio.window(), u"first-open"_s);

        studio.window().tabs()->openFile(storagesFile);
        studio.controller().open(studio.tree());
        QTRY_COMPARE(page->form()->content().title, u"results"_s);
    }

    void aProjectWithErrorsOpensOnItsProblems()
    {
        Studio studio;
        const QString file = studio.firstFile(u"instances"_s);
        studio.write(file, studio.read(file).replace("workbench", "nothing"));
        openActive(studio);
        QTRY_VERIFY(shell::isInView(studio.window().editPage()->problems()->parentWidget()));
    }

    void doubleClickingStartDoesNotStop()
    {
        Studio studio;
        openActive(studio);
        studio.playScript(started() + "read -r line\n");
        press(studio.window(), Qt::Key_3, Qt::ControlModifier);
        QVERIFY(studio.settle());
        const QWidget *start =
            studio.window().findChild<QToolBar *>(u"toolbar"_s)->findChild<QPushButton *>();
        const QPoint point = start->mapTo(&studio.window(), start->rect().center());
        for (int i = 0; i < 2; ++i) {
            QTest::mouseClick(studio.window().windowHandle(), Qt::LeftButton, {}, point);
            QTRY_COMPARE(studio.window().runsPage()->current()->state().phase, run::RunState::Phase::Running);
        }
        QVERIFY(!studio.controller().runner()->isStopping());
    }

    void forcingAStopNeedsConfirmation()
    {
        Studio studio;
        openActive(studio);
        studio.playScript("trap '' INT\n" + started() + "read -r line\n");
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        const run::RunState &state = studio.window().runsPage()->current()->state();
        QTRY_COMPARE(state.phase, run::RunState::Phase::Running);
        QAbstractButton *stop =
            button(*studio.window().findChild<QWidget *>(u"toolbar"_s), u"Stop the run"_s);
        QVERIFY(stop);
        for (int i = 0; i < 2; ++i)
            QTest::mouseClick(stop, Qt::LeftButton);
        QCOMPARE(state.stopStage, u"interrupt"_s);
        QVERIFY(stop->text().startsWith("Force"_L1));
        QTest::qWait(QApplication::doubleClickInterval() + 100);
        QTest::mouseClick(stop, Qt::LeftButton);
        CSIS_SHOWS(studio.window(), u"Forcing it can lose state"_s);
        QCOMPARE(state.stopStage, u"interrupt"_s);
        click(*studio.window().workspace()->messages(), u"Force stop"_s);
        QTRY_VERIFY(!state.isActive());
    }

    void theActiveRunIsListedAndAStalePlanIsMadeAgain()
    {
        Studio studio;
        openActive(studio);
        studio.playScript(started() + planned("a", "results", "create") + asks("a") + finished("cancelled"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        QTRY_VERIFY(button(studio.window(), u"Cancel"_s));
        // The script writes no run folder.
        QCOMPARE(
            studio.window().runsPage()->view()->history()->findChild<QTreeWidget *>()->topLevelItemCount(),
            1);

        typeAtTop(studio, storagesFile, u"# edited "_s);
        press(studio.window(), Qt::Key_S, Qt::ControlModifier);
        QTRY_VERIFY(studio.read(storagesFile).startsWith("# edited"));
        press(studio.window(), Qt::Key_3, Qt::ControlModifier);
        QTRY_VERIFY(button(studio.window(), u"Plan again"_s));
        QVERIFY(!button(studio.window(), u"Apply"_s));
        const auto *headline = studio.window().findChild<QLabel *>(u"review-headline"_s);
        QCOMPARE(headline->text(), u"Plan is outdated"_s);
        keepPictures(&studio.window(), u"stale-plan"_s);
        click(studio.window(), u"Plan again"_s);
        QTRY_VERIFY(button(studio.window(), u"Cancel"_s));
        QCOMPARE(headline->text(), u"Ready to apply"_s);
        QCOMPARE(studio.read(u"arguments"_s).count('\n'), 2);
        QCOMPARE(studio.read(u"answers"_s).count("\"no\""), 1);
    }

    void aBlockedReplacementOpensTheLineThatCausesIt()
    {
        Studio studio;
        openActive(studio);
        studio.playScript(
            started() +
            Studio::event(
                R"("event":"gate","root":"disks","verdict":"refused","changes":[{"type":"aws_ebs_volume",)"
                R"("address":"module.storage_results.aws_ebs_volume.this","actions":["delete","create"],)"
                R"("replacePaths":["encrypted"],"sanction":"refused"}],"blocks":[{"rule":"destroy","message":"no",)"
                R"("address":"module.storage_results.aws_ebs_volume.this","remedies":[{"kind":"edit-item"}]}])") +
            finished("refused"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        click(studio.window(), u"Edit results"_s);
        QCOMPARE(studio.window().tabs()->currentFile(), u"cfg/builders.yml"_s);
        const int line = studio.window().tabs()->currentView()->editor()->caretLine();
        QVERIFY(studio.read(u"cfg/builders.yml"_s).split('\n').at(line).contains("encrypted:"));
    }

    void theWheelChangesNoClosedBox()
    {
        Studio studio;
        openActive(studio);
        QVERIFY(studio.settle());
        const auto boxes = studio.window().editPage()->findChildren<QComboBox *>();
        QVERIFY(boxes.size() > 1);
        for (QComboBox *box : boxes) {
            const int before = box->currentIndex();
            box->setFocus();
            QWheelEvent down({5, 5}, box->mapToGlobal(QPointF(5, 5)), {}, {0, -120}, Qt::NoButton, {},
                             Qt::NoScrollPhase, false);
            QApplication::sendEvent(box, &down);
            QCOMPARE(box->currentIndex(), before);
        }
        QVERIFY(studio.session().modifiedFiles().isEmpty());
    }

    void undoInATagFieldRevertsTheYaml()
    {
        Studio studio;
        openActive(studio);
        choose(studio, {u"instances"_s, u"analysis"_s});
        clickTab(studio.window(), u"Form"_s);
        QTRY_VERIFY(field(studio, u"Value 1 of tags"_s));
        QTRY_VERIFY(!field(studio, u"Value 1 of tags"_s)->size().isEmpty());
        setField(studio, u"Value 1 of tags"_s, u"oops"_s);
        press(studio.window(), Qt::Key_Return);
        QVERIFY(studio.settle());
        QVERIFY2(textOf(studio, instancesFile).contains("Role: oops"_L1),
                 qPrintable(textOf(studio, instancesFile)));
        press(studio.window(), Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(studio.settle());
        QVERIFY(textOf(studio, instancesFile).contains("Role: analysis"_L1));
        QTRY_COMPARE(field(studio, u"Value 1 of tags"_s)->text(), u"analysis"_s);
    }

    void theStatePageShowsARename()
    {
        Studio studio;
        QVERIFY(writeBytes(studio.path(u".csis/sandbox/meta-state/storage-state.yaml"_s),
                           "storages:\n  old: {state: active, facts: {builder: disks}}\n"));
        studio.write(
            storagesFile,
            studio.read(storagesFile).replace("name: scratch\n", "name: scratch\n    moved_from: [old]\n"));
        openActive(studio);
        press(studio.window(), Qt::Key_4, Qt::ControlModifier);
        clickTab(studio.window(), u"Meta-state"_s);
        studio.window().overview()->metaState()->storages()->selectRow(0);
        CSIS_SHOWS(studio.window(), u"renames it to scratch"_s);
    }

    void aNewVolumeIsSelectedAndCanBeAttached()
    {
        if (QStandardPaths::findExecutable(u"dot"_s).isEmpty())
            QSKIP("Graphviz is not installed");
        Studio studio;
        openActive(studio);
        runFromPalette(studio, u"Add storage"_s);
        QVERIFY(sheetOf(studio));
        retype(qobject_cast<QLineEdit *>(inputOf(sheetOf(studio), u"name"_s)), u"extra"_s);
        test::apply(sheetOf(studio));
        QTRY_COMPARE(studio.window().editPage()->currentItem().name, u"extra"_s);
        activate(studio.window());
        press(studio.window(), Qt::Key_2, Qt::ControlModifier);
        dragOnMap(studio, u"extra"_s, u"notebook"_s);
        QVERIFY(sheetOf(studio));
        CSIS_SHOWS(*sheetOf(studio), u"Let group research use this storage"_s);
        keepPictures(sheetOf(studio), u"attach-allow"_s);
        test::apply(sheetOf(studio));
        QVERIFY(studio.settle());
        QCOMPARE(studio.window().workspace()->verdict()->count(Severity::Error), 0);
        QCOMPARE(studio.window().workspace()->configuration()->storage(u"extra"_s)->groups,
                 QStringList{u"research"_s});
    }

    void aMisspelledTypeHasAQuickFix()
    {
        Studio studio;
        studio.write(instancesFile, studio.read(instancesFile).replace("t3.large", "t3.larg"));
        openActive(studio);
        const auto &problems = studio.window().workspace()->verdict()->diagnostics;
        const auto problem = std::ranges::find(problems, u"instance.unknown-machine-type"_s, &Diagnostic::id);
        QVERIFY(problem != problems.end());
        studio.window().workspace()->jump(problem->where);
        acceptQuickFix(studio);
        QTRY_VERIFY2(textOf(studio, instancesFile).contains("machine_type: t3.large\n"_L1),
                     qPrintable(textOf(studio, instancesFile)));
    }

    void effectNamesTheInstancesThatARemovedUserCanStillReach()
    {
        Studio studio;
        const auto record = [&](const QString &name, const QByteArray &entry) {
            return writeBytes(studio.path(u".csis/sandbox/meta-state/"_s + name),
                              "instances:\n  notebook: " + entry + '\n');
        };
        studio.write(instancesFile,
                     "instances:\n  - {name: notebook, image: workbench, machine_type: t3.medium}\n");
        QVERIFY(
            record(u"launch-params.yaml"_s,
                   "{launched: true, image: workbench, group: research, identity_type: posix, session: ssm, "
                   "hostname: notebook-001, machine_type: t3.medium}"));
        QVERIFY(record(u"instance-state.yaml"_s, "{generation: {durable: 1}, current: {instance_id: i-1}}"));
        QVERIFY(record(
            u"resources.yaml"_s,
            "{id: i-1, contents: {instance: i-1, fetches_accounts: true, accounts: {erin: {settings: a}}}}"));
        openActive(studio);
        QVERIFY(studio.window().editPage()->effect()->sentences().join(u'\n').contains(
            QRegularExpression(u"erin loses access to notebook"_s)));
        clickTab(studio.window(), u"Changes"_s);
        keepPictures(&studio.window(), u"pending-access"_s);
    }

    void aFailedRunReplacesTheSuccessBanner()
    {
        Studio studio;
        openActive(studio);
        studio.playScript(started() + planned("disks", "results", "create") + finished("failed"));
        studio.window().workspace()->showMessage(look::MessageBar::Kind::Ok, u"All good"_s);
        press(studio.window(), Qt::Key_F5);
        CSIS_SHOWS(studio.window(), u"disk full"_s);
        QCOMPARE(reviewOf(studio).status, Status::Failed);
        QVERIFY(!visibleText(studio.window()).contains("All good"_L1));
    }

    void approvalCoversOnlyThePlansShown()
    {
        Studio studio;
        openActive(studio);
        studio.playScript(started() + planned("a", "results", "create") + planned("b", "scratch", "delete") +
                          planned("c", "homes", "update") + asks("a") + asks("b") + asks("c", "other") +
                          asks("d") + finished("failed"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        CSIS_SHOWS(studio.window(), u"type: scratch"_s);
        QCOMPARE(reviewOf(studio).items.first().item.name, u"scratch"_s);
        QTest::keyClicks(studio.window().focusWidget(), u"scratc"_s);
        QVERIFY(!button(studio.window(), u"Apply"_s)->isEnabled());
        QTest::keyClicks(studio.window().focusWidget(), u"h"_s);
        keepPictures(&studio.window(), u"approval"_s);
        click(studio.window(), u"Apply"_s);
        CSIS_SHOWS(studio.window(), u"Apply the changes in c to"_s);
        press(studio.window(), Qt::Key_Space); // Cancel has the focus
        QTRY_COMPARE(reviewOf(studio).status, Status::Cancelled);
        QCOMPARE(studio.read(u"answers"_s).count("\"yes\""), 2);
        QCOMPARE(studio.read(u"answers"_s).count("\"no\""), 2);
    }

    void aRemedyAppliesToOneRun_data()
    {
        QTest::addColumn<QByteArray>("event");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QByteArray>("flags");
        QTest::newRow("rename") << QByteArray(
                                       "\"event\":\"blocked\",\"message\":\"renamed?\",\"remedies\":[{"
                                       "\"title\":\"Treat as a rename\",\"arguments\":[\"--move\",\"a=b\"]}]")
                                << u"Treat as a rename"_s << "--move a=b"_ba;
        QTest::newRow("loss") << QByteArray(
                                     "\"event\":\"gate\",\"root\":\"r\",\"verdict\":\"refused\",\"changes\":["
                                     "{\"address\":\"module.storage_x.y\",\"actions\":[\"update\"],"
                                     "\"losses\":[{\"class\":\"loss\",\"rule\":\"expiry\"}]}]")
                              << u"Allow this change: x (expiry)"_s
                              << "--allow-change module.storage_x.y=expiry"_ba;
    }

    void aRemedyAppliesToOneRun()
    {
        QFETCH(const QByteArray, event);
        QFETCH(const QString, title);
        QFETCH(const QByteArray, flags);
        Studio studio;
        openActive(studio);
        studio.playScript(started() + Studio::event(event) + finished("refused"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        click(studio.window(), title);
        QTRY_VERIFY(!studio.window().runsPage()->current()->state().isActive());
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        QTRY_COMPARE(studio.read(u"arguments"_s).count('\n'), 3);
        QCOMPARE(studio.read(u"arguments"_s).count(flags), 1);
    }

    void confirmingAnUnmountWritesTheReceipt()
    {
        Studio studio;
        QVERIFY(writeBytes(studio.path(u".csis/sandbox/meta-state/launch-params.yaml"_s),
                           "instances:\n  analysis:\n    image: workbench\n    mounts: [{storage: scratch, "
                           "type: ebs, mount_point: /mnt/s}]\n"));
        openActive(studio);
        studio.playScript(
            started() +
            Studio::event("\"event\":\"gate\",\"root\":\"machines\",\"verdict\":\"refused\",\"errors\":["
                          "\"DETACH NOT UNMOUNTED: analysis:scratch has no receipt\"]") +
            finished("refused"));
        press(studio.window(), Qt::Key_F5, Qt::ControlModifier);
        studio.controller().setCommandLine(environment("CSIS_PROGRAM"));
        click(studio.window(), u"Confirm that scratch is unmounted from analysis…"_s);
        click(studio.window(), u"It is unmounted"_s);
        CSIS_SHOWS(studio.window(), u"Finished."_s);
        QVERIFY(QDirIterator(studio.path(u".csis/sandbox/generated"_s), {u"analysis__scratch.json"_s},
                             QDir::Files | QDir::Hidden, QDirIterator::Subdirectories)
                    .hasNext());
    }

    void aMovedBackendOffersMigration()
    {
        Studio studio;
        studio.playScript(started() + finished("ok"));
        QVERIFY(writeBytes(studio.path(u"meta-state/storage-state.yaml"_s),
                           "storages:\n  results: {state: active, facts: {builder: disks}}\n"));
        studio.write(
            u"meta-state/state-locations.yaml"_s,
            "workspaces:\n  disks: {backend: old, type: local, location: 'local://old/disks.tfstate'}\n");
        QVERIFY(studio.open(run::Target::Cloud));
        activate(studio.window());
        press(studio.window(), Qt::Key_F8);
        acceptQuickFix(studio);
        click(studio.window(), u"Migrate state"_s);
        QTRY_VERIFY(studio.read(u"arguments"_s).contains("--ask --migrate-state disks --target cloud"));

        const rules::VerdictPtr verdict = studio.window().workspace()->verdict();
        QList<Diagnostic> reworded = verdict->diagnostics;
        reworded.removeIf([](const Diagnostic &problem) { return problem.id != "state.moved"_L1; });
        QCOMPARE(reworded.size(), 1);
        reworded.first().message = u"placeholder"_s;
        shell::QuickFixes fixes(studio.window().workspace());
        fixes.setVerdict(verdict);
        QString title;
        fixes.source().make(reworded, [&title](const auto &found) { title = found.value(0).value(0).title; });
        QTRY_COMPARE(title, u"Migrate the state of disks…"_s);
    }

    void eachRemedyOfAProblemIsAQuickFix()
    {
        Studio studio;
        QVERIFY(studio.open(run::Target::Cloud));
        shell::Workspace *workspace = studio.window().workspace();
        const auto removal = [](const QString &name) {
            return Remedy::command(u"Delete it"_s, {u"remove"_s, u"storage"_s, name});
        };
        QList<Diagnostic> problems;
        for (const QString &name : {u"results"_s, u"scratch"_s})
            problems
                .emplace_back(QString(), Severity::Error, QString(), Location(), QList<Related>(),
                              QList<Fix>(), QMap<QString, QString>{{u"name"_s, name}})
                .advice = {{}, {removal(name), Remedies::sync()}};
        shell::QuickFixes fixes(workspace);
        fixes.setVerdict(workspace->verdict());
        FixSource::Cures offered;
        fixes.source().make(problems, [&offered](const auto &found) { offered = found; });
        QTRY_COMPARE(offered.size(), 2);
        QCOMPARE(offered.first().size(), 2);
        QCOMPARE(offered.first().last().title, u"Update meta-state"_s);
        QCOMPARE(offered.first().first().title, u"results: Delete it"_s);
        const QSignalSpy asked(workspace, &shell::Workspace::commandAsked);
        fixes.apply(offered.first().first());
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.first().first().value<shell::CommandRequest>().arguments,
                 removal(u"results"_s).arguments);
    }

    void theReviewCommandHidesSecretsAndNormalisation()
    {
        const Studio studio;
        QVERIFY(runProgram({u"review"_s}, studio.tree()).err.contains("has no runs"_L1));
        for (const QString &file : {u"events.jsonl"_s, u"plan.json"_s})
            QVERIFY(writeBytes(studio.path(u".csis/runs/r1/"_s + file),
                               fileBytes(sourceDir() + u"/tests/data/review/"_s + file)));
        const QString text = runProgram({u"review"_s}, studio.tree()).out;
        for (const char *part : {"# Run review: Planned", "Cloud, account 123456789012",
                                 "- size = 20\n+ size = 30", "+ token = (sensitive)", "# drifted\n- iops = 1",
                                 "\\<b\\>", "``````diff", "machines (needs disks to be applied first)"})
            QVERIFY2(text.contains(QLatin1StringView(part)), qPrintable(text));
        QVERIFY(!text.contains("hidden"_L1) && !text.contains("normalised"_L1));
        QCOMPARE(runProgram({u"review"_s, u"../runs/r1"_s}, studio.tree()).exit, 1);
    }

    void stateAndEffectFollowTheTarget()
    {
        Studio studio;
        QVERIFY(writeBytes(
            studio.path(u".csis/sandbox/meta-state/storage-state.yaml"_s),
            "storages:\n  results:\n    state: active\n    facts: {builder: disks, size: '10', encrypted: "
            "'false'}\n    history: [{to: active, run: 2026_11_29t17_02_44_120034}]\n"));
        openActive(studio);
        const QStringList effects = studio.window().editPage()->effect()->sentences();
        QVERIFY(effects.value(0).startsWith(
            u"Storage results: Grow\nencrypted: false → true, which cannot be applied\nsize: 10 → 20."));
        const QTableWidget *table = studio.window().overview()->metaState()->storages();
        QCOMPARE(table->rowCount(), 1);
        QCOMPARE(table->item(0, 5)->text(), u"29 Nov 2026, 17:02"_s);
        runFromPalette(studio, u"Target: cloud"_s);
        QTRY_COMPARE(table->rowCount(), 0);
    }

    void theMapAttachesNavigatesAndExports()
    {
        if (QStandardPaths::findExecutable(u"dot"_s).isEmpty())
            QSKIP("Graphviz is not installed");
        Studio studio;
        openActive(studio);
        press(studio.window(), Qt::Key_2, Qt::ControlModifier);
        dragOnMap(studio, u"scratch"_s, u"notebook"_s);
        QVERIFY(sheetOf(studio));
        keepPictures(sheetOf(studio), u"attach"_s);
        test::apply(sheetOf(studio));
        QVERIFY(textOf(studio, instancesFile)
                    .contains("      - name: scratch\n        mount_point: /mnt/scratch\n"_L1));
        const desk::MapGraph &graph = studio.window().mapPage()->view()->graph();
        QTRY_COMPARE(graph.mounts.size(), 4);
        for (const desk::MapNode &node : graph.nodes) {
            QCOMPARE(node.status, desk::MapStatus::New);
            QVERIFY(graph.zones.value(node.zone).contains(node.box));
        }
        const QByteArray svg = map::toSvg(graph, {});
        QVERIFY(QSvgRenderer(svg).isValid() && svg.contains("/mnt/scratch"));
        dragOnMap(studio, u"results"_s, u"notebook"_s); // a volume cannot be attached twice
        QVERIFY(sheetOf(studio));
        test::apply(sheetOf(studio));
        QTRY_VERIFY(std::ranges::contains(graph.nodes, desk::MapStatus::Error, &desk::MapNode::status));
        keepPictures(&studio.window(), u"map"_s);
        dragOnMap(studio, u"homes"_s, u"homes"_s);
        QVERIFY(studio.window().editPage()->isVisible());
        QCOMPARE(studio.window().editPage()->currentItem().name, u"homes"_s);
    }

    void aLargeMapIsCollapsed()
    {
        if (QStandardPaths::findExecutable(u"dot"_s).isEmpty())
            QSKIP("Graphviz is not installed");
        Studio studio;
        QByteArray yaml = "instances:\n";
        for (int i = 0; i < 200; ++i)
            yaml += "- {name: n" + QByteArray::number(i) +
                    ", image: workbench, storages: [{name: homes, mount_point: /mnt/h}]}\n";
        studio.write(instancesFile, yaml);
        openActive(studio);
        press(studio.window(), Qt::Key_2, Qt::ControlModifier);
        const desk::MapGraph &graph = studio.window().mapPage()->view()->graph();
        QTRY_COMPARE(graph.nodes.size(), 5 + 4);
        keepPictures(&studio.window(), u"map-large"_s);
        press(studio.window(), Qt::Key_Up);
        press(studio.window(), Qt::Key_Return);
        QTRY_COMPARE(graph.nodes.size(), 40 + 4 + 4);
    }

    void sheetsFocusTheName()
    {
        Studio studio;
        openActive(studio);
        choose(studio, {u"storages"_s, u"scratch"_s});
        for (const QString &command : {u"scratch: Rename"_s, u"Add storage"_s}) {
            runFromPalette(studio, command);
            shell::EditSheet *sheet = sheetOf(studio);
            QVERIFY(sheet);
            QTest::keyClicks(sheet->focusWidget(), u"fresh"_s);
            QTRY_VERIFY(sheet->changes()->code().contains("name: fresh\n"));
            sheet->reject();
        }
    }

    void clipboardCloseAndManual()
    {
        Studio studio;
        openActive(studio);
        shell::MainWindow &window = studio.window();
        window.workspace()->jump({storagesFile, {}});
        press(window, Qt::Key_A, Qt::ControlModifier);
        window.actions()->action(u"edit.cut"_s)->trigger();
        QCOMPARE(textOf(studio, storagesFile), QString());
        window.actions()->action(u"edit.paste"_s)->trigger();
        QCOMPARE(textOf(studio, storagesFile).toUtf8(), studio.read(storagesFile));
        press(window, Qt::Key_W, Qt::ControlModifier);
        QVERIFY(!window.tabs()->openFiles().contains(storagesFile));
        runFromPalette(studio, u"Manual"_s);
        CSIS_SHOWS(window, u"Review and apply"_s);
        keepPictures(window.findChild<shell::ManualWindow *>(), u"manual"_s);
    }

    void openingAnotherProjectSavesFirst()
    {
        Studio studio;
        const Studio other;
        openActive(studio);
        typeAtTop(studio, storagesFile, u"# mine "_s);
        studio.window().askFolder = [&](const QString &) { return other.tree(); };
        studio.window().askClose = [](const shell::CloseQuestion &) {
            return shell::CloseAnswer::SaveAndClose;
        };
        press(studio.window(), Qt::Key_O, Qt::ControlModifier);
        QTRY_COMPARE(studio.window().workspace()->root(), other.tree());
        QVERIFY(studio.read(storagesFile).startsWith("# mine"));
    }
};

CSIS_WIDGET_TEST_MAIN(TestPages)
#include "tst_pages.moc"
