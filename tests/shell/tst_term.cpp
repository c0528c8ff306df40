// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"
#include "widgets/overview/costtab.h"
#include "widgets/overview/peopletab.h"
#include "widgets/overview/peopleview.h"
#include "widgets/overview/resourcedetails.h"

#include <QPlainTextEdit>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// A term in the Overview, in which the buttons must resolve their entries. The CLI is real. OpenTofu, AWS,
/// the load and the instances' reports are simulated.
class TestTerm : public QObject
{
    Q_OBJECT

    std::optional<SimulatedProject> m_project;
    std::optional<Studio> m_studio;
    const QList<const char *> m_rooms{"room1", "room2", "room3"};

    shell::MainWindow &window() { return m_studio->window(); }
    const overview::Summary &summary() { return *window().workspace()->live()->summary(); }

    static QByteArray keyOf(int number)
    {
        return "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + QByteArray(41, 'A') + QByteArray::number(number);
    }

    static QByteArray lastDay() { return QDate::currentDate().addDays(90).toString(Qt::ISODate).toUtf8(); }

    /// Students 10 to `last`. The first two have a key only if `isComplete`.
    static QString roster(int last, bool isComplete)
    {
        QByteArray list = "Email,SSH key\n";
        for (int i = 10; i <= last; ++i)
            list += "s" + QByteArray::number(i) + "@example.edu," +
                    (i > 11 || isComplete ? keyOf(i) : QByteArray()) + '\n';
        return QString::fromUtf8(list);
    }

    void picture(const QString &name, QWidget *widget = nullptr)
    {
        QTest::qWait(100);
        keepPictures(widget ? widget : &window(), u"term-"_s + name);
        QCOMPARE(clippedTexts(widget ? *widget : window()).join(u'\n'), QString());
    }

    shell::EditSheet *paste(const QString &list)
    {
        shell::EditSheet *sheet = sheetOf(*m_studio);
        for (QPlainTextEdit *editor : sheet->findChildren<QPlainTextEdit *>()) {
            if (editor->accessibleName() == "People"_L1)
                editor->setPlainText(list);
        }
        [&] { QTRY_VERIFY_WITH_TIMEOUT(sheet->isSettled(), 60'000); }();
        return sheet;
    }

    void confirm(shell::EditSheet *sheet)
    {
        test::apply(sheet);
        activate(window());
        QVERIFY(m_studio->settle());
    }

    void reviewAndApply()
    {
        window().actions()->action(u"run.apply"_s)->trigger();
        awaitReview(*m_studio, runreview::Review::Status::AwaitingApproval);
        click(window(), u"Apply"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!window().runsPage()->current()->state().isActive(), 120'000);
        activate(window());
    }

    void report(const QStringList &logins, int usedGiB = 9)
    {
        const meta::MetaState meta = m_project->validate().meta;
        for (const char *room : m_rooms)
            simulateReport(meta, room, logins, {{u"/"_s, {room == m_rooms.first() ? usedGiB : 9, 30}}});
    }

    /// Refreshes the first tab, and waits for exactly these entries.
    void expectEntries(const QString &ids)
    {
        window().actions()->action(u"view.state"_s)->trigger();
        window().overview()->showResources(false);
        click(window(), u"Refresh"_s);
        const auto found = [this] {
            QStringList all;
            for (const overview::Attention &one : summary().lines) {
                if (one.level != overview::Attention::Level::Advice)
                    all.append(one.id);
            }
            return summary().facts.isChecking || window().overview()->schedule()->isBusy() ? u"busy"_s
                                                                                           : all.join(u' ');
        };
        QTRY_VERIFY2_WITH_TIMEOUT(found() == ids, qPrintable(found() + u'\n' + visibleText(window())),
                                  60'000);
        if (ids.isEmpty())
            QTRY_COMPARE_WITH_TIMEOUT(summary().condition.headline(), u"Nothing needs you"_s, 30'000);
    }

    static void stop(const char *room)
    {
        SimulatedAccount().set(u"aws_instance"_s, instanceId(room), u"instance_state"_s, u"stopped"_s);
    }

    void importTheClass()
    {
        runFromPalette(*m_studio, u"Add several users"_s);
        shell::EditSheet *sheet = paste(roster(39, false) + u"s40@example.edu,ssh-ed25519 AAAAC3\n"_s);
        retype(qobject_cast<QLineEdit *>(inputOf(sheet, u"Last day"_s)), QString::fromUtf8(lastDay()));
        QTRY_VERIFY_WITH_TIMEOUT(sheet->applyButton()->text().startsWith("Add 30 users"_L1), 30'000);
        picture(u"1-import"_s, sheet);
        confirm(sheet);
        reviewAndApply();
        report({});
        expectEntries(u"user.keyless"_s);
        click(window(), u"Show them"_s);
        QTRY_COMPARE(window().overview()->people()->view()->model()->rowCount(), 2);
        picture(u"2-keyless"_s);
        clickTab(window(), u"Resources"_s);
        click(window(), u"Import a list with keys…"_s);
        confirm(paste(roster(39, true)));
        reviewAndApply();
    }

    void holdTheFirstClass()
    {
        report({u"s10"_s, u"s11"_s, u"s12"_s, u"s13"_s, u"s14"_s});
        std::ranges::for_each(m_rooms, stop);
        expectEntries(u"schedule.off"_s);
        CSIS_SHOWS(window(), u"These are stopped in their scheduled hours: room1, room2, room3. Start"_s);
        picture(u"3-off"_s);
        click(*window().overview()->findChild<QScrollArea *>(u"attention"_s), u"Start"_s);
        QTRY_COMPARE_WITH_TIMEOUT(summary().totals.running, 3, 60'000);
        expectEntries({});
        CSIS_SHOWS(window(), u"People: 5 logged in"_s);
        picture(u"4-class"_s);
        window().resize(1920, 1080);
        picture(u"4-class-large"_s);
        window().resize(1024, 700);
    }

    void growAFullDisk()
    {
        report({}, 29);
        expectEntries(u"disk.full"_s);
        picture(u"5-full"_s);
        click(window(), u"Grow to 40 GiB"_s);
        QTRY_VERIFY(QApplication::activeModalWidget());
        click(*QApplication::activeModalWidget(), u"Change only room1"_s);
        activate(window());
        CSIS_SHOWS(window(),
                   u"room1 now has “root_volume_size: 40”. Nothing changes in AWS until you apply."_s);
        QVERIFY(button(window(), u"Take back"_s));
        QVERIFY(m_studio->settle());
        reviewAndApply();
        report({}, 29);
        expectEntries(u"disk.grown"_s);
        QVERIFY(!visibleText(window()).contains("Grow to"_L1));
        report({});
        expectEntries({});
    }

    void spendTheBudget()
    {
        shell::LiveStatus *live = window().workspace()->live();
        const overview::UsageReport before = live->facts().usage;
        overview::UsageReport usage = before;
        usage.accountSpent = 612.4;
        live->setUsage(usage);
        CSIS_SHOWS(window(),
                   u"The budget of $500 is spent: AWS reports $612 this month for the whole account."_s);
        QCOMPARE(summary().condition.state, overview::Condition::State::Error);
        picture(u"6-budget"_s);
        click(window(), u"Show the cost"_s);
        QTRY_VERIFY(window().overview()->cost()->isVisible());
        CSIS_SHOWS(window(), u"Nothing is stopped for you."_s);
        picture(u"7-cost"_s);
        window().resize(1920, 1080);
        picture(u"7-cost-large"_s);
        window().resize(1024, 700);
        live->setUsage(before);
    }

    void loseAStudent()
    {
        shell::PeopleTab *people = window().overview()->people();
        clickTab(window(), u"People"_s);
        people->reveal(u"s39"_s);
        click(*people, u"Remove…"_s);
        picture(u"8-leaves"_s, sheetOf(*m_studio));
        confirm(sheetOf(*m_studio));
        CSIS_SHOWS(*people, u"s39 loses access to room1, room2 and room3"_s);
        picture(u"9-people"_s);
        reviewAndApply();
        report({});
        expectEntries({});
        QCOMPARE(summary().people.size(), 30); // with the teacher
    }

    // The clock cannot be set, so the last day is moved.
    void endTheTerm()
    {
        const QByteArray past = QDate::currentDate().addDays(-2).toString(Qt::ISODate).toUtf8();
        QVERIFY(writeBytes(m_project->path(), fileBytes(m_project->path()).replace(lastDay(), past)));
        Q_EMIT window().workspace()->rescanAsked();
        QTRY_VERIFY_WITH_TIMEOUT(m_studio->session().bytes(u"csis.yaml"_s).contains(past), 30'000);
        expectEntries(u"user.not-ended"_s);
        picture(u"10-not-ended"_s);
        reviewAndApply();
        std::ranges::for_each(m_rooms, stop);
        expectEntries({});
        QCOMPARE(std::ranges::count_if(summary().people, &overview::PersonRow::hasEnded), 29);
        picture(u"11-over"_s);
        clickTab(window(), u"People"_s);
        picture(u"12-ended"_s);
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

    void aTermFromTheImportToTheLastDay()
    {
        const QTime now = QDateTime::currentDateTimeUtc().time();
        const auto hoursFromNow = [now](int hours) {
            return now.addSecs(hours * 3600).toString(u"HH:00").toUtf8();
        };
        m_project.emplace(
            "defaults: 2\nid: class\nregion: us-east-2\naccount_id: '123456789012'\n"
            "config: {monthly_budget: 500}\nusers:\n  - {name: teacher, admin: true, public_keys: [" +
            keyOf(99) +
            "]}\nstorages:\n  - {name: course, type: efs}\ninstances:\n  - &room\n    name: room1\n"
            "    machine_type: m7i.2xlarge\n    root_volume_size: 30\n    home: none\n    storages: "
            "[course]\n"
            "    schedule: {start: '" +
            hoursFromNow(-2) + "', stop: '" + hoursFromNow(3) + "', time_zone: UTC, last_day: " + lastDay() +
            "}\n  - {<<: *room, name: room2}\n  - {<<: *room, name: room3}\n");
        CSIS_ENDS_WITH(m_project->apply(), 0);
        backdate(m_project->request.root);
        for (const char *room : m_rooms)
            simulateLoad(room,
                         [](int ago) { return ago % 24 < 3 || ago % 24 > 21 ? 20 + (ago * 37 % 60) : -1; });
        simulateDaily(SimulatedAccount().all(u"aws_efs_file_system"_s).first().value(u"id").toString(),
                      "StorageBytesStandard", "Average", 31.0 * (1 << 30));
        m_studio.emplace().controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(*m_studio);
        m_studio->controller().open(m_project->request.root);
        window().workspace()->setTarget(run::Target::Cloud);
        QTRY_VERIFY(window().workspace()->configuration() && m_studio->settle());
        window().resize(1024, 700);

        importTheClass();
        holdTheFirstClass();
        growAFullDisk();
        spendTheBudget();
        loseAStudent();
        endTheTerm();
    }
};

CSIS_WIDGET_TEST_MAIN(TestTerm)
#include "tst_term.moc"
