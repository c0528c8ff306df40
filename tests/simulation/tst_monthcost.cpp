// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/ledger.h"
#include "core/overview/othercosts.h"
#include "tests/simulation/simulatedload.h"

#include <QTimeZone>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// The cost of a month by day and item, and its forecast. OpenTofu, AWS and the load are simulated.
class TestMonthCost : public QObject
{
    Q_OBJECT

    // On-demand prices in the bundled table.
    static constexpr double gp3 = 0.08;
    static constexpr double snapshot = 0.05;
    static constexpr double address = 0.005;

    /// Noon on Tuesday, 10 March 2026, which leaves 516 hours of the month.
    const QDateTime m_march{QDate(2026, 3, 10), QTime(12, 0), QTimeZone::UTC};

    static QByteArray projectYaml()
    {
        return labProject().first(labProject().indexOf("storages:\n")) + R"(account_id: '123456789012'
storages:
  - {name: data, size: 100}
  - {name: spare, size: 200}
  - {name: shared, type: efs}
instances:
  - {name: web, machine_type: m5.large, home: none, root_volume_size: 30, storages: [data, shared]}
)";
    }

    static QJsonValue named(const QJsonValue &items, const char *kind, const char *name)
    {
        for (const QJsonValue item : items.toArray()) {
            if (item[u"kind"] == QLatin1StringView(kind) && item[u"name"] == QLatin1StringView(name))
                return item;
        }
        return QJsonValue::Undefined;
    }

    static QJsonDocument jsonOf(const SimulatedProject &project, const QByteArray &options = "--so-far")
    {
        return QJsonDocument::fromJson(
            project.command(QByteArray("cost --json " + options).constData()).out.toUtf8());
    }

    static bool isAbout(const QJsonValue &found, double expected)
    {
        if (found.isDouble() && std::abs(found.toDouble() - expected) < 0.005)
            return true;
        qInfo() << found << "is not" << expected;
        return false;
    }

    static double shareOfMonth()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        return double(overview::startOfMonth(now).secsTo(now)) / 86400 / now.date().daysInMonth();
    }

    /// An instance that has cost $10 and costs $1 an hour.
    overview::Ledger ledgerWith(const std::function<void(overview::DeployedRow &)> &change,
                                double recentHours) const
    {
        overview::DeployedRow row;
        row.item = {u"instances"_s, u"=web"_s};
        row.type = u"instance"_s;
        row.state = u"stopped"_s;
        row.hourly = 1;
        change(row);
        overview::ItemUsage usage{.cost = 0, .recentHours = recentHours, .recentSpan = 168};
        usage.charge(cost::Meter::Instance, m_march.date().addDays(-1), 1, 10);
        auto configuration = std::make_shared<config::Configuration>();
        configuration->settings.config.monthlyBudget = 100;
        return overview::ledgerOf({.configuration = configuration,
                                   .usage = {.read = m_march, .items = {{row.item, usage}}},
                                   .now = m_march},
                                  {row});
    }

private Q_SLOTS:
    void initTestCase() { QTest::setThrowOnFail(true); }

    void theForecastFollowsSchedulesAndRecentUse()
    {
        const auto forecast = [this](const std::function<void(overview::DeployedRow &)> &change,
                                     double recent) {
            return qRound(ledgerWith(change, recent).outlook.forecast.value_or(-1)) - 10;
        };
        const auto running = [](overview::DeployedRow &row) { row.state = u"running"_s; };
        const auto scheduled = [](overview::DeployedRow &row) {
            row.schedule = {u"13:00"_s, u"17:00"_s, {}, u"UTC"_s};
        };
        QCOMPARE(forecast(running, 168), 516);
        QCOMPARE(forecast([](auto &) {}, 0), 0);
        QCOMPARE(forecast(running, 42), 129); // someone stops it by hand
        QCOMPARE(forecast(
                     [&](auto &row) {
                         running(row);
                         row.idleMinutes = 60;
                     },
                     84),
                 258);
        QCOMPARE(forecast(scheduled, 168), 22 * 4); // a new schedule counts at once
        QCOMPARE(forecast(
                     [&](auto &row) {
                         scheduled(row);
                         row.idleMinutes = 60;
                     },
                     14),
                 22 * 2);
        QCOMPARE(forecast(
                     [&](auto &row) {
                         scheduled(row);
                         row.schedule->lastDay = u"2026-03-12"_s;
                     },
                     28),
                 3 * 4);
        QCOMPARE(forecast([](auto &row) { row.state = u"missing"_s; }, 168), 0);

        const overview::Ledger ledger = ledgerWith(running, 168);
        QCOMPARE(ledger.outlook.usedUp, QDate(2026, 3, 14));
        QCOMPARE(ledger.outlook.largestPercent, 100);
        QVERIFY(!ledgerWith(scheduled, 28).outlook.usedUp.isValid());
        QVERIFY(ledger.toCsv().replace("\"", "").contains("2026-03-09,instance,'=web,"));
    }

    void anEndpointHasALine()
    {
        const overview::OtherResource endpoint{
            .id = u"vpce-1"_s,
            .kind = u"endpoint"_s,
            .since = m_march.addDays(-1),
            .lines = {{.meter = cost::Meter::Endpoint, .quantity = 730, .rate = 0.01},
                      {cost::Meter::EndpointData}}};
        const auto others = [&](const overview::BillingMonth &month) {
            return overview::otherCosts({}, {}, {}, month, {endpoint}, {}, {}, {});
        };
        QVERIFY(isAbout(
            others(overview::BillingMonth::until(m_march))[{u"endpoint"_s, u"vpce-1"_s}].cost.value_or(0),
            7.3 / 31));
        QVERIFY(others(overview::BillingMonth::earlier({2026, 2, 1})).isEmpty());
    }

    void everyBilledThingHasALine()
    {
        const SimulatedProject project(projectYaml());
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        simulateLoad("web", [](int) { return 50; });
        CSIS_ENDS_WITH(project.command("snapshot create data"), 0);
        CSIS_ENDS_WITH(project.command("snapshot create data"), 0);
        simulateBackups(QDateTime::currentDateTimeUtc().addDays(-35));
        QJsonObject tags = volumeOf("data").value(u"tags").toObject();
        tags.insert(u"Name", u"left"_s);
        SimulatedAccount().put(u"aws_eip"_s, u"eipalloc-left"_s,
                               {{u"id"_s, u"eipalloc-left"_s}, {u"tags"_s, tags}});
        // CloudWatch has nothing about the file system, but EFS reports its size.
        const qint64 bytes = 31LL << 30;
        SimulatedAccount().set(
            u"aws_efs_file_system"_s,
            SimulatedAccount().all(u"aws_efs_file_system"_s).first().value(u"id").toString(),
            u"reported_size"_s, QJsonObject{{u"Value"_s, bytes}, {u"ValueInStandard"_s, bytes}});

        const QJsonDocument cost = jsonOf(project);
        const QJsonValue lines = cost[u"month"][u"lines"];
        QCOMPARE(named(cost[u"so_far"][u"items"], "storages", "shared")[u"stored_bytes"].toInteger(), bytes);
        for (const auto &[kind, name, monthly] :
             {std::tuple("storages", "data", 100 * gp3), std::tuple("storages", "shared", 31 * 0.30),
              std::tuple("snapshot", "data", 100 * snapshot), std::tuple("address", "left", 730 * address)}) {
            QVERIFY2(isAbout(named(lines, kind, name)[u"cost"], monthly * shareOfMonth()), name);
            QVERIFY2(isAbout(named(lines, kind, name)[u"forecast"], monthly), name);
        }
        QCOMPARE(lines.toArray().size(), 6); // with web and spare, and nothing twice
        QCOMPARE(cost[u"month"][u"partial"], false);
        const auto sum = [](const QJsonValue &list, QStringView key) {
            return std::ranges::fold_left(list.toArray(), 0.0, [key](double total, const QJsonValue &one) {
                return total + one[key].toDouble();
            });
        };
        const QJsonValue days = cost[u"month"][u"days"];
        QVERIFY(isAbout(cost[u"month"][u"cost"], sum(lines, u"cost")));
        QVERIFY(isAbout(cost[u"month"][u"cost"], sum(days, u"cost")));
        QVERIFY(isAbout(cost[u"month"][u"forecast"], sum(days, u"cost") + sum(days, u"expected")));
        const QString text = project.command("cost --so-far").out;
        VERIFY_HAS(text, "EFS file system, 31.0 GiB");
        VERIFY_HAS(text, "2 snapshots");

        double inCsv = 0;
        for (const QString &row : project.command("cost --csv").out.split(u'\n'))
            inCsv += row.section(u"\""_s, -2, -2).toDouble();
        QVERIFY(isAbout(cost[u"month"][u"cost"], inCsv));

        // The project is 40 days old, so it had the last day of the previous month.
        const QDate last = overview::startOfMonth(QDateTime::currentDateTimeUtc()).date().addDays(-1);
        const QByteArray option = "--month " + last.toString(u"yyyy-MM").toLatin1();
        const QJsonDocument earlier = jsonOf(project, option);
        QVERIFY(isAbout(named(earlier[u"so_far"][u"items"], "storages",
                              "spare")[u"charges"][u"volume"][last.toString(Qt::ISODate)],
                        200 * gp3 / last.day()));
        QVERIFY(earlier[u"month"][u"forecast"].isNull());
        QVERIFY(named(earlier[u"month"][u"lines"], "storages", "shared")[u"cost"].isNull());
        VERIFY_HAS(project.command(QByteArray("cost " + option).constData()).out,
                   "estimated at today's prices");
        const int requests = project.aws().count("GetMetricStatistics");
        const QJsonDocument tooEarly =
            jsonOf(project, "--month " + last.addMonths(-3).toString(u"yyyy-MM").toLatin1());
        QCOMPARE(tooEarly[u"so_far"][u"items"], QJsonArray());
        QVERIFY(
            named(tooEarly[u"month"][u"lines"], "address", "left")[u"cost"].isNull()); // its age is unknown
        QCOMPARE(project.aws().count("GetMetricStatistics"), requests);
        for (const char *wrong :
             {"cost --month 2001-01", "cost --month 2999-01", "cost --month may", "cost --csv --json"})
            QVERIFY2(project.command(wrong).exit != 0, wrong);

        SimulatedAccount().refuse(u"DescribeSnapshots"_s, u"UnauthorizedOperation"_s);
        QCOMPARE(jsonOf(project)[u"month"][u"partial"], true);
    }

    void growingAVolumeLeavesItsPastAlone()
    {
        const SimulatedProject project(projectYaml());
        CSIS_ENDS_WITH(project.apply(), 0);
        backdate(project.request.root);
        simulateLoad("web", [](int) { return 50; });
        const QJsonValue before = jsonOf(project)[u"month"][u"lines"];
        project.edit("size: 100", "size: 1000");
        project.edit("root_volume_size: 30", "root_volume_size: 300");
        CSIS_ENDS_WITH(project.apply(), 0);
        const QJsonValue after = jsonOf(project)[u"month"][u"lines"];
        for (const auto &[kind, name, added] :
             {std::tuple("storages", "data", 900), std::tuple("instances", "web", 270)}) {
            QVERIFY2(
                isAbout(named(after, kind, name)[u"cost"], named(before, kind, name)[u"cost"].toDouble()),
                name);
            QVERIFY2(isAbout(named(after, kind, name)[u"forecast"],
                             named(before, kind, name)[u"forecast"].toDouble() +
                                 (added * gp3 * (1 - shareOfMonth()))),
                     name);
        }
    }

    void aReviewPricesTheRealRootVolumeAndTheSnapshot()
    {
        const SimulatedProject project(projectYaml());
        CSIS_ENDS_WITH(project.apply(), 0);
        const QString root = u"vol-root-"_s + instanceId("web");
        SimulatedAccount().put(u"aws_ebs_volume"_s, root,
                               {{u"id"_s, root}, {u"size"_s, 30}, {u"type"_s, u"gp2"_s}});
        project.edit("root_volume_size: 30", "root_volume_size: 40");
        project.edit("size: 200", "size: 200, state: archived");
        const SimulatedRun plan = project.plan();
        const QList<events::PendingItem> items = plan.sent<events::Forecast>().value(0).items;
        const auto web = std::ranges::find(items, u"web"_s, &events::PendingItem::name);
        QVERIFY(web != items.end() && isAbout(web->monthly, 10 * 0.10));
        QVERIFY(plan.review.archives(u"spare"_s));
        const QString summary = summaryOf(plan.review);
        VERIFY_HAS(summary, "The snapshot keeps its data, and costs up to $10.00 a month.");
        VERIFY_HAS(summary, "-$16.00/month + usage");
    }
};

CSIS_TEST_MAIN(TestMonthCost)
#include "tst_monthcost.moc"
