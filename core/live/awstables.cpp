// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awstables.h"

#include "core/live/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QResource>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray builtInAwsTables()
{
    Q_INIT_RESOURCE(awstables);
    return QResource(u":/aws/awstables.json"_s).uncompressedData();
}

namespace csis::live {
namespace {

const QJsonObject &awsTables()
{
    static const QJsonObject tables = QJsonDocument::fromJson(builtInAwsTables()).object();
    return tables;
}

QJsonValue serviceEntry(const QString &service)
{
    return awsTables()["services"_L1][service];
}

// An unknown region belongs to the standard partition, which is listed first.
QJsonValue partitionEntry(const QString &region)
{
    const QJsonArray partitions = awsTables()["partitions"_L1].toArray();
    for (const QJsonValue &partition : partitions) {
        if (QRegularExpression(partition["regions"_L1].toString()).match(region).hasMatch())
            return partition;
    }
    return partitions.first();
}

} // namespace

Result<Endpoint> endpointOf(const QString &service, const QString &region, bool fips)
{
    static const QRegularExpression regionName(u"\\A[a-z0-9-]+\\z"_s);
    if (!regionName.match(region).hasMatch())
        return failure(u"aws.endpoint"_s, tr("'%1' is not the name of an AWS region").arg(region));
    const QJsonValue entry = serviceEntry(service);
    const QJsonValue partition = partitionEntry(region);
    const QJsonObject exceptions = entry["exceptions"_L1].toObject();
    const QString suffix = fips ? u"-fips"_s : QString();
    QString rule =
        u"%1%2.*.%3 *"_s.arg(entry["prefix"_L1].toString(service), suffix, partition["domain"_L1].toString());
    for (const QString &scope : {partition["id"_L1].toString(), region})
        rule = exceptions[QString(scope + suffix)].toString(rule);
    if (rule.isEmpty())
        return failure(u"aws.endpoint"_s,
                       (fips ? tr("%1 has no FIPS endpoint in %2; switch off use_fips_endpoint")
                             : tr("%1 has no endpoint in %2"))
                           .arg(service, region));
    rule.replace(u'*', region);
    return Endpoint{rule.section(u' ', 0, 0), rule.section(u' ', 1)};
}

QString signingName(const QString &service)
{
    return serviceEntry(service)["signingName"_L1].toString(service);
}

QString endpointVariable(const QString &service)
{
    return u"AWS_ENDPOINT_URL_"_s +
           serviceEntry(service)["variable"_L1].toString(service.toUpper().replace(u'-', u'_'));
}

const QStringList &knownRegions()
{
    static const QStringList regions = [] {
        QStringList names;
        const QJsonArray partitions = awsTables()["partitions"_L1].toArray();
        for (const QJsonValue &partition : partitions)
            names += partition["names"_L1].toVariant().toStringList();
        return names;
    }();
    return regions;
}

QString partitionOf(const QString &region)
{
    return partitionEntry(region)["id"_L1].toString();
}

bool isAbsentFromPartition(const QString &service, const QString &region)
{
    return serviceEntry(service)["absent"_L1].toString().split(u' ').contains(partitionOf(region));
}

bool isThrottlingCode(const QString &code)
{
    return awsTables()["throttlingCodes"_L1].toArray().contains(code);
}

bool isTransientCode(const QString &code)
{
    return awsTables()["transientCodes"_L1].toArray().contains(code);
}

bool isTransientStatus(int status)
{
    return awsTables()["transientStatuses"_L1].toArray().contains(status);
}

} // namespace csis::live
