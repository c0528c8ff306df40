// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/prices.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QResource>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray builtInPrices()
{
    Q_INIT_RESOURCE(costtables);
    return QResource(u":/cost/prices.json"_s).uncompressedData();
}

namespace csis::cost {
namespace {

const QMap<Meter, QString> &meterNames()
{
    static const QMap<Meter, QString> names{
        {Meter::Instance, u"instance"_s},
        {Meter::Volume, u"volume"_s},
        {Meter::Iops, u"iops"_s},
        {Meter::Throughput, u"throughput"_s},
        {Meter::Snapshot, u"snapshot"_s},
        {Meter::FileSystem, u"file_system"_s},
        {Meter::FileSystemBackup, u"file_system_backup"_s},
        {Meter::Bucket, u"bucket"_s},
        {Meter::Endpoint, u"endpoint"_s},
        {Meter::EndpointData, u"endpoint_data"_s},
        {Meter::PublicAddress, u"public_address"_s},
        {Meter::FixedAddress, u"fixed_address"_s},
        {Meter::CpuCredits, u"cpu_credits"_s},
    };
    return names;
}

} // namespace

QString meterName(Meter meter)
{
    return meterNames().value(meter);
}

std::optional<double> PriceTable::rate(Meter meter, const QString &variant) const
{
    const auto variants = rates.constFind(meter == Meter::FixedAddress ? Meter::PublicAddress : meter);
    if (variants == rates.cend())
        return std::nullopt;
    const auto found = variants->constFind(variant);
    return found == variants->cend() ? std::nullopt : std::optional(*found);
}

QByteArray PriceTable::toJson() const
{
    QJsonArray sourceList;
    for (const Source &source : sources)
        sourceList.append(
            QJsonObject{{u"name"_s, source.name}, {u"date"_s, source.date.toString(Qt::ISODate)}});
    QJsonObject meters;
    for (const auto &[meter, variants] : rates.asKeyValueRange()) {
        QJsonObject object;
        for (const auto &[variant, value] : variants.asKeyValueRange())
            object.insert(variant, value);
        meters.insert(meterName(meter), object);
    }
    return QJsonDocument(QJsonObject{{u"region"_s, region}, {u"sources"_s, sourceList}, {u"rates"_s, meters}})
        .toJson();
}

std::optional<PriceTable> PriceTable::fromJson(const QByteArray &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    PriceTable table;
    table.region = document["region"_L1].toString();
    const QJsonArray sourceList = document["sources"_L1].toArray();
    for (const QJsonValue source : sourceList) {
        const QDate date = QDate::fromString(source["date"_L1].toString(), Qt::ISODate);
        if (!date.isValid())
            return std::nullopt;
        table.sources.append({source["name"_L1].toString(), date});
    }
    for (const auto &[meter, name] : meterNames().asKeyValueRange()) {
        const QJsonObject variants = document["rates"_L1][name].toObject();
        for (auto it = variants.begin(); it != variants.end(); ++it) {
            if (it.value().toDouble() <= 0)
                return std::nullopt;
            table.rates[meter].insert(it.key(), it.value().toDouble());
        }
    }
    if (table.region.isEmpty() || table.sources.isEmpty() || table.rates.isEmpty())
        return std::nullopt;
    return table;
}

PriceBook PriceBook::with(const PriceTable &table) const
{
    PriceBook book = *this;
    book.m_fetched.insert(table.region, table);
    return book;
}

const PriceTable *PriceBook::fetched(const QString &region) const
{
    const auto found = m_fetched.constFind(region);
    return found == m_fetched.cend() ? nullptr : &*found;
}

const PriceTable &PriceBook::tableFor(const QString &region) const
{
    if (const PriceTable *table = fetched(region))
        return *table;
    static const PriceTable builtIn = PriceTable::fromJson(builtInPrices()).value_or(PriceTable());
    return builtIn;
}

} // namespace csis::cost
