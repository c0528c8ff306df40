// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/lastday.h"
#include "core/overview/peopleedits.h"
#include "core/pending/accesstext.h"
#include "core/rules/trialedit.h"
#include "tests/shell/loopwatch.h"
#include "tests/shell/userinput.h"
#include "tests/simulation/simulatedload.h"
#include "tests/support/program.h"
#include "widgets/overview/peopledetails.h"
#include "widgets/overview/peopletab.h"
#include "widgets/overview/peopleview.h"

#include <QPlainTextEdit>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::test;

/// The People tab, `access` and `until`, for a class that is deployed to a simulated AWS.
class TestPeople : public QObject
{
    Q_OBJECT

    using Column = overview::PeopleText::Column;

    std::optional<SimulatedProject> m_project;
    std::optional<Studio> m_studio;

    shell::MainWindow &window() { return m_studio->window(); }
    shell::PeopleTab &tab() { return *window().overview()->people(); }
    QByteArray text() { return m_studio->session().bytes(u"csis.yaml"_s); }

    static QByteArray keyOf(int number)
    {
        return "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + QByteArray(41, 'A') + QByteArray::number(number);
    }

    static QByteArray classroom()
    {
        QByteArray yaml = "defaults: 2\nid: class\nregion: us-east-2\naccount_id: '123456789012'\nusers:\n";
        yaml +=
            "  - {name: ann, first_name: Ann, last_name: Lee, public_keys: [" + keyOf(10) + "]} # tutor\n";
        yaml += "  - {name: ben, until: 2099-06-30, public_keys: [" + keyOf(11) + "]}\n";
        yaml += "  - {name: cem, until: 2020-06-30, public_keys: [" + keyOf(12) + "]}\n";
        yaml += "  - name: dora # joins later\n";
        yaml += "  - {name: teacher, admin: true, public_keys: [" + keyOf(13) + "]}\n";
        return yaml + "instances:\n  - {name: gpu, users: [ann]}\n  - {name: room}\n";
    }

    static void simulatePeople(const char *instance, const QStringList &logins, const QStringList &rows)
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const QJsonObject people{{u"time"_s, now.toString(Qt::ISODate)},
                                 {u"since"_s, u"2026-10-01T12:00:00Z"_s},
                                 {u"rows"_s, QJsonArray::fromStringList(rows)}};
        const QJsonObject report{{u"time"_s, now.toString(Qt::ISODate)},
                                 {u"logins"_s, QJsonArray::fromStringList(logins)},
                                 {u"people"_s, people}};
        SimulatedAccount().put(
            u"report"_s, instanceId(instance),
            {{u"Status"_s, u"Success"_s},
             {u"ResponseCode"_s, 0},
             {u"StandardOutputContent"_s,
              QString::fromUtf8("csis-report: " + QJsonDocument(report).toJson(QJsonDocument::Compact))}});
    }

    void deploy()
    {
        m_project.emplace(classroom());
        CSIS_ENDS_WITH(m_project->apply(), 0);
    }

    static void simulateUse()
    {
        simulatePeople("room", {u"ben"_s},
                       {u"ann 4400 2048 200"_s, u"ben 0 310 20"_s, u"cem 90000 12 9000"_s, u"dora - - -"_s,
                        u"teacher 300 41 20"_s});
        simulatePeople("gpu", {}, {u"ann 180 10240 60"_s, u"teacher - - -"_s});
    }

    void open(QSize size = {1024, 700})
    {
        m_studio.emplace().controller().setCommandLine(environment("CSIS_PROGRAM"));
        m_studio->controller().setSurveying(false);
        openActive(*m_studio);
        m_studio->controller().open(m_project->request.root);
        window().workspace()->setTarget(run::Target::Cloud);
        QTRY_VERIFY(window().workspace()->configuration() && m_studio->settle());
        window().resize(size);
        window().workspace()->action(u"view.people"_s)->trigger();
        QTRY_VERIFY(tab().isVisible() && !names().isEmpty());
    }

    QStringList names()
    {
        QStringList all;
        for (int row = 0; row < tab().view()->model()->rowCount(); ++row)
            all.append(tab().view()->model()->index(row, 0).data().toString());
        return all;
    }

    QString cell(const char *name, Column column)
    {
        return tab()
            .view()
            ->model()
            ->index(int(names().indexOf(QLatin1StringView(name))), int(column))
            .data()
            .toString();
    }

    QStringList selected()
    {
        QStringList all;
        for (const overview::PersonRow &person : tab().view()->selectedPeople())
            all.append(person.name);
        return all;
    }

    void clickRow(const char *name, Qt::KeyboardModifiers modifiers = {})
    {
        const QModelIndex index =
            tab().view()->model()->index(int(names().indexOf(QLatin1StringView(name))), 0);
        QTest::mouseClick(tab().view()->viewport(), Qt::LeftButton, modifiers,
                          tab().view()->visualRect(index).center());
    }

    shell::EditSheet *openSheet(const QString &buttonText)
    {
        click(tab(), buttonText);
        shell::EditSheet *sheet = sheetOf(*m_studio);
        [&] { QVERIFY(sheet); }();
        return sheet;
    }

    void confirm(shell::EditSheet *sheet)
    {
        test::apply(sheet);
        activate(window());
        QVERIFY(m_studio->settle());
    }

    void picture(const QString &name)
    {
        QTest::qWait(50);
        keepPictures(&window(), u"people-"_s + name);
        QCOMPARE(clippedTexts(tab()).join(u'\n'), QString());
    }

    QString pendingAccess() const
    {
        QList<events::PendingItem> items;
        for (const rules::Verdict verdict = m_project->validate(); const auto &item : verdict.pending.items)
            items.append(item);
        return pending::AccessText::sentences(items).join(u'\n');
    }

    overview::PersonRow personNow(const char *name) const
    {
        overview::Facts facts{.now = QDateTime::currentDateTimeUtc()};
        facts.setProject(m_project->validate());
        const QList<overview::PersonRow> people = overview::peopleRows(facts, overview::deployedRows(facts));
        return people.value(std::ranges::find(people, QLatin1StringView(name), &overview::PersonRow::name) -
                            people.begin());
    }

private Q_SLOTS:
    void initTestCase()
    {
        QTest::setThrowOnFail(true);
        QLocale::setDefault(QLocale::English);
        look::Look::instance().install(*qApp);
    }

    void cleanup()
    {
        m_studio.reset();
        QThreadPool::globalInstance()->waitForDone(); // they read the environment
        m_project.reset();
    }

    void aValueThatIsNoDayIsAnError()
    {
        const QList<std::pair<QByteArray, QString>> cases{
            {"01/02/2027", u"2027-01-02 or 2027-02-01"_s},
            {"30.06.2028", u"as in 2028-06-30"_s},
            {"2027-02-30", u"has no day 2027-02-30"_s},
            {"0027-06-30", u"before the year 2000"_s},
            {"2027-06-30T12:00:00", u"the month and the day"_s},
            {"20270630", u"the month and the day"_s},
            {"true", u"the month and the day"_s},
            {"[2027-06-30, 2028-01-01]", u"until"_s},
            {"never, unitl: 2027-06-30", u"rename the key to `until`"_s},
            {"never", {}},
            {"null", {}},
            {"'2027-06-30'", {}}};
        m_project.emplace(classroom());
        for (const auto &[value, message] : cases) {
            QVERIFY(writeBytes(m_project->path(), classroom().replace("2099-06-30", value)));
            QString errors;
            for (const rules::Verdict verdict = m_project->validate();
                 const Diagnostic &one : verdict.diagnostics)
                errors += one.severity == Severity::Error ? one.message : QString();
            QVERIFY2(errors.isEmpty() == message.isEmpty() && errors.contains(message),
                     value + ": " + errors.toUtf8());
        }
    }

    void aLastDayCountsOnlyOnceTheInstanceHasConfirmedIt()
    {
        deploy();
        QCOMPARE(pendingAccess(), QString());
        QVERIFY(personNow("cem").hasEnded);
        QVERIFY(!personNow("ben").hasEnded && personNow("ben").unenforced.isEmpty());
        const QString id = instanceId("room");

        m_project->edit("name: ann,", "name: ann, until: 2020-01-31,");
        m_project->edit("until: 2020-06-30, ", "");
        VERIFY_HAS(pendingAccess(), "The last day of ann on gpu and room is 2020-01-31 (UTC).");
        VERIFY_HAS(pendingAccess(), "cem can log in to room also after 2020-06-30");
        QCOMPARE(personNow("ann").unenforced, (QStringList{u"gpu"_s, u"room"_s}));
        VERIFY_HAS(m_project->command("access user ann").out, "no login after 2020-01-31 (UTC)");

        CSIS_ENDS_WITH(m_project->command("stop gpu --yes"), 0);
        m_project->apply();
        QCOMPARE(personNow("ann").unenforced, QStringList{u"gpu"_s});
        QVERIFY(!personNow("ann").hasEnded);
        CSIS_ENDS_WITH(m_project->command("start gpu"), 0);
        CSIS_ENDS_WITH(m_project->apply(), 0);
        QVERIFY(personNow("ann").hasEnded);
        QCOMPARE(pendingAccess(), QString());
        QCOMPARE(instanceId("room"), id);
    }

    void theTabAndTheCliShowTheSameFacts()
    {
        deploy();
        simulateUse();
        open();
        QTRY_COMPARE_WITH_TIMEOUT(cell("ann", Column::Home), u"12.0 GiB"_s, 30'000);
        QCOMPARE(cell("ann", Column::LastLogin), u"3 hours ago"_s);
        QCOMPARE(cell("ben", Column::LastLogin), u"logged in"_s);
        QCOMPARE(cell("ben", Column::LastDay), u"30 Jun 2099"_s);
        QCOMPARE(cell("cem", Column::LastDay), u"30 Jun 2020, ended"_s);
        QCOMPARE(cell("dora", Column::Keys), u"no key"_s);
        QCOMPARE(cell("dora", Column::Home), u"unknown"_s);
        QCOMPARE(cell("dora", Column::LastLogin), u"none since 1 Oct 2026"_s);
        QCOMPARE(cell("teacher", Column::Home), u"≥ 41 MiB"_s);
        QCOMPARE(cell("teacher", Column::Sudo), u"yes"_s);
        clickRow("ann");
        VERIFY_HAS(tab().findChild<shell::PeopleDetails *>()->toPlainText(), "10.0 GiB (6");
        picture(u"small"_s);

        const Printed table = m_project->command("access --people");
        CSIS_ENDS_WITH(table, 0);
        VERIFY_HAS(table.out.simplified(), "ann gpu, room no 1 3 hours ago 12");
        const QJsonValue dora = QJsonDocument::fromJson(
            m_project->command("access --people --json").out.toUtf8())["people"_L1][3];
        QVERIFY(dora["user"_L1] == "dora"_L1 && dora["home_bytes"_L1].isNull());

        clickRow("cem", Qt::ControlModifier);
        tab().view()->sortByColumn(int(Column::Home), Qt::DescendingOrder);
        QCOMPARE(names().join(u' '), u"ann ben teacher cem dora"_s);
        QCOMPARE(selected().join(u' '), u"ann cem"_s);
        auto *filter = tab().findChild<QLineEdit *>();
        QTest::keyClicks(filter, u"GPU"_s);
        QCOMPARE(names().join(u' '), u"ann teacher"_s);
        QCOMPARE(selected().join(u' '), u"ann"_s);
        QTest::keyClicks(filter, u" x"_s);
        CSIS_SHOWS(tab(), u"Nobody matches"_s);
        tab().showOnly({u"dora"_s}, u"Without a key"_s);
        QCOMPARE(names().join(u' '), u"dora"_s);
        picture(u"only"_s);
        click(tab(), u"Without a key"_s);
        QCOMPARE(names().size(), 5);

        // A stopped instance cannot be asked, so the next session shows its last answer.
        m_studio.reset();
        QThreadPool::globalInstance()->waitForDone();
        CSIS_ENDS_WITH(m_project->command("stop room gpu --yes"), 0);
        VERIFY_HAS(m_project->command("access --people").out, "Logins and homes on gpu, room are unknown.");
        open({1700, 950});
        QTRY_COMPARE_WITH_TIMEOUT(cell("ann", Column::Home), u"12.0 GiB"_s, 30'000);
        QVERIFY(cell("ben", Column::LastLogin) != "logged in"_L1);
        clickRow("ben");
        picture(u"large"_s);
    }

    void eachEditIsOneUndoStep()
    {
        deploy();
        open();
        clickRow("ann");
        press(window(), Qt::Key_A, Qt::ControlModifier);
        shell::EditSheet *sheet = openSheet(u"Set last day…"_s);
        retype(sheet->findChild<QLineEdit *>(), u"01/02/2098"_s);
        VERIFY_HAS(sheet->notesText(), "two different days");
        QVERIFY(!sheet->applyButton()->isEnabled());
        retype(sheet->findChild<QLineEdit *>(), u"2098-02-01"_s);
        VERIFY_HAS(sheet->notesText(), "This restores the ended login of cem.");
        keepPictures(sheet, u"people-last-day"_s);
        confirm(sheet);
        QCOMPARE(text().count("until: 2098-02-01"), 4); // not the teacher
        QVERIFY(text().contains("# tutor\n") && text().contains("dora # joins later\n"));
        QTRY_COMPARE(cell("ann", Column::LastDay), u"1 Feb 2098, not in effect"_s);
        QCOMPARE(selected(), names());
        clickRow("ann");
        picture(u"pending"_s);
        window().workspace()->action(u"edit.undo"_s)->trigger();
        QTRY_COMPARE(text(), classroom());
        QTRY_COMPARE(cell("ann", Column::LastDay), QString());

        clickRow("cem", Qt::ShiftModifier);
        confirm(openSheet(u"Clear last day…"_s));
        QVERIFY(!text().contains("until"));
        clickRow("dora");
        sheet = openSheet(u"Give sudo…"_s);
        VERIFY_HAS(sheet->notesText(), "dora gains access to gpu.");
        keepPictures(sheet, u"people-sudo"_s);
        confirm(sheet);
        QTRY_COMPARE(cell("dora", Column::Sudo), u"yes"_s);
        confirm(openSheet(u"Take sudo…"_s));
        QCOMPARE(text().count("admin"), 1);

        sheet = openSheet(u"Add a key…"_s);
        for (QPlainTextEdit *editor : sheet->findChildren<QPlainTextEdit *>()) {
            if (!editor->isReadOnly())
                editor->setPlainText(QString::fromUtf8(keyOf(14) + " dora@laptop"));
        }
        QTRY_VERIFY2(sheet->isSettled() && sheet->applyButton()->isEnabled(), qPrintable(sheet->notesText()));
        keepPictures(sheet, u"people-key"_s);
        confirm(sheet);
        QTRY_COMPARE(cell("dora", Column::Keys), u"1"_s);
        clickRow("dora");
        press(window(), Qt::Key_Delete);
        confirm(sheetOf(*m_studio));
        QVERIFY(!text().contains("dora"));
        QTRY_COMPARE(cell("dora", Column::Pending), u"Apply to revoke the access"_s);
        QVERIFY(!button(tab(), u"Remove…"_s) || !button(tab(), u"Remove…"_s)->isEnabled());
    }

    void sudoMovesBetweenTheListsOfSeparateFiles()
    {
        m_project.emplace(classroom().replace("users: [ann]", "users: [], admins: [ben]"));
        CSIS_ENDS_WITH(m_project->command("write-defaults"), 0);
        const rules::Verdict before = rules::validateEdited(m_project->validate().tree);
        const auto changes = [&](const QStringList &users, const auto &edit) {
            overview::PeopleEdits edits(before.loaded, before.tree.files, users);
            const rules::Verdict after = rules::validateEdited(before.tree, std::invoke(edit, edits).value());
            return overview::PeopleEdits::accessChanges(*before.loaded.configuration,
                                                        *after.loaded.configuration, {})
                .join(u' ');
        };
        QCOMPARE(changes({u"ann"_s}, &overview::PeopleEdits::giveSudo),
                 u"ann gains sudo on gpu and room. ann gains access to gpu."_s);
        QCOMPARE(changes({u"ben"_s, u"teacher"_s}, &overview::PeopleEdits::takeSudo),
                 u"ben loses sudo on gpu. teacher loses sudo on room. teacher loses access to gpu, and their "
                 "sessions end. Their files are kept."_s);
    }

    void threeHundredPeopleDoNotStall()
    {
        m_project.emplace(classroom());
        open({1700, 950});
        QVERIFY(m_studio->settle());
        const QDateTime now = QDateTime::currentDateTimeUtc();
        overview::Summary summary;
        for (int i = 0; i < 300; ++i) {
            overview::PersonRow person{.name = u"student%1"_s.arg(100 + i),
                                       .isUser = true,
                                       .lastLogin = now.addSecs(-i * 7919LL % 99991)};
            for (int room = 0; room < 30; ++room) {
                person.instances.append(u"room%1"_s.arg(room));
                person.accounts.append({.instance = person.instances.last(),
                                        .isDeployed = true,
                                        .use = {{.lastLogin = now.addDays(-room)}},
                                        .reported = now});
            }
            summary.people.append(person);
        }
        const auto show = [&] {
            window().workspace()->live()->setSummary(std::make_shared<overview::Summary>(summary));
        };
        show();
        clickRow("student100");
        clickRow("student115", Qt::ShiftModifier);
        const QList<std::function<void()>> steps{
            show,
            [&] { tab().view()->sortByColumn(int(Column::LastLogin), Qt::DescendingOrder); },
            [&] { summary.people.removeLast(), show(); },
            [&] { QCOMPARE(selected().size(), 16); },
            [&] { tab().view()->selectAll(); },
            [&] { tab().findChild<QLineEdit *>()->setText(u"student1"_s); },
            [&] { tab().reveal(u"student200"_s); }};
        QList<double> times;
        for (const auto &step : steps) {
            const double start = threadMilliseconds();
            step();
            times.append(threadMilliseconds() - start);
            QTest::qWait(1);
        }
        qInfo() << "milliseconds of each step:" << times;
        picture(u"many"_s);
        // The target is 16 ms. This build is not optimized, so the limit only catches quadratic work.
        QCOMPARE_LT(std::ranges::max(times), 100);
    }
};

CSIS_WIDGET_TEST_MAIN(TestPeople)
#include "tst_people.moc"
