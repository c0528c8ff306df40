// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awsrequest.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

struct Partition {
    QLatin1StringView prefix;
    QLatin1StringView domain;
    QLatin1StringView globalRegion;
};

const Partition &partitionOf(const QString &region)
{
    static const QList<Partition> partitions{
        {"cn-"_L1, "amazonaws.com.cn"_L1, "cn-north-1"_L1},           {"us-gov-"_L1, "amazonaws.com"_L1, "us-gov-west-1"_L1},
        {"us-iso-"_L1, "c2s.ic.gov"_L1, "us-iso-east-1"_L1},          {"us-isob-"_L1, "sc2s.sgov.gov"_L1, "us-isob-east-1"_L1},
        {"us-isof-"_L1, "csp.hci.ic.gov"_L1, "us-isof-south-1"_L1},   {"eu-isoe-"_L1, "cloud.adc-e.uk"_L1, "eu-isoe-west-1"_L1},
        {"eusc-"_L1, "amazonaws.eu"_L1, "eusc-de-east-1"_L1},         {""_L1, "amazonaws.com"_L1, "us-east-1"_L1}};
    return *std::find_if(partitions.begin(), partitions.end() - 1, [&](const Partition &one) { return region.startsWith(one.prefix); });
}

} // namespace

QByteArray formBody(const AwsRequest &request)
{
    const QString version = request.service == "sts"_L1 ? u"2011-06-15"_s : request.service == "iam"_L1 ? u"2010-05-08"_s : u"2016-11-15"_s;
    QByteArray body = "Action=" + QUrl::toPercentEncoding(request.action) + "&Version=" + version.toLatin1();
    for (const auto &[name, value] : request.parameters)
        body += '&' + QUrl::toPercentEncoding(name) + '=' + QUrl::toPercentEncoding(value);
    return body;
}

QString endpointVariable(const QString &service)
{
    const QString name = service == "elasticfilesystem"_L1 ? u"EFS"_s
                         : service == "tagging"_L1         ? u"RESOURCE_GROUPS_TAGGING_API"_s
                                                           : service.toUpper();
    return u"AWS_ENDPOINT_URL_"_s + name;
}

QString signingRegion(const QString &service, const QString &region)
{
    return service == "iam"_L1 ? QString(partitionOf(region).globalRegion) : region;
}

QString serviceEndpoint(const QString &service, const QString &region, bool fips)
{
    const Partition &partition = partitionOf(region);
    const bool gov = partition.prefix == "us-gov-"_L1;
    // In GovCloud the ordinary endpoints of these services are the FIPS endpoints.
    const bool alwaysFips = gov && QStringList{u"ec2"_s, u"iam"_s, u"ssm"_s, u"sts"_s}.contains(service);
    const QString host = fips && !alwaysFips ? service + u"-fips"_s : service;
    if (service == "iam"_L1 && (gov || partition.prefix.isEmpty()))
        return u"https://%1.%2amazonaws.com"_s.arg(host, gov ? u"us-gov."_s : QString());
    return u"https://%1.%2.%3"_s.arg(host, signingRegion(service, region), partition.domain);
}

AwsRequest paged(AwsRequest request, int size, const QString &token)
{
    request.parameters.append({u"MaxResults"_s, QString::number(size)});
    if (!token.isEmpty())
        request.parameters.append({u"NextToken"_s, token});
    return request;
}

} // namespace csis::live
