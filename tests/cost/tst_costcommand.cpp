// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The `cost` command. AWS's Price List is simulated on the loopback interface, with invented prices.
#include "tests/cloud/standin.h"
#include "tests/support/program.h"

#include <QDate>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis::test;

namespace {

/// An element of `PriceList`, with a cheaper second tier.
QString listedProduct(const QString &usage, const QString &price, QJsonObject attributes = {},
                      const QString &unit = u"GB-Mo"_s)
{
    const auto tier = [&](const QString &from, const QString &dollars) {
        return QJsonObject{{u"beginRange"_s, from},
                           {u"unit"_s, unit},
                           {u"pricePerUnit"_s, QJsonObject{{u"USD"_s, dollars}}}};
    };
    const QJsonObject tiers{{u"A"_s, tier(u"51200"_s, u"0.0001"_s)}, {u"B"_s, tier(u"0"_s, price)}};
    const QJsonObject terms{{u"SKU.TERM"_s, QJsonObject{{u"priceDimensions"_s, tiers}}}};
    attributes.insert("usagetype"_L1, QString(u"USE2-"_s + usage));
    const QJsonObject product{{u"product"_s, QJsonObject{{u"attributes"_s, attributes}}},
                              {u"terms"_s, QJsonObject{{u"OnDemand"_s, terms}}}};
    return QString::fromUtf8(QJsonDocument(product).toJson());
}

Reply simulatedPriceList(const QByteArray &request)
{
    const QJsonObject gp3{{u"volumeApiName"_s, u"gp3"_s}};
    const auto instance = [](const QString &type, const QString &price) {
        return listedProduct(u"BoxUsage:"_s + type, price, {{u"instanceType"_s, type}}, u"Hrs"_s);
    };
    QJsonObject page;
    QJsonArray products;
    if (request.contains("second-page")) {
        products = {instance(u"t3.medium"_s, u"0.0000000000"_s)};
    } else if (request.contains("RunInstances")) {
        products = {instance(u"t3.large"_s, u"0.1000000000"_s)};
        page.insert("NextToken"_L1, "second-page"_L1);
    } else if (request.contains("AmazonEFS")) {
        products = {listedProduct(u"TimedStorage-ByteHrs"_s, u"0.4"_s),
                    listedProduct(u"IATimedStorage-ByteHrs"_s, u"0.02"_s)};
    } else if (request.contains("AmazonS3")) {
        products = {listedProduct(u"TimedStorage-ByteHrs"_s, u"0.03"_s)};
    } else if (request.contains("CPU Credits")) {
        products = {listedProduct(u"CPUCredits:t3"_s, u"0.07"_s)};
    } else if (request.contains("AmazonVPC")) {
        products = {listedProduct(u"VpcEndpoint-Hours"_s, u"0.02"_s),
                    listedProduct(u"VpcEndpoint-GWLBE-Hours"_s, u"9"_s)};
    } else if (request.contains("Provisioned Throughput")) {
        products = {listedProduct(u"EBS:VolumeP-Throughput.gp3"_s, u"51.2"_s, gp3, u"GiBps-mo"_s)};
    } else if (request.contains("System Operation")) {
        products = {listedProduct(u"EBS:VolumeP-IOPS.gp3"_s, u"0.006"_s, gp3)};
    } else if (request.contains("AmazonEC2") && request.contains("\"Storage\"")) {
        QJsonObject outpost = gp3;
        outpost.insert("locationType"_L1, "AWS Outposts"_L1);
        products = {listedProduct(u"EBS:VolumeUsage.gp3"_s, u"0.1"_s, gp3),
                    listedProduct(u"EBS:VolumeUsage.gp3"_s, u"9"_s, outpost)};
    }
    page.insert("PriceList"_L1, products);
    return {200, QJsonDocument(page).toJson()};
}

Reply deniedPriceList(const QByteArray & /*request*/)
{
    return {400, R"({"__type": "AccessDeniedException", "Message": "not authorized: pricing:GetProducts"})"};
}

} // namespace

class TestCostCommand : public QObject
{
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString cacheFile() const { return path(u"cache/csis-studio/prices/us-east-2.json"_s); }

    Printed cost(const StandIn &service, const QStringList &options = {},
                 const QString &target = u"cloud"_s) const
    {
        return runProgram(QStringList{u"--target"_s, target, u"cost"_s} + options, path(u"project"_s),
                          {{u"XDG_CACHE_HOME"_s, path(u"cache"_s)},
                           {u"CSIS_AWS_DIR"_s, path(u"aws"_s)},
                           {u"NO_PROXY"_s, u"127.0.0.1"_s},
                           {u"AWS_ENDPOINT_URL"_s, service.url()}});
    }

private Q_SLOTS:
    void init()
    {
        for (const char *name : {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE",
                                 "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"})
            qunsetenv(name);
        m_folder = std::make_unique<QTemporaryDir>();
        QCOMPARE(runProgram({u"init-config"_s, u"project"_s}, m_folder->path()).exit, 0);
        QVERIFY(
            writeBytes(path(u"aws/config"_s),
                       "[profile quickstart]\naws_access_key_id = AKIAQUICK\naws_secret_access_key = x\n"));
    }

    void theSandboxUsesTheBundledTableAndWarnsAboutTheBudget()
    {
        const StandIn service(simulatedPriceList);
        const QString settings = path(u"project/cfg/_config.yml"_s);
        QVERIFY(edit(settings, "  live_updates:", "  monthly_budget: 100\n  live_updates:"));
        const Printed printed = cost(service, {}, u"sandbox"_s);
        CSIS_ENDS_WITH(printed, 0);
        for (const QString &part :
             {u"t3.large: 730 hours × $0.0832 = $60.74"_s, u"$110.18/month + usage"_s,
              u"Bundled on-demand prices for us-east-1"_s, u"us-east-2 have not been fetched"_s})
            QVERIFY2(printed.out.contains(part), qPrintable(printed.out));
        QVERIFY(printed.err.contains("exceeds the monthly budget of $100.00 by $10.18"_L1));
        CSIS_ENDS_WITH(cost(service, {u"--refresh"_s}, u"sandbox"_s), 1);
        QVERIFY(service.requests().isEmpty());

        QVERIFY(edit(settings, "budget: 100", "budget: 111"));
        QCOMPARE(cost(service, {}, u"sandbox"_s).err, QString());
        QVERIFY(edit(settings, "budget: 111", "budget: -1"));
        QVERIFY(cost(service, {}, u"sandbox"_s).err.contains("must be 0 or more"_L1));
    }

    void simulatedPricesAreFetchedAndReplaceTheBundledOnes()
    {
        const StandIn service(simulatedPriceList);
        QVERIFY(writeBytes(
            path(u"project/storages/fast.yaml"_s),
            "storages: [{name: fast, groups: [research], size: 10, iops: 4000, throughput: 225}]"));
        const Printed printed = cost(service);
        CSIS_ENDS_WITH(printed, 0);
        for (const char *part :
             {"= $73.00", "t3.medium: price unknown", "$12.00/month", "$0.40 per GiB-month",
              "$0.03 per GiB-month", "= $29.20", "prices for us-east-2 (AWS Price List, 20"})
            QVERIFY2(printed.out.contains(QLatin1StringView(part)), qPrintable(printed.all()));
        for (const QByteArray &request : service.requests()) {
            QVERIFY(request.contains("AWSPriceListService.GetProducts") &&
                    request.contains("/us-east-1/pricing/"));
            QVERIFY(request.contains(R"("Field":"regionCode","Type":"TERM_MATCH","Value":"us-east-2")"));
        }

        const QJsonValue rates = QJsonDocument::fromJson(fileBytes(cacheFile()))["rates"_L1];
        QCOMPARE(rates["cpu_credits"_L1]["t3"_L1].toDouble(), 0.07);
        QCOMPARE(rates["file_system"_L1]["IA"_L1].toDouble(), 0.02);

        const QJsonDocument json = QJsonDocument::fromJson(cost(service, {u"--json"_s}).out.toUtf8());
        QCOMPARE(json["monthly"_L1].toDouble(), 119.8);
        QVERIFY(json["has_unknown"_L1].toBool());
        const QJsonValue unknown = json["items"_L1][1]["lines"_L1][0];
        QCOMPARE(unknown["variant"_L1].toString(), u"t3.medium"_s);
        QVERIFY(unknown["rate"_L1].isNull() && unknown["monthly"_L1].isNull());
    }

    void simulatedPricesAreCachedUntilTheyAreOld()
    {
        const StandIn service(simulatedPriceList);
        const QString fetched = cost(service).out;
        QCOMPARE(cost(service).out, fetched);
        QCOMPARE(cost(service, {}, u"sandbox"_s).out,
                 QString(fetched).replace("apply`"_L1, "apply --target sandbox`"_L1));
        QCOMPARE(service.count("AmazonEFS"), 1);
        CSIS_ENDS_WITH(cost(service, {u"--refresh"_s}), 0);
        QCOMPARE(service.count("AmazonEFS"), 2);

        QVERIFY(edit(cacheFile(), QDate::currentDate().toString(Qt::ISODate).toUtf8(), "2020-01-01"));
        const Printed old = cost(StandIn(deniedPriceList));
        QVERIFY2(old.out.contains("AWS Price List, 2020-01-01"_L1), qPrintable(old.all()));
        QCOMPARE(cost(service).out, fetched);

        QVERIFY(writeBytes(cacheFile(), fileBytes(cacheFile()).left(100)));
        QVERIFY(cost(service, {}, u"sandbox"_s).out.contains("Bundled"_L1));
        QCOMPARE(cost(service).out, fetched);
    }

    void aSimulatedFailureFallsBackAndSaysWhy()
    {
        const QList<std::pair<StandIn::Script, QString>> failures{
            {deniedPriceList, u"pricing:GetProducts"_s},
            {[](const QByteArray &) { return Reply{200, "<html>"}; }, u"not a list of products"_s},
            {[](const QByteArray &) { return Reply{200, R"({"PriceList": []})"}; }, u"no instances"_s}};
        for (const auto &[script, reason] : failures) {
            const StandIn service(script);
            const Printed printed = cost(service);
            CSIS_ENDS_WITH(printed, 0);
            QVERIFY2(printed.err.contains(reason) && printed.out.contains("Bundled"_L1),
                     qPrintable(printed.all()));
            CSIS_ENDS_WITH(cost(service, {u"--refresh"_s}), 1);
            QVERIFY(!QFile::exists(cacheFile()));
        }
    }
};

CSIS_TEST_MAIN(TestCostCommand)
#include "tst_costcommand.moc"
