// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/cost/instancetypes.h"

#include "core/cost/prices.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QResource>

#include <cmath>
#include <limits>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray builtInInstanceTypes()
{
    Q_INIT_RESOURCE(costtables);
    return QResource(u":/cost/instancetypes.json"_s).uncompressedData();
}

namespace csis::cost {

const QList<InstanceType> &instanceTypes()
{
    static const QList<InstanceType> types = [] {
        QList<InstanceType> list;
        const QJsonArray rows = QJsonDocument::fromJson(builtInInstanceTypes()).array();
        for (const QJsonValue row : rows)
            list.append({.name = row[0].toString(),
                         .cpus = row[1].toInt(),
                         .memoryGiB = row[2].toDouble(),
                         .gpus = row[5].toInt(),
                         .gpuModel = row[6].toString(),
                         .architecture = row[3].toString(),
                         .instanceStoreGB = row[4].toInt()});
        return list;
    }();
    return types;
}

const InstanceType *instanceType(const QString &name)
{
    static const auto byName = [] {
        QHash<QString, const InstanceType *> index;
        for (const InstanceType &type : instanceTypes())
            index.insert(type.name, &type);
        return index;
    }();
    return byName.value(name);
}

const InstanceType *nearestType(const InstanceType &type, const QString &architecture)
{
    const PriceBook prices;
    const PriceTable &table = prices.tableFor({});
    const auto distance = [&](const InstanceType &other) {
        const double size = std::abs(std::log2(double(other.cpus) / type.cpus)) +
                            std::abs(std::log2(other.memoryGiB / type.memoryGiB));
        // The first letter of a family is its purpose, such as "c" for compute optimized.
        return std::tuple(
            (other.gpus > 0) != (type.gpus > 0), std::lround(size * 2),
            other.name.front() != type.name.front(),
            table.rate(Meter::Instance, other.name).value_or(std::numeric_limits<double>::max()));
    };
    const InstanceType *nearest = nullptr;
    decltype(distance(type)) shortest;
    for (const InstanceType &other : instanceTypes()) {
        if (other.architecture != architecture || type.cpus == 0)
            continue;
        if (const auto found = distance(other); !nearest || found < shortest) {
            nearest = &other;
            shortest = found;
        }
    }
    return nearest;
}

} // namespace csis::cost
