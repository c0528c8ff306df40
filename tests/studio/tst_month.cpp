// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/languages.h"
#include "tests/cloud/standin.h"
#include "tests/shell/userinput.h"
#include "tests/studio/runningsandbox.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

/// A month of simulated metrics in the emulator, from the figures to the applied advice, with real OpenTofu.
/// The functions depend on their order.
class TestMonth : public QObject
{
    Q_OBJECT

    // On-demand prices in the bundled table.
    static constexpr double small = 0.0208;
    static constexpr double large = 0.0832;
    static constexpr double gpu = 1.006;
    static constexpr double gibibyte = 0.08;
    static constexpr double rootGibibyte = 0.10; // the sandbox's AMIs have gp2 volumes
    static constexpr int replacedHoursAgo = 50;

    QTemporaryDir m_home;
    std::unique_ptr<RunningSandbox> m_aws;
    std::unique_ptr<Studio> m_studio;
    const qint64 m_hour = QDateTime::currentSecsSinceEpoch() / 3600;
    bool m_failed = false;

    QString root() const { return m_home.filePath(u"lab"_s); }
    Printed cli(const char *words) const { return runProgram(QString::fromUtf8(words).split(u' '), root()); }
    QJsonDocument json(const char *words) const { return QJsonDocument::fromJson(cli(words).out.toUtf8()); }
    QString idOf(const char *name) const
    {
        return json(QByteArray("status --json "_ba + name).constData())[u"instances"][0][u"id"].toString();
    }
    QDateTime hoursAgo(int hours) const
    {
        return QDateTime::fromSecsSinceEpoch((m_hour - hours) * 3600, QTimeZone::UTC);
    }

    static QJsonValue itemOf(const QJsonDocument &cost, const QString &name)
    {
        for (const QJsonValue one : cost[u"so_far"][u"items"].toArray()) {
            if (one[u"name"] == name)
                return one;
        }
        return {};
    }

    /// `hours` is a Python expression that lists the hours before now; `cpu` is one of the hour `h`.
    void putMetrics(const QString &id, const char *hours, int minutes, const char *cpu) const
    {
        QCOMPARE(
            m_aws->query(
                u"boto3.client('cloudwatch', 'us-east-2').put_metric_data(Namespace='AWS/EC2', "
                u"MetricData=[{'MetricName': 'CPUUtilization', "
                "'Dimensions': [{'Name': 'InstanceId', 'Value': '%1'}], 'Timestamp': (%2 - h) * 3600 + 60, "
                "'StatisticValues': "
                "{'SampleCount': %3, 'Sum': %3 * (%4), 'Minimum': 0, 'Maximum': %4}} for h in %5])['ResponseMetadata']['HTTPStatusCode']"_s
                    .arg(id, QString::number(m_hour), QString::number(minutes), QLatin1StringView(cpu),
                         QLatin1StringView(hours))),
            u"200"_s);
    }

    void rewrite(const QString &file, const QString &pattern, const QString &text) const
    {
        const QString path = root() + u"/meta-state/"_s + file;
        QVERIFY(writeBytes(
            path, QString::fromUtf8(fileBytes(path)).replace(QRegularExpression(pattern), text).toUtf8()));
    }

    void openStudio()
    {
        m_studio = std::make_unique<Studio>();
        m_studio->controller().setCommandLine(environment("CSIS_PROGRAM"));
        openActive(*m_studio);
        m_studio->controller().open(root());
        m_studio->window().workspace()->setTarget(run::Target::Cloud);
    }

    void awaitText(const QString &text)
    {
        QTRY_VERIFY2_WITH_TIMEOUT(visibleText(m_studio->window()).contains(text),
                                  qPrintable(visibleText(m_studio->window())), 120'000);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (const QByteArray lacks = missing(); !lacks.isEmpty())
            QSKIP(lacks.constData());
        QTest::setThrowOnFail(true);
        studio::installLanguages(QLocale(QLocale::English));
        look::Look::instance().install(*qApp);
        QVERIFY(writeBytes(root() + u"/csis.yaml"_s, R"(defaults: 2
id: lab
region: us-east-2
users:
  - {name: owner, admin: true, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
storages:
  - {name: spare, size: 100}
instances:
  - {name: web, machine_type: t3.small, home: none, internet: false, root_volume_size: 20}
  - {name: gpu, machine_type: g5.xlarge, home: none, internet: false, root_volume_size: 30}
)"));
        m_aws = std::make_unique<RunningSandbox>(root());
        QVERIFY(m_aws->endpoint().startsWith("http://127.0.0.1:"_L1));
        for (const auto &[name, value] : m_aws->variables.asKeyValueRange())
            qputenv(qPrintable(name), value.toUtf8());
        qputenv("CSIS_TARGET", "cloud");
        qputenv("AWS_DISABLE_REQUEST_COMPRESSION",
                "true"); // the emulator cannot unpack boto3's large requests
        // The emulator has no Price List, which leaves the bundled prices.
        qputenv("XDG_CACHE_HOME", m_home.filePath(u"cache"_s).toUtf8());
        m_aws->query(
            u"[ec2.modify_vpc_attribute(VpcId=v['VpcId'], EnableDnsHostnames={'Value': True}) for v in ec2.describe_vpcs()['Vpcs']]"_s);
    }

    void init() { QVERIFY2(!m_failed, "an earlier step failed"); }
    void cleanup() { m_failed = QTest::currentTestFailed() || m_failed; }

    void cleanupTestCase()
    {
        m_studio.reset();
        m_aws.reset();
    }

    void aMonthPasses()
    {
        CSIS_ENDS_WITH(cli("apply --yes"), 0);
        putMetrics(idOf("web"), "range(51, 701)", 60, "90 if h % 100 == 0 else 2");
        putMetrics(idOf("gpu"), "range(10, 700, 24)", 30, "80");
        CSIS_ENDS_WITH(cli("stop --yes gpu"), 0);
        QVERIFY(edit(root() + u"/csis.yaml"_s, "t3.small", "t3.large"));
        CSIS_ENDS_WITH(cli("replace web"), 0);
        CSIS_ENDS_WITH(cli("apply --yes"), 0);
        putMetrics(idOf("web"), "range(1, 51)", 60, "3");

        const QString replaced = hoursAgo(replacedHoursAgo).toString(Qt::ISODate);
        rewrite(u"instance-state.yaml"_s, u"opened_at: .*"_s,
                u"opened_at: '%1'"_s.arg(hoursAgo(1000).toString(Qt::ISODate)));
        rewrite(u"instance-state.yaml"_s, u"closed_at: .*"_s, u"closed_at: '%1'"_s.arg(replaced));
        rewrite(u"instance-state.yaml"_s, u"(number: 2\\s+opened_at:) .*"_s, u"\\1 '%1'"_s.arg(replaced));
        rewrite(u"storage-state.yaml"_s, u"run: \\d+_\\d+_\\d+"_s,
                hoursAgo(1000).toString(u"'run: 'yyyy_MM_dd"));
    }

    void aDenialIsUnknown()
    {
        const StandIn denying([](const QByteArray &) {
            return Reply{403, "<ErrorResponse><Error><Code>AccessDenied</Code><Message>not "
                              "allowed</Message></Error></ErrorResponse>"};
        });
        qputenv("AWS_ENDPOINT_URL_CLOUDWATCH", denying.url().toUtf8());
        const auto restore = qScopeGuard([] { qunsetenv("AWS_ENDPOINT_URL_CLOUDWATCH"); });
        const QJsonDocument cost = json("cost --so-far --json");
        QCOMPARE(cost[u"exit"], 0);
        QVERIFY(cost[u"so_far"][u"denied"].toBool() && cost[u"so_far"][u"cost"].isNull());
        for (const QString &name : {u"web"_s, u"gpu"_s})
            QVERIFY(itemOf(cost, name)[u"hours"].isNull() && itemOf(cost, name)[u"cost"].isNull());
        QCOMPARE(cost[u"savings"].toArray(), QJsonArray());
        QVERIFY(cli("cost --so-far").out.contains("iam-policy --metrics"_L1));

        openStudio();
        awaitText(u"Running hours and the cost so far are unknown"_s);
        QCOMPARE(deployedCell(*m_studio, u"gpu"_s, RowFact::SoFar), u"not known"_s);
        QCOMPARE(deployedCell(*m_studio, u"gpu"_s, RowFact::Use), u"unknown"_s);
        keepPictures(&m_studio->window(), u"month-denied"_s);
        click(m_studio->window(), u"Show the permission to ask for"_s);
        awaitText(u"cloudwatch:GetMetricStatistics"_s);
        m_studio.reset();
    }

    void theHoursAndTheCostAddUp()
    {
        const QJsonDocument cost = json("cost --so-far --json");
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const QDateTime first(now.date().addDays(1 - now.date().day()), QTime(0, 0), QTimeZone::UTC);
        const double share = double(first.secsTo(now)) / 86400 / now.date().daysInMonth();
        double oldHours = 0;
        double newHours = 0;
        double gpuHours = 0;
        for (int ago = 1; ago <= 700 && hoursAgo(ago) >= first; ++ago) {
            (ago > replacedHoursAgo ? oldHours : newHours) += 1;
            gpuHours += ago % 24 == 10 ? 0.5 : 0;
        }
        // EC2 says since when the new instance has really run, which is minutes.
        newHours +=
            double(std::max(first, QDateTime::fromString(
                                       json("status web --json")[u"instances"][0][u"started"].toString(),
                                       Qt::ISODate))
                       .secsTo(now)) /
            3600;
        const auto expect = [&](const QJsonValue &found, double expected) {
            QVERIFY2(found.isDouble() && std::abs(found.toDouble() - expected) < 0.01,
                     qPrintable(u"%1 is not %2"_s.arg(found.toDouble()).arg(expected)));
        };
        const double web = (oldHours * small) + (newHours * large) + (20 * rootGibibyte * share);
        const double stopped = (gpuHours * gpu) + (30 * rootGibibyte * share);
        expect(itemOf(cost, u"web"_s)[u"hours"], oldHours + newHours);
        expect(itemOf(cost, u"web"_s)[u"cost"], web);
        expect(itemOf(cost, u"gpu"_s)[u"hours"], gpuHours);
        expect(itemOf(cost, u"gpu"_s)[u"cost"], stopped);
        expect(itemOf(cost, u"spare"_s)[u"cost"], 100 * gibibyte * share);
        expect(cost[u"so_far"][u"cost"], web + stopped + (100 * gibibyte * share));
        expect(cost[u"savings"][0][u"saving"], (643 * small) + (50 * large));
        expect(cost[u"savings"][1][u"saving"], 100 * gibibyte);
        expect(json("status --all --json")[u"totals"][u"hourly"],
               large + (((50 * rootGibibyte) + (100 * gibibyte)) / 730));
        QVERIFY(cli("cost --so-far").out.contains("Set `idle_stop: 1h` in its entry"_L1));
        QVERIFY(cli("status").out.contains("1 of 2 running"_L1));
    }

    void theAdviceIsReviewedAndApplied()
    {
        openStudio();
        shell::MainWindow &window = m_studio->window();
        awaitText(
            u"web ran 700 hours in 30 days, and its CPU was busy in 7 of them. Stopping it when idle would have saved up to $18."_s);
        click(window, u"More advice (1)"_s);
        awaitText(u"No instance has used spare for 30 days."_s);
        keepPictures(&window, u"month"_s);
        click(window, u"Add idle stop"_s);
        QTRY_VERIFY(!visibleText(window).contains("web ran"_L1));
        QVERIFY(json("status web --json")[u"instances"][0][u"idle_stop_minutes"].isUndefined());
        click(window, u"Archive…"_s);
        test::apply(sheetOf(*m_studio));
        activate(window);
        QVERIFY(m_studio->settle());
        click(*window.workspace()->messages(), u"Review"_s);
        awaitReview(*m_studio, runreview::Review::Status::AwaitingApproval);
        CSIS_SHOWS(window, u"idle_stop: none → 1h"_s);
        CSIS_SHOWS(window, u"A snapshot keeps the data, and the volume is deleted."_s);
        CSIS_SHOWS(window, u"costs up to $5.00 a month"_s);
        QTest::keyClicks(window.focusWidget(), u"spare"_s);
        click(window, u"Apply"_s);
        awaitReview(*m_studio, runreview::Review::Status::Applied);
        press(window, Qt::Key_4, Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(deployedCell(*m_studio, u"web"_s, RowFact::Routine),
                                  u"stops after 60 idle minutes"_s, 60'000);
        QTRY_COMPARE(deployedCell(*m_studio, u"spare"_s, RowFact::Status), u"archived"_s);
        QCOMPARE(json("cost --so-far --json")[u"savings"].toArray(), QJsonArray());
    }
};

CSIS_WIDGET_TEST_MAIN(TestMonth)
#include "tst_month.moc"
