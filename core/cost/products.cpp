// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/products.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::cost {
namespace {

constexpr int productsPerPage = 100;

using MeterVariant = std::pair<Meter, QString>;

std::optional<MeterVariant> ec2MeterOf(const QString &usage, const QJsonValue &attributes)
{
    const QString volumeType = attributes["volumeApiName"_L1].toString();
    if (usage.startsWith("BoxUsage"_L1))
        return MeterVariant{Meter::Instance, attributes["instanceType"_L1].toString()};
    if (usage.startsWith("EBS:VolumeUsage"_L1))
        return MeterVariant{Meter::Volume, volumeType};
    if (usage.startsWith("EBS:VolumeP-IOPS."_L1))
        return MeterVariant{Meter::Iops, usage.contains(".tier"_L1) ? usage.section(u'.', 1) : volumeType};
    if (usage.startsWith("EBS:VolumeP-Throughput."_L1))
        return MeterVariant{Meter::Throughput, volumeType};
    if (usage.startsWith("CPUCredits:"_L1))
        return MeterVariant{Meter::CpuCredits, usage.section(u':', 1)};
    if (usage == "EBS:SnapshotUsage"_L1)
        return MeterVariant{Meter::Snapshot, {}};
    return std::nullopt;
}

std::optional<MeterVariant> meterOf(const QString &service, const QJsonValue &attributes)
{
    static const QRegularExpression regionPrefix(u"^[A-Z0-9]+-"_s);
    static const QHash<QString, Meter> meters{
        {u"AWSBackup WarmStorage-ByteHrs-EFS"_s, Meter::FileSystemBackup},
        {u"AmazonVPC VpcEndpoint-Hours"_s, Meter::Endpoint},
        {u"AmazonVPC VpcEndpoint-Bytes"_s, Meter::EndpointData},
        {u"AmazonVPC PublicIPv4:InUseAddress"_s, Meter::PublicAddress},
    };
    // Outposts have the code of their region, and other prices.
    if (attributes["locationType"_L1].toString(u"AWS Region"_s) != "AWS Region"_L1)
        return std::nullopt;
    const QString usage = attributes["usagetype"_L1].toString().remove(regionPrefix);
    if (service == "AmazonEC2"_L1)
        return ec2MeterOf(usage, attributes);
    const QString product = service + u' ' + usage;
    if (const auto stored = std::ranges::find(storageClasses(), product, &StorageClass::product);
        stored != storageClasses().end())
        return MeterVariant{stored->meter, stored->variant};
    const auto meter = meters.constFind(product);
    return meter == meters.cend() ? std::nullopt : std::optional(MeterVariant{*meter, {}});
}

// The Price List has a price of zero for products that are not sold on demand.
std::optional<double> firstRateOf(const QJsonObject &terms)
{
    for (const QJsonValue term : terms) {
        const QJsonObject dimensions = term["priceDimensions"_L1].toObject();
        for (const QJsonValue dimension : dimensions) {
            const double rate = dimension["pricePerUnit"_L1]["USD"_L1].toString().toDouble();
            if (dimension["beginRange"_L1].toString().toDouble() == 0 && std::isfinite(rate) && rate > 0)
                return dimension["unit"_L1].toString().startsWith("GiBps"_L1) ? rate / 1024 : rate;
        }
    }
    return std::nullopt;
}

} // namespace

const QList<StorageClass> &storageClasses()
{
    using enum Meter;
    static const QList<StorageClass> classes{
        {FileSystem, {}, u"AmazonEFS TimedStorage-ByteHrs"_s},
        {FileSystem, u"IA"_s, u"AmazonEFS IATimedStorage-ByteHrs"_s},
        {FileSystem, u"Archive"_s, u"AmazonEFS ArchiveTimedStorage-ByteHrs"_s},
        {Bucket, {}, u"AmazonS3 TimedStorage-ByteHrs"_s},
        {Bucket, u"StandardIAStorage"_s, u"AmazonS3 TimedStorage-SIA-ByteHrs"_s},
        {Bucket, u"OneZoneIAStorage"_s, u"AmazonS3 TimedStorage-ZIA-ByteHrs"_s},
        {Bucket, u"ReducedRedundancyStorage"_s, u"AmazonS3 TimedStorage-RRS-ByteHrs"_s},
        {Bucket, u"IntelligentTieringFAStorage"_s, u"AmazonS3 TimedStorage-INT-FA-ByteHrs"_s},
        {Bucket, u"IntelligentTieringIAStorage"_s, u"AmazonS3 TimedStorage-INT-IA-ByteHrs"_s},
        {Bucket, u"IntelligentTieringAIAStorage"_s, u"AmazonS3 TimedStorage-INT-AIA-ByteHrs"_s},
        {Bucket, u"IntelligentTieringAAStorage"_s, u"AmazonS3 TimedStorage-INT-AA-ByteHrs"_s},
        {Bucket, u"IntelligentTieringDAAStorage"_s, u"AmazonS3 TimedStorage-INT-DAA-ByteHrs"_s},
        {Bucket, u"GlacierInstantRetrievalStorage"_s, u"AmazonS3 TimedStorage-GIR-ByteHrs"_s},
        {Bucket, u"GlacierStorage"_s, u"AmazonS3 TimedStorage-GlacierByteHrs"_s},
        {Bucket, u"DeepArchiveStorage"_s, u"AmazonS3GlacierDeepArchive TimedStorage-GDA-ByteHrs"_s},
    };
    return classes;
}

QByteArray ProductQuery::request(const QString &region, const QString &token) const
{
    QMap<QString, QString> fields = filters;
    fields.insert(u"regionCode"_s, region);
    QJsonArray terms;
    for (const auto &[field, value] : fields.asKeyValueRange())
        terms.append(QJsonObject{{u"Type"_s, u"TERM_MATCH"_s}, {u"Field"_s, field}, {u"Value"_s, value}});
    QJsonObject body{{u"ServiceCode"_s, service}, {u"Filters"_s, terms}, {u"MaxResults"_s, productsPerPage}};
    if (!token.isEmpty())
        body.insert("NextToken"_L1, token);
    return QJsonDocument(body).toJson(QJsonDocument::Compact);
}

const QList<ProductQuery> &productQueries()
{
    const auto family = [](const QString &service, const QString &name) {
        return ProductQuery{service, {{u"productFamily"_s, name}}};
    };
    // The operation selects Linux without licensed software. Bare-metal instances have their own family.
    static const QList<ProductQuery> queries{
        {u"AmazonEC2"_s,
         {{u"operation"_s, u"RunInstances"_s},
          {u"tenancy"_s, u"Shared"_s},
          {u"capacitystatus"_s, u"Used"_s},
          {u"marketoption"_s, u"OnDemand"_s}}},
        family(u"AmazonEC2"_s, u"Storage"_s),
        family(u"AmazonEC2"_s, u"System Operation"_s),
        family(u"AmazonEC2"_s, u"Provisioned Throughput"_s),
        family(u"AmazonEC2"_s, u"Storage Snapshot"_s),
        {u"AmazonEC2"_s, {{u"productFamily"_s, u"CPU Credits"_s}, {u"operatingSystem"_s, u"Linux"_s}}},
        family(u"AmazonEFS"_s, u"Storage"_s),
        family(u"AWSBackup"_s, u"AWS Backup Storage"_s),
        family(u"AmazonS3"_s, u"Storage"_s),
        {u"AmazonS3GlacierDeepArchive"_s, {}},
        family(u"AmazonVPC"_s, u"VpcEndpoint"_s),
        {u"AmazonVPC"_s, {{u"group"_s, u"VPCPublicIPv4Address"_s}}},
    };
    return queries;
}

Result<void> addProducts(PriceTable &table, const ProductQuery &query, const QByteArray &response)
{
    const auto unreadable = [] {
        return failure(u"prices.response"_s,
                       QCoreApplication::translate("csis::cost", "the response is not a list of products"));
    };
    const QJsonDocument page = QJsonDocument::fromJson(response);
    if (!page["PriceList"_L1].isArray())
        return unreadable();
    const QJsonArray products = page["PriceList"_L1].toArray();
    for (const QJsonValue text : products) {
        const QJsonDocument product = QJsonDocument::fromJson(text.toString().toUtf8());
        if (!product.isObject())
            return unreadable();
        const auto meter = meterOf(query.service, product["product"_L1]["attributes"_L1]);
        const auto rate = firstRateOf(product["terms"_L1]["OnDemand"_L1].toObject());
        if (meter && rate)
            table.rates[meter->first].insert(meter->second, *rate);
    }
    return {};
}

} // namespace csis::cost
