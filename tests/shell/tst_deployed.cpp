// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/remedies.h"
#include "core/overview/snapshotlabel.h"
#include "tests/shell/userinput.h"
#include "tests/support/testmain.h"
#include "widgets/look/look.h"
#include "widgets/operations/commanddialog.h"
#include "widgets/overview/resourcedetails.h"
#include "workers/desk/terminal.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QObject>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;
using Column = test::RowFact;

/// The Overview's list, with a simulated command line. The tour runs the real one.
class TestDeployed : public QObject
{
    Q_OBJECT

    static operations::DeploymentStatus usualStatus()
    {
        const QDateTime noon(QDate(2026, 3, 4), QTime(12, 0));
        return {.instances = {{u"analysis"_s, u"running"_s, u"i-1"_s, {}, {u"accounts"_s}, u"10.0.0.1"_s},
                              {u"notebook"_s, u"running"_s, u"i-2"_s, {}, {}, u"10.0.0.2"_s}},
                .storages = {{u"results"_s,
                              u"in-use"_s,
                              u"vol-1"_s,
                              {},
                              {{u"snap-3"_s, noon, false},
                               {u"snap-2"_s, noon.addDays(-1), true, u"csis-results-backup"_s}},
                              true}},
                .appliedElsewhere = {},
                .problems = {},
                .read = noon};
    }
    static void report(Studio &studio, const operations::DeploymentStatus &status)
    {
        studio.write(u"status.txt"_s, QJsonDocument(toJson(status)).toJson());
    }
    static void open(Studio &studio)
    {
        QVERIFY(QDir(studio.tree()).mkpath(u"meta-state"_s));
        studio.write(u"meta-state/launch-params.yaml"_s,
                     "instances:\n  analysis: {launched: true, machine_type: t3.large}\n"
                     "  notebook: {launched: true, machine_type: t3.medium}\n");
        studio.write(u"meta-state/storage-state.yaml"_s,
                     "storages:\n  results: {state: active, facts: {type: ebs, builder: disks}}\n");
        report(studio, usualStatus());
        studio.playScript("shift 2\nif [ $1 = status ]; then echo 'No credentials.' >&2; cat status.txt "
                          "2>/dev/null; exit; fi\n"
                          "echo \"$*\" >> commands.txt\ncase \"$*\" in *taken*) exit 2;; esac\n");
        studio.controller().setSurveying(false);
        QVERIFY(studio.open(run::Target::Cloud));
        activate(studio.window());
        press(studio.window(), Qt::Key_4, Qt::ControlModifier);
        QTRY_COMPARE(deployedCell(studio, u"analysis"_s, Column::Status), u"running"_s);
    }
    static shell::CommandDialog *dialog(Studio &studio)
    {
        return studio.window().findChild<shell::CommandDialog *>();
    }

private Q_SLOTS:
    void initTestCase() { look::Look::instance().install(*qApp); }

    void theListShowsTheStatusAndWhenItWasRead()
    {
        Studio studio;
        open(studio);
        selectDeployed(studio, u"analysis"_s);
        CSIS_SHOWS(studio.window(), u"Address 10.0.0.1 ID i-1"_s);
        QCOMPARE(deployedCell(studio, u"scratch"_s, Column::Note), u"Apply to create it"_s);
        QVERIFY(deployedCell(studio, u"analysis"_s, Column::Monthly).startsWith(u'$'));
        // A snapshot that is not complete is no backup.
        QCOMPARE(deployedCell(studio, u"results"_s, Column::Routine), u"backed up on 3 Mar 2026 at 12:00"_s);
        CSIS_SHOWS(studio.window(), u"Read on 4 Mar 2026 at 12:00"_s);

        QVERIFY(QFile::remove(studio.path(u"status.txt"_s)));
        click(studio.window(), u"Refresh"_s);
        CSIS_SHOWS(studio.window(), u"Cannot read the status: No credentials."_s);
        CSIS_SHOWS(studio.window(), u"As it was on 4 Mar 2026 at 12:00"_s);

        studio.window().actions()->action(u"run.sandbox"_s)->trigger();
        QVERIFY(studio.settle());
        CSIS_SHOWS(studio.window(), u"Nothing is deployed"_s);
        QVERIFY(!visibleText(studio.window()).contains("4 Mar"_L1));
    }

    void theSelectedInstanceShowsItsReport()
    {
        Studio studio;
        QVERIFY(QDir(studio.tree()).mkpath(u"meta-state"_s));
        studio.write(u"meta-state/instance-state.yaml"_s,
                     "instances: {notebook: {current: {instance_id: i-2}}}\n");
        studio.write(
            u"meta-state/resources.yaml"_s,
            "instances: {notebook: {contents: {instance: i-2, report: {time: '2026-03-04T11:00:00Z',\n"
            "  confirmed: true, userdata: '3', disks: {/: {used: 1073741824, total: 8589934592}}}}}}\n");
        open(studio);
        CSIS_SHOWS(studio.window(), u"The userdata script of notebook failed, and does not run again."_s);
        const auto *details = studio.window().overview()->findChild<shell::ResourceDetails *>();
        QVERIFY(visibleText(*details).contains("ID i-1"_L1));
        selectDeployed(studio, u"notebook"_s);
        CSIS_SHOWS(*details, u"Root volume 1 of 8 GiB"_s);
        CSIS_SHOWS(*details, u"Userdata failed with exit code 3"_s);
        keepPictures(&studio.window(), u"report"_s);
    }

    void aColleaguesApplyOffersTheUpdate()
    {
        Studio studio;
        open(studio);
        operations::DeploymentStatus status = usualStatus();
        status.appliedElsewhere = {u"disks: storage 'extra' was added"_s};
        report(studio, status);
        click(studio.window(), u"Refresh"_s);
        CSIS_SHOWS(studio.window(), u"storage 'extra' was added"_s);
        keepPictures(&studio.window(), u"colleague"_s);
        report(studio, usualStatus());
        click(*studio.window().overview(), u"Update meta-state"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s), "state sync --target cloud\n");
        QTRY_VERIFY(!visibleText(studio.window()).contains("'extra'"_L1));
    }

    void aResizedInstanceShowsItsRealCostAndCanBeKept()
    {
        Studio studio;
        open(studio);
        operations::DeploymentStatus status = usualStatus();
        status.resized = {{{u"instances"_s, u"notebook"_s}, u"t3.medium"_s, u"g5.12xlarge"_s, 36.0, 4146.0}};
        report(studio, status);
        click(studio.window(), u"Refresh"_s);
        QTRY_VERIFY(deployedCell(studio, u"notebook"_s, Column::Monthly).startsWith("$4,146"_L1));
        CSIS_SHOWS(studio.window(),
                   u"Instance notebook is a g5.12xlarge in AWS, but t3.medium was applied."_s);
        keepPictures(&studio.window(), u"resized"_s);
        click(studio.window(), u"Keep g5.12xlarge"_s);
        QTRY_COMPARE(studio.window().workspace()->configuration()->instance(u"notebook"_s)->machineType,
                     u"g5.12xlarge"_s);

        status.resized.clear();
        status.isShutDown = true;
        status.age = u"This is what was deployed last year."_s;
        report(studio, status);
        press(studio.window(), Qt::Key_4, Qt::ControlModifier);
        click(studio.window(), u"Refresh"_s);
        CSIS_SHOWS(studio.window(), u"This project was shut down."_s);
        QVERIFY(!visibleText(studio.window()).contains("was applied."_L1));
        QVERIFY(!visibleText(studio.window()).contains("could not be read"_L1));
    }

    void anInstanceCanBeStoppedWhileTheYamlHasAnError()
    {
        Studio studio;
        studio.write(u"cfg/_config.yml"_s, studio.read(u"cfg/_config.yml"_s) + "broken: [\n");
        open(studio);
        clickInRow(studio, u"notebook"_s, u"Stop…"_s);
        click(*dialog(studio), u"Stop"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s), "stop --yes notebook --target cloud --json\n");
    }

    void nothingIsReadDuringARun()
    {
        Studio studio;
        open(studio);
        const shell::StatusSchedule *view = studio.window().overview()->schedule();
        run::RunFollower *run = studio.window().runsPage()->current();
        click(studio.window(), u"Refresh"_s);
        QVERIFY(view->isReading());
        run->begin({.target = run::Target::Cloud});
        QVERIFY(!view->isReading());
        QVERIFY(!button(studio.window(), u"Refresh"_s)->isEnabled());
        operations::DeploymentStatus status = usualStatus();
        status.instances.first().state = u"stopped"_s;
        report(studio, status);
        run->childEnded(0, false);
        QTRY_COMPARE(deployedCell(studio, u"analysis"_s, Column::Status), u"stopped"_s);
    }

    void connectIgnoresWhatWasKnownBeforeARun_data()
    {
        QTest::addColumn<QString>("state");
        QTest::newRow("stopped") << u"stopped"_s;
        QTest::newRow("only declared") << u"not-launched"_s;
    }

    void connectIgnoresWhatWasKnownBeforeARun()
    {
        QFETCH(const QString, state);
        Studio studio;
        open(studio);
        shell::Workspace *workspace = studio.window().workspace();
        const QByteArray launched = studio.read(u"meta-state/launch-params.yaml"_s);
        if (state == "not-launched"_L1) {
            studio.write(u"meta-state/launch-params.yaml"_s, "instances: {analysis: {launched: true}}\n");
            Q_EMIT workspace->rescanAsked();
            QTRY_COMPARE(deployedCell(studio, u"notebook"_s, Column::Note), u"Apply to create it"_s);
        }
        operations::DeploymentStatus status = usualStatus();
        status.instances.last().state = state;
        report(studio, status);
        click(studio.window(), u"Refresh"_s);
        QTRY_COMPARE(workspace->live()->stateOf({u"instances"_s, u"notebook"_s}), state);
        press(studio.window(), Qt::Key_3, Qt::ControlModifier);
        Q_EMIT workspace->remedyAsked(Remedies::connect(u"notebook"_s));
        CSIS_SHOWS(studio.window(), u"notebook is not running now."_s);
        QVERIFY(!dialog(studio));

        run::RunFollower *run = studio.window().runsPage()->current();
        run->begin({.target = run::Target::Cloud});
        studio.write(u"meta-state/launch-params.yaml"_s, launched);
        report(studio, usualStatus());
        run->childEnded(0, false);
        Q_EMIT workspace->remedyAsked(Remedies::connect(u"notebook"_s));
        QVERIFY(dialog(studio));
        CSIS_SHOWS(*dialog(studio), u"Open terminal"_s);
    }

    void anInstanceThatWasStoppedFromAnotherPageCanBeStarted()
    {
        Studio studio;
        open(studio);
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
        const auto offers = [&](const QString &id) {
            return std::ranges::contains(
                studio.window().workspace()->itemActions({u"instances"_s, u"notebook"_s}), id,
                &shell::PaletteEntry::id);
        };
        QVERIFY(!offers(u"row.Start"_s));
        choose(studio, {u"instances"_s, u"notebook"_s});
        runFromPalette(studio, u"Stop notebook"_s);
        QTRY_VERIFY(dialog(studio));
        click(*dialog(studio), u"Stop"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s), "stop --yes notebook --target cloud --json\n");
        QTRY_VERIFY(offers(u"row.Start"_s));
    }

    void aRestartSaysWhatIsKnownOfTheLogins()
    {
        Studio studio;
        open(studio);
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
        choose(studio, {u"instances"_s, u"notebook"_s});
        runFromPalette(studio, u"Restart notebook"_s);
        QTRY_VERIFY(dialog(studio));
        CSIS_SHOWS(*dialog(studio), u"It is not known who is logged in to notebook"_s);
        keepPictures(dialog(studio), u"restart"_s);
        click(*dialog(studio), u"Cancel"_s);
    }

    void severalInstancesStopAfterOneConfirmation()
    {
        Studio studio;
        open(studio);
        for (const QString &name : {u"analysis"_s, u"notebook"_s, u"results"_s})
            selectDeployed(studio, name, Qt::ControlModifier);
        QVERIFY(!button(studio.window(), u"Start"_s));
        click(*studio.window().findChild<shell::ResourceDetails *>(), u"Stop…"_s);
        CSIS_SHOWS(*dialog(studio), u"Stops analysis, notebook."_s);
        QVERIFY(!QFile::exists(studio.path(u"commands.txt"_s)));
        click(*dialog(studio), u"Stop"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s), "stop --yes analysis notebook --target cloud --json\n");
        QTRY_VERIFY(!dialog(studio));
    }

    void progressAndFailureAppearInTheRow()
    {
        Studio studio;
        open(studio);
        studio.playScript("shift 2\n[ $1 = status ] && exec cat status.txt\n"
                          "while [ ! -e go ]; do sleep 0.05; done\necho 'Not authorized.' >&2; exit 1\n");
        clickInRow(studio, u"notebook"_s, u"Stop…"_s);
        confirmInRows(studio, u"Stop"_s);
        QCOMPARE(deployedCell(studio, u"notebook"_s, Column::Status), u"stopping…"_s);
        studio.write(u"go"_s, {});
        QTRY_COMPARE(deployedCell(studio, u"notebook"_s, Column::Note), u"Not authorized."_s);
        CSIS_SHOWS(studio.window(), u"notebook: Not authorized. Try again"_s);
        press(studio.window(), Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(studio.window().workspace()->messages()->text(), u"notebook: Not authorized."_s);

        // The failure ends with its cause.
        operations::DeploymentStatus status = usualStatus();
        status.instances.last().state = u"stopped"_s;
        report(studio, status);
        studio.window().actions()->action(u"state.refresh"_s)->trigger();
        QTRY_COMPARE(studio.window().workspace()->messages()->text(), QString());
    }

    void aPendingRenameKeepsTheStatusAndCost()
    {
        Studio studio;
        open(studio);
        const QString cost = deployedCell(studio, u"results"_s, Column::Monthly);
        const QString file = u"storages/storages.yaml"_s;
        studio.write(
            file, studio.read(file).replace("name: results\n", "name: outputs\n    moved_from: [results]\n"));
        QTRY_COMPARE(deployedCell(studio, u"outputs"_s, Column::Note), u"Apply to rename it from results"_s);
        QCOMPARE(deployedCell(studio, u"outputs"_s, Column::Status), u"in use"_s);
        QTRY_COMPARE(deployedCell(studio, u"outputs"_s, Column::Monthly), cost);
    }

    void aRejectedValueCanBeCorrected()
    {
        Studio studio;
        open(studio);
        clickInRow(studio, u"results"_s, u"Restore a snapshot…"_s, true);
        auto *name = dialog(studio)->findChild<QLineEdit *>();
        QCOMPARE(name->text(), u"results-restored"_s);
        keepPictures(dialog(studio), u"restore"_s);
        name->clear();
        QVERIFY(!button(*dialog(studio), u"Declare storage"_s)->isEnabled());
        QTest::keyClicks(name, u"taken"_s);
        click(*dialog(studio), u"Declare storage"_s);
        QTRY_COMPARE(dialog(studio)->exitCode(), 2);
        QVERIFY(studio.window().workspace()->messages()->text().isEmpty());
        name->selectAll();
        QTest::keyClicks(name, u"monday"_s);
        click(*dialog(studio), u"Declare storage"_s);
        QTRY_VERIFY(!studio.window().findChild<shell::CommandDialog *>());
        QVERIFY(studio.read(u"commands.txt"_s)
                    .endsWith("snapshot restore --target cloud --json snap-2 --as=monday\n"));
        CSIS_SHOWS(studio.window(), u"The next apply restores the snapshot."_s);
    }

    void aVolumeIsRolledBackInPlace()
    {
        Studio studio;
        open(studio);
        clickInRow(studio, u"results"_s, u"Roll back…"_s, true);
        keepPictures(dialog(studio), u"roll-back"_s);
        QVERIFY(dialog(studio)->findChild<QComboBox *>()->currentText().endsWith(
            ", scheduled backup (snap-2)"_L1));
        for (const auto &[name, purpose] :
             {std::pair(u"csis-final-manual-20270105T212100"_s, ", taken manually ()"_L1),
              {u"csis-data-final-vol-1-20270105T212100"_s, ", before a rollback or deletion ()"_L1},
              {u"csis-data-archive"_s, ", before archiving ()"_L1},
              {u"for the paper"_s, ", for the paper ()"_L1}})
            QVERIFY(overview::SnapshotLabel::of({.id = {}, .taken = {}, .name = name}).endsWith(purpose));
        click(*dialog(studio), u"Request rollback"_s);
        CSIS_SHOWS(studio.window(), u"The next apply rolls back results."_s);
        QVERIFY(studio.read(u"commands.txt"_s)
                    .endsWith("snapshot restore --in-place --target cloud --json snap-2\n"));
    }

    void importOffersTheStoragesThatAreNotDeployed()
    {
        Studio studio;
        open(studio);
        runFromPalette(studio, u"Import a storage"_s);
        QTRY_VERIFY(dialog(studio));
        QCOMPARE(dialog(studio)->findChild<QComboBox *>()->findText(u"results"_s), -1);
        QTest::keyClicks(dialog(studio)->findChild<QLineEdit *>(), u"vol-9"_s);
        click(*dialog(studio), u"Import"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s),
                     "state import --target cloud --json --storage=scratch --id=vol-9\n");
    }

    void aPortIsForwardedInATerminal()
    {
        Studio studio;
        open(studio);
        studio.write(u"terminal"_s, "#!/bin/sh\nshift\nexec \"$@\"\n");
        QVERIFY(QFile::setPermissions(studio.path(u"terminal"_s), QFile::ReadOwner | QFile::ExeOwner));
        qputenv("TERMINAL", studio.path(u"terminal"_s).toUtf8());
        const auto restore = qScopeGuard([] { qunsetenv("TERMINAL"); });
        clickInRow(studio, u"notebook"_s, u"Forward a port…"_s, true);
        auto *port = dialog(studio)->findChild<QLineEdit *>();
        QTest::keyClicks(port, u"8888;"_s);
        QVERIFY(!button(*dialog(studio), u"Open terminal"_s)->isEnabled());
        QTest::keyClick(port, Qt::Key_Backspace);
        click(*dialog(studio), u"Open terminal"_s);
        QTRY_COMPARE(studio.read(u"commands.txt"_s),
                     "connect notebook --target cloud --forward=8888 --user=alice --check --json\n"
                     "connect notebook --target cloud --forward=8888 --user=alice\n");
        QTRY_VERIFY(!dialog(studio));
    }

    void withoutATerminalTheCommandIsShown()
    {
        const QTemporaryDir empty;
        QProcessEnvironment environment;
        environment.insert(u"PATH"_s, empty.path());
        const auto opened = desk::openTerminal({u"csis"_s, u"a b"_s}, empty.path(), environment);
        QVERIFY(!opened);
        QVERIFY2(opened.error().message.endsWith("csis 'a b'"_L1), qPrintable(opened.error().message));
    }
};

CSIS_WIDGET_TEST_MAIN(TestDeployed)
#include "tst_deployed.moc"
