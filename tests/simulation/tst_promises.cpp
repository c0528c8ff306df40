// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A review promises no access and no saving that the project does not bring. OpenTofu and AWS are simulated.
#include "tests/simulation/simulatedload.h"

using namespace csis;
using namespace csis::test;
using namespace Qt::StringLiterals;

class PromisesTest : public QObject
{
    Q_OBJECT

    static QJsonValue named(const QJsonValue &items, const char *name)
    {
        for (const QJsonValue item : items.toArray()) {
            if (item[u"name"] == QLatin1StringView(name))
                return item;
        }
        return QJsonValue::Undefined;
    }

    static QJsonDocument jsonOf(const SimulatedProject &project, const char *command)
    {
        return QJsonDocument::fromJson(project.command(command).out.toUtf8());
    }

private Q_SLOTS:
    void aUserWithoutAKeyGainsNoAccess()
    {
        const SimulatedProject project(labProject());
        project.edit("users:\n", "users:\n  - {name: first, public_keys: []}\n");
        const SimulatedRun launch = project.apply();
        CSIS_ENDS_WITH(launch, 0);
        VERIFY_HAS(summaryOf(launch.review), "first has no SSH key and cannot log in to web.");
        VERIFY_HAS(summaryOf(launch.review), "member and owner gain access to gpu and web.");

        project.edit("users:\n", "users:\n  - {name: later, public_keys: []}\n");
        const QString summary = summaryOf(project.plan().review);
        VERIFY_HAS(summary, "later has no SSH key and cannot log in to web.");
        QVERIFY2(!summary.contains(QRegularExpression(u"gains? access"_s)), qPrintable(summary));
    }

    void onlyANewPortIsWiderAccess()
    {
        const SimulatedProject project(labProject() + "internal_ports: [8000-8005, 8006-8010]\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        const char *written = "8000-8005, 8006-8010";
        for (const auto &[ports, isWider] :
             {std::pair("8001-8009", false), {"8001-8011", true}, {"8001/udp", true}}) {
            project.edit(std::exchange(written, ports), ports);
            const QString summary = project.plan().err;
            VERIFY_HAS(summary, "internal_ports");
            QVERIFY2(summary.simplified().contains("wider access"_L1) == isWider, qPrintable(summary));
        }
    }

    void anInstanceThatNothingStartsHasAnHourlyPrice()
    {
        const SimulatedProject project(labProject() + "config: {monthly_budget: 500}\n");
        project.edit("idle_stop: 1h", "schedule: {stop: 7pm, time_zone: Europe/Berlin}");
        const Printed cost = project.command("cost");
        VERIFY_HAS(cost.out, "$8.00/month + $1.011/hour");
        QVERIFY2(!cost.err.contains("exceeds the monthly budget"_L1), qPrintable(cost.err));
        const SimulatedRun run = project.apply();
        CSIS_ENDS_WITH(run, 0);
        QVERIFY(run.questions.size() == 1);
        VERIFY_HAS(summaryOf(run.review), "(+$8.00/month + usage)");
    }

    void aVolumeKeepsItsSpeedAndThePriceOfThat()
    {
        const SimulatedProject project(labProject());
        project.edit("500 GiB", "500 GiB, iops: 16000, throughput: 1000");
        CSIS_ENDS_WITH(project.apply(), 0);
        project.edit(", iops: 16000, throughput: 1000", "");
        QCOMPARE(named(jsonOf(project, "cost --json")[u"items"], "data")[u"monthly"].toDouble(), 140);
        project.edit("500 GiB", "600 GiB");
        VERIFY_HAS(summaryOf(project.plan().review), "+$8.00/month");
        project.edit("600 GiB", "600 GiB, iops: 3000, throughput: 125");
        QCOMPARE(named(jsonOf(project, "cost --json")[u"items"], "data")[u"monthly"].toDouble(), 48);
    }

    void whatWasChangedInAwsHasItsRealPrice()
    {
        const SimulatedProject project(labProject());
        CSIS_ENDS_WITH(project.apply(), 0);
        SimulatedAccount().set(u"aws_instance"_s, instanceId("web"), u"instance_type"_s, u"m5.4xlarge"_s);
        SimulatedAccount().set(u"aws_ebs_volume"_s, volumeOf("data").value(u"id").toString(), u"iops"_s,
                               4000);
        const QString root = u"vol-root-"_s + instanceId("web");
        SimulatedAccount().put(u"aws_ebs_volume"_s, root,
                               {{u"id"_s, root}, {u"size"_s, 900}, {u"type"_s, u"gp2"_s}});
        project.edit("g5.xlarge", "g5.2xlarge");
        const QString printed = project.command("cost").out;
        for (const char *line : {"m5.4xlarge: 730 hours × $0.768 = $560.64", "1,000 IOPS × $0.005 = $5.00",
                                 "900 GiB × $0.10 = $90.00", "g5.2xlarge"})
            VERIFY_HAS(printed, line);

        SimulatedAccount().refuse(u"DescribeInstances"_s, u"UnauthorizedOperation"_s);
        const Printed denied = project.command("cost");
        CSIS_ENDS_WITH(denied, 0);
        QVERIFY2(denied.out.contains(QRegularExpression(u"Total .* unknown"_s)), qPrintable(denied.all()));
        VERIFY_HAS(denied.err, "refused by the simulation");
    }

    void storedDataAndCpuCreditsAreMeasured()
    {
        const SimulatedProject project(labProject() + "account_id: '123456789012'\n");
        project.edit("storages:\n", "storages:\n  - {name: files, type: s3}\n");
        CSIS_ENDS_WITH(project.apply(), 0);
        const auto forgetMetrics = [] {
            QDir(QDir::homePath() + u"/csis-studio/metrics"_s).removeRecursively();
        };
        // CloudWatch has nothing yet of the storages, and then nobody may ask it about the instance.
        for (const QList<const char *> &names : {QList{"files", "shared"}, QList{"files", "shared", "web"}}) {
            const QJsonDocument cost = jsonOf(project, "cost --so-far --json");
            for (const char *name : names) {
                QVERIFY2(named(cost[u"items"], name)[u"has_unknown"].toBool(), name);
                QVERIFY2(named(cost[u"so_far"][u"items"], name)[u"cost"].isNull(), name);
            }
            forgetMetrics();
            SimulatedAccount().refuse(u"GetMetricStatistics"_s, u"AccessDenied"_s);
        }
        SimulatedAccount().refuse(u"GetMetricStatistics"_s, {});

        backdate(project.request.root);
        simulateLoad("web", [](int) { return 100; });
        const QJsonDocument before = jsonOf(project, "cost --so-far --json");
        QCOMPARE(named(before[u"so_far"][u"items"], "files")[u"cost"], 0); // S3 reports no empty bucket
        forgetMetrics();
        constexpr double gibibyte = 1 << 30;
        const auto idOf = [](const QString &type) {
            return SimulatedAccount().all(type).first()[u"id"].toString();
        };
        simulateDaily(idOf(u"aws_s3_bucket"_s), "BucketSizeBytesStandardStorage", "Average", 1000 * gibibyte);
        simulateDaily(idOf(u"aws_s3_bucket"_s), "BucketSizeBytesStandardIAStorage", "Average",
                      2000 * gibibyte);
        simulateDaily(idOf(u"aws_efs_file_system"_s), "StorageBytesStandard", "Average", 100 * gibibyte);
        simulateDaily(instanceId("web"), "CPUSurplusCreditsCharged", "Sum", 24 * 60);

        const QJsonDocument after = jsonOf(project, "cost --so-far --json");
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const double share =
            double(overview::startOfMonth(now).secsTo(now)) / 86400 / now.date().daysInMonth();
        const auto expect = [&](const char *name, double monthly, double soFar) {
            const auto added = [name](const QJsonValue &from, const QJsonValue &to, QStringView key) {
                return named(to, name)[key].toDouble() - named(from, name)[key].toDouble();
            };
            QCOMPARE_LT(std::abs(added(before[u"items"], after[u"items"], u"monthly") - monthly), 0.01);
            QCOMPARE_LT(
                std::abs(added(before[u"so_far"][u"items"], after[u"so_far"][u"items"], u"cost") - soFar),
                0.01);
        };
        expect("files", 23 + 25, (23 + 25) * share);
        expect("shared", 30, 30 * share);
        expect("web", 730 * 0.05, now.date().day() * 24 * 0.05);
        VERIFY_HAS(project.command("cost").out, "730 vCPU-hours × $0.05 = $36.50");
    }
};

CSIS_TEST_MAIN(PromisesTest)
#include "tst_promises.moc"
