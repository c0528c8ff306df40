// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Schedules with periods and dates, from the YAML to what AWS would do. OpenTofu and AWS are simulated.
#include "core/aws/scheduleactions.h"
#include "core/model/timetable.h"
#include "tests/simulation/simulatedload.h"

#include <random>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class SchedulesTest : public QObject
{
    Q_OBJECT

    static constexpr auto plain = "{start: 8am, stop: 12pm, days: mon-fri, time_zone: US/Eastern}";
    static constexpr auto term = "{start: 8am, stop: 12pm, days: mon-fri, time_zone: US/Eastern, "
                                 "periods: [{start: 2pm, stop: 6pm, days: wed}], first_day: 2027-02-15, "
                                 "last_day: 2027-05-28, days_off: [2027-03-29 to 2027-04-09, 2027-05-06]}";

    static QByteArray projectWith(const QByteArray &schedule)
    {
        return labProject().replace("name: web,", "name: web, schedule: " + schedule + ',');
    }

    static QDateTime at(const char *time)
    {
        return QDateTime::fromString(QString::fromUtf8(time), Qt::ISODate);
    }

    /// By the end of their names.
    static QMap<QString, QString> schedulesInAws()
    {
        QMap<QString, QString> all;
        for (const QJsonObject &one : SimulatedAccount().all(u"aws_scheduler_schedule"_s)) {
            const QString key = one[u"name"].toString().section(u'-', 3);
            const bool isRightCall = one[u"target"][0][u"arn"].toString().endsWith(
                u":ec2:%1Instances"_s.arg(key.section(u'-', 0, 0)));
            all.insert(key, isRightCall ? one[u"schedule_expression"].toString() : u"wrong call"_s);
        }
        return all;
    }

    /// Reads an expression as the user guide of EventBridge Scheduler describes it.
    static bool firesOn(const QStringList &fields, QDate day)
    {
        const auto allows = [](const QString &field, int value) {
            return field == u'*' || field == u'?' ||
                   std::ranges::any_of(field.split(u','), [value](const QString &range) {
                       return range.section(u'-', 0, 0).toInt() <= value &&
                              value <= range.section(u'-', -1).toInt();
                   });
        };
        const QString name = QLocale::c().dayName(day.dayOfWeek(), QLocale::ShortFormat).toUpper();
        return allows(fields[2], day.day()) && allows(fields[3], day.month()) &&
               allows(fields[5], day.year()) && (fields[4].size() == 1 || fields[4].contains(name));
    }

    static model::Schedule randomSchedule(std::mt19937 &random)
    {
        const auto date = [&](int from) { return QDate(2026, 9, 1).addDays(from + int(random() % 200)); };
        const auto days = [&] {
            QStringList some = model::weekdays();
            some.removeIf([&, mask = random() % 3 == 0 ? 0 : random()](const QString &day) {
                return ((mask >> model::weekdays().indexOf(day)) & 1) == 0;
            });
            return some;
        };
        model::Schedule schedule{u"8:00"_s, u"12:00"_s, days(), u"UTC"_s};
        schedule.periods = {{u"08:00"_s, u"10:00"_s, days()}, {u"22:30"_s, u"01:00"_s, days()}};
        schedule.periods.resize(random() % 3);
        schedule.firstDay = random() % 2 == 0 ? QString() : date(0).toString(Qt::ISODate);
        schedule.lastDay = random() % 2 == 0 ? QString() : date(300).toString(Qt::ISODate);
        for (auto count = random() % 4; count > 0; --count) {
            const QDate first = date(100);
            schedule.daysOff.append(model::DayRange{first, first.addDays(int(random() % 45))}.text());
        }
        return schedule;
    }

private Q_SLOTS:
    void theTimetableFollowsTheTermAndTheClocks()
    {
        const model::Schedule schedule{u"08:00"_s,
                                       u"12:00"_s,
                                       model::weekdays().first(5),
                                       u"US/Eastern"_s,
                                       {{u"22:00"_s, u"01:00"_s, {u"fri"_s}}},
                                       u"2027-02-15"_s,
                                       u"2027-05-28"_s,
                                       {u"2027-03-01..2027-03-14"_s}};
        QCOMPARE(model::nextStart(schedule, at("2026-06-01T00:00Z")), at("2027-02-15T13:00Z"));
        QVERIFY(!model::lastStart(schedule, at("2027-02-15T12:59Z")).isValid());
        QCOMPARE(model::nextStart(schedule, at("2027-02-27T04:00Z")), at("2027-03-15T12:00Z"));
        QCOMPARE(model::lastStart(schedule, at("2027-03-15T11:00Z")), at("2027-02-27T03:00Z"));
        QVERIFY(!model::isScheduledOn(schedule, at("2027-03-02T15:00Z")));
        QCOMPARE(model::nextStop(schedule, at("2027-03-02T15:00Z")), at("2027-03-02T17:00Z"));
        QVERIFY(
            model::isScheduledOn(schedule, at("2027-05-29T04:59Z"))); // the last night ends after the term
        QVERIFY(!model::isScheduledOn(schedule, at("2027-05-29T05:00Z")));
        QVERIFY(!model::nextStart(schedule, at("2027-05-29T05:00Z")).isValid());
        QCOMPARE(model::nextStop(schedule, at("2028-01-01T12:00Z")), at("2028-01-03T17:00Z"));
        QCOMPARE(model::weeklyHours(schedule), 23);
        QCOMPARE(model::scheduledHours(schedule, at("2027-01-01T00:00Z"), at("2028-01-01T00:00Z")), 13 * 23);
        QCOMPARE(model::scheduledHours(schedule, at("2027-02-15T14:00Z"), at("2027-02-16T13:30Z")), 3.5);

        const model::Schedule skipped{u"02:30"_s, u"04:00"_s, {u"sun"_s}, u"Europe/Berlin"_s};
        QCOMPARE(model::nextStart(skipped, at("2027-03-22T00:00Z")), at("2027-04-04T00:30Z"));
    }

    void awsActsExactlyWhenTheTimetableSays()
    {
        std::mt19937 random(1); // NOLINT(cert-msc32-c, cert-msc51-cpp): a failure must be repeatable
        const QDateTime from = at("2025-12-01T00:00Z");
        const QDateTime until = at("2029-02-01T00:00Z");
        for (int round = 0; round < 25; ++round) {
            const model::Schedule schedule = randomSchedule(random);
            const QMap<QString, QString> actions = aws::scheduleActions(schedule);
            for (const auto &[action, next] :
                 {std::pair("start"_L1, &model::nextStart), std::pair("stop"_L1, &model::nextStop)}) {
                QList<QDateTime> fired;
                for (const auto &[key, cron] : actions.asKeyValueRange()) {
                    const QStringList fields = cron.sliced(5).chopped(1).split(u' ');
                    QVERIFY2((fields[2] == u'?') != (fields[4] == u'?') && cron.size() <= 256,
                             qPrintable(cron));
                    for (QDate day = from.date(); key.startsWith(action) && day < until.date();
                         day = day.addDays(1)) {
                        if (firesOn(fields, day))
                            fired.append({day, QTime(fields[1].toInt(), fields[0].toInt()), QTimeZone::UTC});
                    }
                }
                std::ranges::sort(fired);
                QList<QDateTime> expected;
                for (QDateTime time = next(schedule, from); time.isValid() && time < until;
                     time = next(schedule, time))
                    expected.append(time);
                QVERIFY2(!fired.isEmpty() && fired == expected, qPrintable(actions.values().join(u'\n')));
            }
            QCOMPARE(model::weeklyHours(aws::weeklyScheduleOf(actions).value_or(model::Schedule())),
                     model::weeklyHours(schedule));
        }
    }

    void eachMistakeIsOneProblem_data()
    {
        QTest::addColumn<QByteArray>("keys");
        QTest::addColumn<QString>("problem");
        const auto row = [](const QByteArray &keys, const char *problem) {
            const QByteArray zone = keys.contains("time_zone") ? "" : ", time_zone: UTC";
            QTest::newRow(keys.left(100)) << QByteArray(keys + zone) << QString::fromUtf8(problem);
        };
        const QByteArray day = "start: 8am, stop: 6pm, ";
        row("days: mon, periods: [{start: 8am, stop: 9am}, {start: 8am, stop: 6pm, days: tue}]", "");
        row(day + "days: mon, periods: [{stop: 6pm, days: daily}]", "");
        row(day + "periods: [{start: 5pm, stop: 7pm, days: tue}]",
            "error.*'08:00–18:00' and 'Tue, 17:00–19:00' overlap");
        row(day + "periods: [{start: 6pm, stop: 7pm}]", "error.*overlap or touch");
        row(day + "periods: [{stop: 12pm}]", "error.*overlap");
        row(day + "days: mon, periods: [{start: 10pm, stop: 9am, days: sun}]", "error.*overlap");
        row(day + "periods: [{days: sun}]", "error.*a period needs");
        row(day + "periods: [{stop: 8pm, days: [sun, moon]}]", "error.*'moon' is not a day");
        row("periods: [{start: '8:00', stop: '5:00'}]", "warning.*next morning");
        row("periods: []", "error.*a schedule needs");
        row(day + "periods: [" + QByteArray("{stop: 8pm}, ").repeated(8) + ']',
            "error.*9 periods, but the limit is 8");
        row(day + "first_day: 03/04/2027", "error.*two dates; write 2027-03-04 or 2027-04-03");
        row(day + "last_day: 28.05.2027", "error.*such as 2027-05-28");
        row(day + "last_day: 2027-02-30", "error.*is not a date");
        row(day + "days_off: 2027-05-06", "");
        row(day + "days_off: [2027-05-06..05-08]", "error.*'05-08' is not a date");
        row(day + "days_off: [2027-05-06..2027-05-01]", "error.*end before they begin");
        row(day + "first_day: 2027-02-01, days_off: [2026-05-06]", "warning.*outside");
        row(day + "first_day: 2027-05-01, last_day: 2027-02-01", "error.*`last_day` is before");
        row(day + "first_day: 2027-05-01, last_day: 2072-02-01", "error.*limit is 2 years");
        row(day + "days: mon, first_day: 2027-02-02, last_day: 2027-02-07", "error.*leave no day");
        row("stop: 6pm, last_day: 2027-02-07", "warning.*limit only the starts");
        for (const char *zone : {"US/Eastern", "Asia/Calcutta", "Asia/Kolkata", "Europe/Kyiv", "Etc/UTC"})
            row(day + "time_zone: " + zone, "");
        row(day + "time_zone: America/New York", "error.*such as America/New_York");
        row(day + "time_zone: Eurpoe/Berlin", "error.*not a known time zone");
        row(day + "time_zone: Europe/Atlantis", "warning.*not a known time zone");
    }

    void eachMistakeIsOneProblem()
    {
        QFETCH(const QByteArray, keys);
        QFETCH(const QString, problem);
        const SimulatedProject project(projectWith('{' + keys + '}'));
        QStringList found;
        for (const Diagnostic &one : project.validate().diagnostics) {
            if (one.severity != Severity::Info)
                found.append(severityName(one.severity) + u' ' + one.message);
        }
        QVERIFY2(found.size() == qsizetype(!problem.isEmpty()) &&
                     found.value(0).contains(QRegularExpression(problem)),
                 qPrintable(found.join(u'\n')));
    }

    void aTermComesAndGoesWithoutTouchingTheInstance()
    {
        const SimulatedProject project(projectWith(plain));
        const auto applyAs = [&](const char *said) {
            const SimulatedRun run = project.apply();
            CSIS_ENDS_WITH(run, 0);
            QCOMPARE(run.questions.size(), 1);
            VERIFY_HAS(summaryOf(run.questions.first()), said);
            QCOMPARE(namesLeftBy(run), QStringList());
            QCOMPARE(project.plan().review.status, runreview::Review::Status::NoChanges);
        };
        applyAs("Mon–Fri, 08:00–12:00 (US/Eastern)");
        const QString id = instanceId("web");
        const QMap<QString, QString> weekly{{u"start"_s, u"cron(0 8 ? * MON,TUE,WED,THU,FRI *)"_s},
                                            {u"stop"_s, u"cron(0 12 ? * MON,TUE,WED,THU,FRI *)"_s}};
        QCOMPARE(schedulesInAws(), weekly);

        project.edit(plain, term);
        project.edit("500 GiB", "600 GiB"); // so the instances are planned after the approval
        applyAs("schedule.last_day");
        const QMap<QString, QString> dated = schedulesInAws();
        QCOMPARE(dated.size(), 10);
        QCOMPARE(dated[u"start-1400-2027-04"_s], u"cron(0 14 14,21,28 4 ? 2027,2096)"_s);
        QCOMPARE(dated[u"stop"_s], weekly[u"stop"_s]);
        QCOMPARE(dated[u"stop-1800"_s], u"cron(0 18 ? * WED *)"_s);
        CSIS_ENDS_WITH(project.command("drift --strict"), 0);

        const QString part =
            SimulatedAccount().all(u"aws_scheduler_schedule"_s).last().value(u"id").toString();
        SimulatedAccount().put(u"aws_scheduler_schedule"_s, part, {});
        VERIFY_HAS(project.command("drift").out, "the schedule");
        CSIS_ENDS_WITH(project.apply(), 0);
        QCOMPARE(schedulesInAws(), dated);

        project.edit("2027-05-28", "2027-04-30");
        project.edit(", 2027-05-06", "");
        applyAs("2027-05-28 → 2027-04-30");
        QCOMPARE(schedulesInAws().size(), 8);
        project.edit(QByteArray(term).replace("2027-05-28", "2027-04-30").replace(", 2027-05-06", ""), plain);
        applyAs("schedule.periods");
        QCOMPARE(schedulesInAws(), weekly);
        QCOMPARE(instanceId("web"), id);
        QCOMPARE(SimulatedAccount().named(u"aws_instance"_s, u"web"_s).value(u"instance_state"),
                 u"running"_s);
    }

    void aTermIsDescribedAndRemovedAsAWhole()
    {
        const SimulatedProject project(projectWith(term));
        const char *words =
            "Mon–Fri, 08:00–12:00; Wed, 14:00–18:00 (US/Eastern), from 2027-02-15, until 2027-05-28, except";
        const SimulatedRun launch = project.apply();
        QCOMPARE(launch.questions.size(), 1);
        VERIFY_HAS(summaryOf(launch.review).simplified(), words);
        project.edit("schedule: "_ba + term + ',', "");
        const SimulatedRun removal = project.apply();
        CSIS_ENDS_WITH(removal, 0);
        VERIFY_HAS(summaryOf(removal.review).simplified(), words);
        QVERIFY(schedulesInAws().isEmpty());
    }

    void anOlderModuleTakesOnlyAPlainSchedule()
    {
        const SimulatedProject project(projectWith(plain));
        CSIS_ENDS_WITH(project.plan(), 0);
        project.edit("variable \"more_schedule_actions\"", "variable \"other\"",
                     u"tfmodules/aws_instance/variables.tf"_s);
        QVERIFY(!project.command("validate").all().contains("modules do not support"_L1));
        project.edit(plain, term);
        VERIFY_HAS(project.command("validate").all(), "upgrade-modules");
    }

    void stopAndRebootNameWhoIsLoggedIn()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        simulateReport(project.validate().meta, "gpu", {u"member"_s, u"owner"_s});
        for (const char *command : {"stop gpu web", "reboot gpu web"}) {
            const Printed asked = project.command(command);
            CSIS_ENDS_WITH(asked, 1);
            QVERIFY2(asked.all().contains(QRegularExpression(u"Logged in to gpu .*: member, owner."_s)),
                     qPrintable(asked.all()));
            VERIFY_HAS(asked.all(), "It is not known who is logged in to web");
        }
    }
};

CSIS_TEST_MAIN(SchedulesTest)
#include "tst_schedules.moc"
