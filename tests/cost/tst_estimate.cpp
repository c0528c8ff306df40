// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/costtext.h"
#include "core/cost/instancetypes.h"
#include "core/model/instancekeys.h"
#include "tests/rules/treefixture.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using cost::CostText;

namespace {

test::TreeFixture projectWith(const QByteArray &instanceKeys, const QByteArray &storageKeys = {})
{
    test::TreeFixture fixture;
    fixture.lay(test::sourceDir() + u"/tests/rules/facts/base"_s);
    fixture.tree.files[u"instances/web.yaml"_s] =
        "instances: [{name: web, image: webimg, " + instanceKeys + "}]";
    fixture.tree.files[u"storages/data.yaml"_s] =
        "storages: [{name: data, groups: [devs], " + storageKeys + "}]";
    return fixture;
}

cost::Estimate estimateOf(test::TreeFixture fixture)
{
    const auto judged = fixture.judge();
    return cost::estimate(*judged.loaded.configuration, judged.meta, {});
}

QString amountOf(const cost::Estimate &estimate, const QString &kind, const QString &name)
{
    const cost::ItemCost *item = estimate.find({kind, name});
    return item ? CostText::amount(*item) : u"nothing"_s;
}

QByteArray plannedChange(const QByteArray &type, const QByteArray &before, const QByteArray &after,
                         const QByteArray &action = "update")
{
    return R"({"address": "a", "module_address": "module.instance_web", "type": ")" + type +
           R"(", "change": {"actions": [")" + action + R"("], "before": )" + before + R"(, "after": )" +
           after + "}}";
}

} // namespace

class TestEstimate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aTypesNameTellsItsArchitecture()
    {
        for (const cost::InstanceType &type : cost::instanceTypes())
            QVERIFY2(model::isArmType(type.name) == (type.architecture == "arm64"_L1) ||
                         type.architecture.isEmpty() || type.name.startsWith("mac"_L1),
                     qPrintable(type.name));
    }

    void instances_data()
    {
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("amount");
        // A t3.medium costs $0.0416 an hour, and a root volume of 8 GiB $0.64 a month.
        QTest::newRow("the runtime's type") << "" << "$31.01/month";
        QTest::newRow("own type") << "machine_type: m5.large, root_volume_size: 100" << "$78.08/month";
        QTest::newRow("unknown type") << "machine_type: z99.huge" << "$0.64/month + unknown";
        QTest::newRow("ephemeral") << "ephemeral: true" << "usage-based";
        QTest::newRow("half of each day")
            << "schedule: {start: '08:00', stop: '20:00', time_zone: UTC}" << "$15.82/month";
        QTest::newRow("two nights")
            << "schedule: {start: '20:00', stop: '6:30', days: [fri, sun], time_zone: UTC}" << "$4.44/month";
        QTest::newRow("never stopped") << "schedule: {start: '08:00', time_zone: UTC}" << "$31.01/month";
        QTest::newRow("never started")
            << "schedule: {stop: '19:00', time_zone: UTC}" << "$0.64/month + $0.042/hour";
        QTest::newRow("stopped when idle") << "idle_stop: 1h" << "up to $31.01/month";
    }

    void instances()
    {
        QFETCH(const QString, keys);
        QTEST(amountOf(estimateOf(projectWith(keys.toUtf8())), u"instances"_s, u"web"_s), "amount");
    }

    void storages_data()
    {
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("amount");
        QTest::newRow("the builder's size") << "" << "$4.00/month";
        QTest::newRow("included performance") << "iops: 3000, throughput: 125" << "$4.00/month";
        QTest::newRow("more performance") << "iops: 4000, throughput: 250" << "$14.00/month";
        QTest::newRow("io1 with the module's IOPS") << "volume_type: io1" << "$168.75/month";
        QTest::newRow("io2 beyond the bundled tier")
            << "volume_type: io2, size: 100, iops: 40000" << "$2,092.50/month + unknown";
        QTest::newRow("backups") << "backup: {}" << "$4.00/month + usage";
        QTest::newRow("archived") << "state: archived" << "usage-based";
        QTest::newRow("destroyed") << "state: destroyed, final_snapshot: false" << "nothing";
        QTest::newRow("final snapshot") << "state: destroyed" << "usage-based";
        QTest::newRow("EFS backups") << "type: shares, backup: {}" << "usage-based + unknown";
        QTest::newRow("S3") << "type: buckets" << "usage-based";
    }

    void storages()
    {
        QFETCH(const QString, keys);
        QTEST(amountOf(estimateOf(projectWith({}, keys.toUtf8())), u"storages"_s, u"data"_s), "amount");
    }

    void aDeployedRootVolumeHasItsRecordedSize()
    {
        test::TreeFixture fixture = projectWith({});
        fixture.tree.files[u"images/web.yaml"_s] += "    stock_image: {ami_id: ami-0123456789abcdef0}\n"
                                                    "    primary_disk_size: 50\n";
        QCOMPARE(amountOf(estimateOf(fixture), u"instances"_s, u"web"_s), u"$34.37/month"_s);
        fixture.tree.files[u"meta-state/resources.yaml"_s] =
            "instances: {web: {settings: {root_volume_size: '20'}}}";
        QCOMPARE(amountOf(estimateOf(fixture), u"instances"_s, u"web"_s), u"$31.97/month"_s);
    }

    void endpointsCountOnlyWithSsm()
    {
        test::TreeFixture fixture = projectWith({});
        QCOMPARE(CostText::amount(estimateOf(fixture)), u"$49.61/month + usage"_s);
        fixture.tree.files[u"cfg/builders.yml"_s].replace("    session_mechanism: ssm\n", "");
        QCOMPARE(CostText::amount(estimateOf(fixture)), u"$35.01/month"_s);
    }

    void typesAreDescribedAndOrdered()
    {
        const auto describe = [](const QString &name) {
            return CostText::hardware(*cost::instanceType(name)) + u", "_s +
                   CostText::price(
                       cost::PriceBook().tableFor(u"us-east-2"_s).rate(cost::Meter::Instance, name));
        };
        QCOMPARE(describe(u"t3.large"_s), u"2 vCPUs, 8 GiB, x86_64, $60.74/month"_s);
        QCOMPARE(describe(u"g5.xlarge"_s), u"4 vCPUs, 16 GiB, 1 GPU (NVIDIA A10G), x86_64, $734.38/month"_s);
        QVERIFY(describe(u"cg1.4xlarge"_s).endsWith(u"price unknown"_s));
        QVERIFY(!cost::instanceType(u"t3.larg"_s));
        QVERIFY(cost::instanceType(u"m5.8xlarge"_s) < cost::instanceType(u"m5.12xlarge"_s));
        QCOMPARE(cost::nearestType(*cost::instanceType(u"c5.xlarge"_s), u"arm64"_s)->name, u"c6g.xlarge"_s);
        QCOMPARE(cost::nearestType(*cost::instanceType(u"g4dn.xlarge"_s), u"arm64"_s)->name.left(4),
                 u"g5g."_s);
    }

    void plans_data()
    {
        QTest::addColumn<QByteArray>("changes");
        QTest::addColumn<QString>("difference");
        const QByteArray volume = R"({"size": 100, "type": "gp3"})";
        const QByteArray unpriced =
            R"({"instance_type": "z99.huge", "root_block_device": [{"volume_size": 8}]})";
        QTest::newRow("destroyed") << plannedChange("aws_ebs_volume", volume, "null", "delete")
                                   << "-$8.00/month";
        QTest::newRow("retained") << plannedChange("aws_ebs_volume", volume, "null", "forget")
                                  << "$0.00/month";
        QTest::newRow("size not known")
            << plannedChange("aws_ebs_volume", "null", "{}", "create") << "unknown";
        QTest::newRow("bucket") << plannedChange("aws_s3_bucket", "null", "{}", "create") << "+ usage";
        QTest::newRow("unknown price")
            << plannedChange("aws_instance", "null", unpriced, "create") << "+$0.64/month ± unknown";
        QTest::newRow("unknown price that stays")
            << plannedChange("aws_instance", unpriced, QByteArray(unpriced).replace('8', '9'))
            << "+$0.08/month";
        QTest::newRow("endpoint") << plannedChange("aws_vpc_endpoint", "null",
                                                   R"({"vpc_endpoint_type": "Interface"})", "create")
                                  << "+$7.30/month + usage";
        QTest::newRow("gateway") << plannedChange("aws_vpc_endpoint", "null",
                                                  R"({"vpc_endpoint_type": "Gateway"})", "create")
                                 << "$0.00/month";
    }

    void plans()
    {
        QFETCH(const QByteArray, changes);
        const auto plan =
            gate::readDetailedPlan(R"({"format_version": "1.2", "resource_changes": [)" + changes + "]}");
        QVERIFY(plan);
        QTEST(CostText::difference(cost::planCost(*plan, {}).differences.value(u"a"_s)), "difference");
    }

    void twoHundredItems()
    {
        test::TreeFixture fixture = projectWith({});
        QByteArray instances = "instances:\n";
        QByteArray storages = "storages:\n";
        for (int i = 0; i < 100; ++i) {
            instances += "- {name: web" + QByteArray::number(i) + ", image: webimg}\n";
            storages += "- {name: data" + QByteArray::number(i) + ", groups: [devs]}\n";
        }
        fixture.tree.files[u"instances/web.yaml"_s] = instances;
        fixture.tree.files[u"storages/data.yaml"_s] = storages;
        const auto judged = fixture.judge();
        cost::Estimate estimate;
        QBENCHMARK
        {
            estimate = cost::estimate(*judged.loaded.configuration, judged.meta, {});
        }
        QCOMPARE(CostText::amount(estimate), u"$3,515.40/month + usage"_s);
    }
};

CSIS_TEST_MAIN(TestEstimate)
#include "tst_estimate.moc"
