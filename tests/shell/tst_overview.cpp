// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "core/base/remedies.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/consolechanges.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"
#include "widgets/editor/linenotes.h"
#include "widgets/overview/resourcedetails.h"
#include "widgets/overview/usagechart.h"
#include "widgets/run/reviewcards.h"
#include "widgets/shell/maintoolbar.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The Overview with the real CLI. OpenTofu, AWS, the load and the instances' reports are simulated.
class TestOverview : public QObject
{
    Q_OBJECT

    std::optional<SimulatedProject> m_project;
    std::optional<Studio> m_studio;

    shell::MainWindow &window() { return m_studio->window(); }
    shell::CommandDialog *dialog() { return window().findChild<shell::CommandDialog *>(); }
    QString cell(const char *name, RowFact fact)
    {
        return deployedCell(*m_studio, QString::fromUtf8(name), fact);
    }
    int requests(const char *word) const { return m_project->aws().count(word); }

    void deploy(const QByteArray &yaml)
    {
        m_project.emplace(yaml + "account_id: '123456789012'\n");
        CSIS_ENDS_WITH(m_project->apply(), 0);
        backdate(m_project->request.root);
    }

    void deployLab()
    {
        deploy(labProject().replace("name: web,", "name: web, machine_type: t3.large,"));
        simulateLoad("web", [](int ago) { return ago % 80 == 0 ? 45 : 2; });
        simulateLoad("gpu",
                     [](int ago) { return ago % 24 < 7 && ago / 24 % 7 < 5 ? 35 + (ago * 37 % 60) : -1; });
        simulateDaily(SimulatedAccount().all(u"aws_efs_file_system"_s).first().value(u"id").toString(),
                      "StorageBytesStandard", "Average", 1 << 30);
        const meta::MetaState meta = m_project->validate().meta;
        simulateReport(meta, "web", {}, {{u"/"_s, {4, 20}}, {u"/home"_s, {3, 20}}});
        simulateReport(meta, "gpu", {u"member"_s}, {{u"/mnt/data"_s, {470, 500}}, {u"/home"_s, {4, 20}}},
                       {{u"idle"_s, QJsonObject{{u"minutes"_s, 60}, {u"busy"_s, u"gpu"_s}}}});
        CSIS_ENDS_WITH(m_project->command("snapshot create data web-home gpu-home"), 0);
        simulateBackups();
    }

    void open(QSize size = {1280, 800})
    {
        m_studio.emplace().controller().setCommandLine(environment("CSIS_PROGRAM"));
        m_studio->controller().setSurveying(false);
        m_studio->controller().show();
        m_studio->controller().open(m_project->request.root);
        QTRY_VERIFY(window().overview()->isVisible());
        window().resize(size);
        activate(window());
        if (window().workspace()->target() == run::Target::Sandbox) { // as in a new clone
            CSIS_SHOWS(window(), u"This project has been applied to AWS"_s);
            click(*window().overview(), u"Target: cloud"_s);
        }
    }

    void awaitEverything()
    {
        const shell::LiveStatus *live = window().workspace()->live();
        QTRY_VERIFY_WITH_TIMEOUT(live->summary()->isChecked() && live->facts().usage.read.isValid() &&
                                     !window().overview()->schedule()->isBusy() &&
                                     std::ranges::none_of(live->status().instances,
                                                          [](const operations::InstanceStatus &one) {
                                                              return one.state == "running"_L1 &&
                                                                     !one.logins &&
                                                                     one.loginsProblem.isEmpty();
                                                          }),
                                 60'000);
        QVERIFY(m_studio->settle());
    }

    void picture(const QString &name)
    {
        QTest::qWait(100);
        keepPictures(dialog() ? static_cast<QWidget *>(dialog()) : &window(), u"overview-"_s + name);
        QCOMPARE(clippedTexts(dialog() ? static_cast<QWidget &>(*dialog()) : window()).join(u'\n'),
                 QString());
    }

    void deployClass(int instances)
    {
        deploy(classProject(instances));
        const meta::MetaState meta = m_project->validate().meta;
        for (int i = 1; i <= instances; ++i) {
            const QByteArray name = "room" + QByteArray::number(i).rightJustified(2, '0');
            simulateLoad(name.constData(), [i](int ago) {
                return ago % 24 > 9 ? -1 : i < 3 ? 1 : 10 + (ago * i % 70);
            });
            simulateReport(meta, name.constData(), QStringList{u"s01"_s, u"s02"_s, u"s03"_s}.first(i % 4));
            if (i % 5 != 0)
                continue;
            SimulatedAccount().set(u"aws_instance"_s, instanceId(name.constData()), u"instance_state"_s,
                                   u"stopped"_s);
            SimulatedAccount().set(u"aws_instance"_s, instanceId(name.constData()), u"state_reason"_s,
                                   u"Client.InstanceInitiatedShutdown"_s);
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
    }

    void cleanup()
    {
        m_studio.reset();
        QThreadPool::globalInstance()->waitForDone(); // they read the environment
        m_project.reset();
    }

    void theLabAnswersTheFourQuestions()
    {
        deployLab();
        open();
        awaitEverything();
        CSIS_SHOWS(window(), u"Running: 2 of 2, $1."_s);
        CSIS_SHOWS(window(), u"by the month's end"_s);
        CSIS_SHOWS(window(), u"People: 1 logged in, 2 in the project"_s);
        CSIS_SHOWS(window(), u"Checked: 1 thing needs you, states, ports, settings, disk space, backups"_s);
        QVERIFY(button(*window().findChild<shell::MainToolBar *>(), u"1 thing needs you"_s));
        CSIS_SHOWS(window(), u"data is 94% full. Grow to 630 GiB"_s);
        CSIS_SHOWS(window(), u"web ran 719 hours in 30 days, and its CPU was busy in 8 of them."_s);
        QCOMPARE(cell("gpu", RowFact::People), u"member"_s);
        QCOMPARE(cell("web", RowFact::People), u"nobody"_s);
        QCOMPARE(cell("gpu", RowFact::Routine), u"stops after 60 idle minutes"_s);
        QCOMPARE(cell("data", RowFact::Use), u"470 of 500 GiB"_s);
        QTRY_COMPARE(rowButtons(*m_studio, u"gpu"_s), (QStringList{u"Stop…"_s, u"Connect…"_s, u"More"_s}));
        QCOMPARE(window().overview()->list()->verticalScrollBar()->maximum(), 0);
        QCOMPARE(window().workspace()->live()->status().warnings.join(u'\n'), QString());
        picture(u"lab"_s);
        QVERIFY(QDir().mkpath(buildDir() + u"/screenshots"_s));
        QVERIFY(writeBytes(buildDir() + u"/screenshots/page-overview-light.png"_s,
                           fileBytes(buildDir() + u"/pictures/overview-lab-light.png"_s)));

        selectDeployed(*m_studio, u"gpu"_s);
        CSIS_SHOWS(window(), u"Idle stop a GPU is busy"_s);
        QVERIFY(window().findChild<shell::UsageChart *>()->accessibleDescription().startsWith("It ran 1"_L1));
        picture(u"selected"_s);
        clickInRow(*m_studio, u"gpu"_s, u"Stop…"_s);
        CSIS_SHOWS(*dialog(), u": member. This erases the instance store of gpu"_s);
        picture(u"stop"_s);
        click(*dialog(), u"Cancel"_s);
        QTRY_VERIFY(!dialog());
        activate(window());
        clickInRow(*m_studio, u"web"_s, u"Stop…"_s);
        CSIS_SHOWS(*dialog(), u"Nobody was logged in to web"_s);
        QVERIFY(!visibleText(*dialog()).contains("instance store"_L1));
        click(*dialog(), u"Cancel"_s);
        QTRY_VERIFY(!dialog());
        activate(window());
        click(*window().overview(), u"Map"_s);
        QTRY_VERIFY(!window().mapPage()->view()->graph().nodes.isEmpty());
        picture(u"map"_s);

        // The other pages have one banner, and the advice is no problem.
        press(window(), Qt::Key_1, Qt::ControlModifier);
        QTRY_COMPARE(window().workspace()->messages()->text(), u"data is 94% full."_s);
        QCOMPARE(m_studio->session().verdict()->count(Severity::Warning), 0);
        click(*window().workspace()->messages(), u"Grow to 630 GiB"_s);
        QTRY_COMPARE(window().workspace()->configuration()->storage(u"data"_s)->size, 630);
        QCOMPARE(volumeOf("data").value(u"size").toInt(), 500);
    }

    void adviceIsAHintWithAQuickFix()
    {
        deployLab();
        open();
        awaitEverything();
        press(window(), Qt::Key_1, Qt::ControlModifier);
        choose(*m_studio, {u"instances"_s, u"web"_s});
        editor::YamlEditor *editor = window().tabs()->currentView()->editor();
        QTRY_VERIFY2(
            editor->notes()->text(editor->textCursor().block()).contains("idle stop would save up to $63"_L1),
            qPrintable(editor->notes()->text(editor->textCursor().block())));
        picture(u"hint"_s);
        editor->setFocus();
        acceptQuickFix(*m_studio);
        QTRY_COMPARE(window().workspace()->configuration()->instance(u"web"_s)->idleMinutes, 60);
        CSIS_SHOWS(window(), u"Nothing changes in AWS until you apply."_s);
        QTRY_VERIFY(!editor->notes()->text(editor->textCursor().block()).contains("would save"_L1));
    }

    void theNextStartShowsTheLastKnownRowsAndKeepsAdviceDismissed()
    {
        deployLab();
        open();
        awaitEverything();
        click(window(), u"Dismiss this advice"_s);
        QTRY_VERIFY(!visibleText(window()).contains("web ran"_L1));
        QVERIFY(!button(window(), u"Dismiss this advice"_s)); // the full disk is no advice
        QVERIFY(window().close());
        QCOMPARE(studio::Controller::lastProject(Studio::settings()), m_project->request.root);

        const QString hanging = m_project->path(u"hanging"_s);
        QVERIFY(writeBytes(hanging, "#!/bin/sh\nexec sleep 60\n"));
        QVERIFY(QFile::setPermissions(hanging, QFile::ReadOwner | QFile::ExeOwner));
        m_studio.reset();
        studio::Controller next(m_project->request.root, {}, Studio::settings());
        next.setSurveying(false);
        next.setCommandLine(hanging);
        next.show();
        CSIS_SHOWS(*next.window(), u"As it was at"_s);
        CSIS_SHOWS(*next.window(), u"This month: $"_s);
        QVERIFY(next.window()->overview()->isVisible());
        QVERIFY(!next.window()->workspace()->live()->summary()->isChecked());
        QVERIFY(!visibleText(*next.window()).contains("web ran"_L1));
        keepPictures(next.window(), u"overview-last-known"_s);
        next.window()->actions()->action(u"file.close-tree"_s)->trigger();
        QCOMPARE(studio::Controller::lastProject(Studio::settings()), QString());
    }

    void theRegularRefreshAsksNoInstanceAndNoMetrics()
    {
        deployLab();
        open();
        awaitEverything();
        const std::array before{requests("SendCommand"), requests("GetMetricStatistics")};
        auto *expiry = window().overview()->schedule()->findChild<QTimer *>(u"status-expiry"_s);
        const int reads = requests("DescribeInstances");
        expiry->setInterval(1);
        QTRY_VERIFY_WITH_TIMEOUT(requests("DescribeInstances") > reads + 4, 60'000);
        expiry->setInterval(std::chrono::minutes(2));
        QCOMPARE((std::array{requests("SendCommand"), requests("GetMetricStatistics")}), before);
        QCOMPARE(cell("gpu", RowFact::People), u"member"_s);

        simulateReport(m_project->validate().meta, "gpu", {u"member"_s, u"owner"_s});
        click(window(), u"Refresh"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell("gpu", RowFact::People), u"2 people"_s, 60'000);
        QVERIFY(!visibleText(window()).contains("94% full"_L1));
        QCOMPARE(requests("GetMetricStatistics"), before[1]);
    }

    void itsRequestsDoNotGrowWithTheInstances()
    {
        QList<qsizetype> counts;
        for (const int instances : {5, 10}) {
            deployClass(instances);
            const qsizetype before = m_project->aws().requests().size();
            QVERIFY(
                m_project->command("status --all --billed --quick --json").out.contains("\"stopped\""_L1));
            counts.append(m_project->aws().requests().size() - before);
        }
        qInfo("requests of a refresh: %lld", counts.first());
        QCOMPARE(counts.last(), counts.first());
    }

    void anExpiredSignInEndsWithItsCause()
    {
        deployLab();
        SimulatedAccount().refuse(u"DescribeInstances"_s, u"ExpiredToken"_s);
        open();
        QTRY_VERIFY2_WITH_TIMEOUT(
            visibleText(window()).contains(
                u"Your AWS sign-in has expired or is missing, so the status is unknown. Sign in…"_s),
            qPrintable(visibleText(window())), 30'000);
        CSIS_SHOWS(window(), u"Running: Not known"_s);
        QVERIFY(!visibleText(window()).contains("ExpiredToken"_L1));
        picture(u"expired"_s);
        click(window(), u"Show the log"_s);
        CSIS_SHOWS(window(), u"ExpiredToken"_s);
        click(window(), u"Close"_s);
        activate(window());
        SimulatedAccount().refuse(u"DescribeInstances"_s, {});
        click(window(), u"Refresh"_s);
        awaitEverything();
        QVERIFY(!visibleText(window()).contains("sign-in"_L1));
    }

    void faultsHaveTheirButtons()
    {
        deploy(labProject());
        simulateReport(m_project->validate().meta, "web", {}, {},
                       {{u"updates"_s, QJsonObject{{u"error"_s, u"the mirror does not answer"_s}}}});
        QJsonObject stray = volumeOf("data");
        QJsonObject tags = stray.value(u"tags").toObject();
        tags.insert(u"Name", u"stray"_s);
        stray.insert(u"tags", tags);
        stray.insert(u"id", u"vol-0123456789abcdef0"_s);
        SimulatedAccount().put(u"aws_ebs_volume"_s, u"vol-0123456789abcdef0"_s, stray);
        m_project->edit("storages:\n", "storages:\n  - {name: extra}\n");
        SimulatedAccount().refuse(u"module.storage_extra.aws_ebs_volume.this"_s, u"VolumeLimitExceeded"_s);
        CSIS_ENDS_WITH(m_project->apply(), 1);
        SimulatedAccount().set(u"aws_instance"_s, instanceId("gpu"), u"instance_type"_s, u"g5.12xlarge"_s);
        open();
        awaitEverything();
        CSIS_SHOWS(window(), u"The last apply failed, and some changes are not applied. Review"_s);
        CSIS_SHOWS(window(), u"Keep g5.12xlarge"_s);
        CSIS_SHOWS(window(), u"The volume vol-0123456789abcdef0 (stray) has this project's tag"_s);
        CSIS_SHOWS(window(), u"The backup of data, gpu-home, web-home is overdue. Review Take a snapshot…"_s);
        CSIS_SHOWS(window(), u"The security updates of web fail: the mirror does not answer Connect…"_s);
        QCOMPARE(cell("gpu", RowFact::Type), u"g5.12xlarge"_s);
        CSIS_SHOWS(window(), u"There is no new report from gpu"_s);
        picture(u"all-faults"_s);

        const QString printed = m_project->command("status --all --json").out;
        QStringList ids;
        for (const QJsonValue one : QJsonDocument::fromJson(printed.toUtf8())[u"attention"].toArray())
            ids.append(one[u"id"].toString());
        for (const QString &id :
             {u"apply.failed"_s, u"item.resized"_s, u"resource.unrecorded"_s, u"backup.missed"_s})
            QVERIFY2(ids.contains(id), qPrintable(printed));
    }

    void checksAndConnectReportInTheirRows()
    {
        deployLab();
        QVERIFY(writeBytes(
            QDir::homePath() + u"/.ssh/id_ed25519.pub"_s,
            m_project->validate().loaded.configuration->user(u"member"_s)->publicKeys.first().toUtf8() +
                " me@laptop\n"));
        SimulatedAccount().set(u"aws_ebs_volume"_s, volumeOf("data").value(u"id").toString(), u"type"_s,
                               u"io2"_s);
        const QJsonObject group = SimulatedAccount().named(u"aws_security_group"_s, u"csis-instances"_s);
        SimulatedAccount().set(u"aws_security_group"_s, group[u"id"].toString(), u"ingress"_s,
                               openToAll(group));
        SimulatedAccount().set(u"aws_instance"_s, instanceId("web"),
                               u"instance_initiated_shutdown_behavior"_s, u"terminate"_s);
        const QString report = m_project->path(u"generated/state-report.json"_s);
        const QByteArray before = fileBytes(report);
        open();
        awaitEverything();
        // Nobody has asked for a check, and it has left no file.
        CSIS_SHOWS(
            window(),
            u"Port 22 of gpu, web is open to the internet, which the project does not allow. Review"_s);
        CSIS_SHOWS(window(), u"shutdown_behavior of the instance"_s);
        CSIS_SHOWS(window(), u"Drift of storage data"_s);
        QCOMPARE(visibleText(*window().overview()).count("Port 22"_L1), 1);
        QCOMPARE(fileBytes(report), before);
        picture(u"drift"_s);
        QVERIFY(!dialog());

        clickInRow(*m_studio, u"web"_s, u"Connect…"_s);
        QCOMPARE(dialog()->value(u"--user"_s), u"member"_s);
        SimulatedAccount().refuse(u"DescribeInstances"_s, u"UnauthorizedOperation"_s);
        click(*dialog(), u"Open terminal"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!window().workspace()->live()->activities().isEmpty() &&
                                     window().workspace()->live()->activities().begin()->retry,
                                 30'000);
        QVERIFY2(cell("web", RowFact::Note).contains("UnauthorizedOperation"_L1),
                 qPrintable(cell("web", RowFact::Note)));
        SimulatedAccount().refuse(u"DescribeInstances"_s, {});
        QTRY_VERIFY(!dialog());
        activate(window());
        CSIS_ENDS_WITH(m_project->command("stop --yes gpu"), 0);
        click(window(), u"Refresh"_s);
        QTRY_COMPARE_WITH_TIMEOUT(cell("gpu", RowFact::Status), u"stopped"_s, 30'000);
        QCOMPARE(cell("data", RowFact::Use), u"470 of 500 GiB"_s);
        QCOMPARE(cell("gpu", RowFact::People), QString());
        clickInRow(*m_studio, u"gpu"_s, u"Verify"_s, true);
        QTRY_COMPARE_WITH_TIMEOUT(cell("gpu", RowFact::Note), u"Not verified, because it is stopped."_s,
                                  30'000);
        activate(window());
        picture(u"checks"_s);
        clickInRow(*m_studio, u"gpu"_s, u"Show the log"_s);
        CSIS_SHOWS(window(), u"SKIPPED"_s);
    }

    void anOpenSshPortHasItsAddressAndItsInstructions()
    {
        deploy(labProject().replace("name: web,", "name: web, ssh_from: 192.0.2.0/24,"));
        open();
        awaitEverything();
        selectDeployed(*m_studio, u"gpu"_s);
        QVERIFY(!visibleText(window()).contains("SSH is open"_L1));
        selectDeployed(*m_studio, u"web"_s);
        CSIS_SHOWS(window(), u"SSH is open to 192.0.2.0/24 at 203.0.113.5."_s);
        picture(u"ssh"_s);
        click(*window().findChild<shell::ResourceDetails *>(), u"Write SSH instructions…"_s);
        QTRY_VERIFY(dialog());
        picture(u"ssh-instructions"_s);
        click(*dialog(), u"Write the page"_s);
        const QString page = QDir::homePath() + u"/how-to-log-in.txt"_s;
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(page), 30'000);
        QVERIFY(fileBytes(page).contains("ssh LOGIN@203.0.113.5"));
    }

    void theReviewOfANewInstanceOffersTheCurrentAmi()
    {
        using Status = runreview::Review::Status;
        deploy(labProject());
        const QString lineage = m_project->path(u"meta-state/lineage.yaml"_s);
        QVERIFY(writeBytes(
            lineage,
            fileBytes(lineage) +
                "- {build_id: ami-0123abcd, series: linux, runtime: aws, origin: stock, time: '2020-01-01', "
                "source: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64}\n"));
        m_project->edit("instances:\n", "instances:\n  - {name: late, home: none}\n");
        open();
        awaitEverything();
        window().actions()->action(u"run.apply"_s)->trigger();
        awaitReview(*m_studio, Status::AwaitingApproval);
        CSIS_SHOWS(window(), u"The AMI for late is at least"_s);
        click(window(), u"Use the current AMI for new instances"_s);
        CSIS_SHOWS(window(), u"New instances now get the current AMI"_s);
        picture(u"current-ami"_s);
        QTRY_VERIFY(!dialog());
        click(*window().workspace()->messages(), u"Review"_s);
        awaitReview(*m_studio, Status::AwaitingApproval);
        QVERIFY(!visibleText(window()).contains("months old"_L1));
        click(window(), u"Cancel"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!window().runsPage()->current()->state().isActive(), 30'000);
    }

    void attachPromisesALiveMountOnlyWithSsm()
    {
        deploy("defaults: 2\nid: lab\nregion: us-east-2\nusers: [{name: owner, admin: true}]\n"
               "storages: [{name: spare, type: efs}]\ninstances: [{name: web}]\n");
        CSIS_ENDS_WITH(m_project->command("write-defaults"), 0);
        const auto attach = [this] {
            open();
            press(window(), Qt::Key_1, Qt::ControlModifier);
            QVERIFY(m_studio->settle());
            choose(*m_studio, {u"storages"_s, u"spare"_s});
            runFromPalette(*m_studio, u"Attach to an instance"_s);
        };
        attach();
        const shell::EditSheet *live = sheetOf(*m_studio);
        QVERIFY(live);
        CSIS_SHOWS(*live, u"The next apply mounts the storage on the running instance."_s);
        m_studio.reset();
        m_project->edit("    session_mechanism: ssm\n", "", u"cfg/aws.yml"_s);
        attach();
        shell::EditSheet *withoutSsm = sheetOf(*m_studio);
        QVERIFY(withoutSsm);
        CSIS_SHOWS(*withoutSsm, u"it must be replaced to get the new mount"_s);
        QVERIFY(std::ranges::any_of(withoutSsm->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text().contains(u"<br/>session_mechanism: ssm → none"_s);
        }));
        keepPictures(withoutSsm, u"attach-without-ssm"_s);
    }

    void onlyTheAmiCanBeChosenBeforeTheApproval()
    {
        const QList<Remedy> remedies{Remedies::reboot(u"web"_s), Remedies::currentAmi(u"linux"_s)};
        runreview::Review review;
        review.status = runreview::Review::Status::AwaitingApproval;
        for (const Remedy &remedy : remedies) {
            events::Note note;
            note.advice = {remedy.title + u'.', {remedy}};
            review.notices.append(note);
        }
        run::ReviewCards cards;
        cards.setReview(review, false);
        QMap<QString, bool> isEnabled;
        for (const QPushButton *button : cards.findChildren<QPushButton *>())
            isEnabled.insert(button->text(), button->isEnabled());
        QVERIFY(!isEnabled.value(remedies.first().title, true));
        QVERIFY(isEnabled.value(remedies.last().title));
    }

    void aClassFitsTheScreenAndWorksByKeyboard()
    {
        deployClass(10);
        open();
        awaitEverything();
        CSIS_SHOWS(window(), u"The backup of room01-home, room02-home, room03-home and 7 more is overdue."_s);
        CSIS_SHOWS(window(), u"Running: 8 of 10"_s);
        CSIS_SHOWS(window(), u"There is no SSH key for s29, s30, who cannot log in without one. Show them"_s);
        shell::ResourceView *list = window().overview()->list();
        picture(u"class"_s);
        QCOMPARE(list->instancesInView().size(), 10);

        press(window(), Qt::Key_4, Qt::ControlModifier);
        QTRY_VERIFY(list->hasFocus());
        press(window(), Qt::Key_Home);
        for (int i = 0; i < 4; ++i)
            press(window(), Qt::Key_Down);
        QTRY_COMPARE(list->buttonsOf(u"instances/room05"_s)->buttons().first()->focusPolicy(), Qt::TabFocus);
        press(window(), Qt::Key_Tab);
        QCOMPARE(window().focusWidget()->accessibleName(), u"room05: Start"_s);
        picture(u"keyboard"_s);
        press(window(), Qt::Key_Space);
        QTRY_COMPARE_WITH_TIMEOUT(cell("room05", RowFact::Status), u"running"_s, 30'000);
        window().resize(1024, 700);
        picture(u"class-small"_s);
    }
};

CSIS_WIDGET_TEST_MAIN(TestOverview)
#include "tst_overview.moc"
