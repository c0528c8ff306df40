// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/leftovers.h"

#include "workers/cloud/lookups.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

/// Asks each service itself, because the tag index omits resources and lags behind.
class LeftoverSearch
{
public:
    LeftoverSearch(const AwsClient &client, const LeftoverQuery &query) : m_client(client), m_query(query) {}

    void instancesAndData()
    {
        using cost::Meter;
        for (const live::Machine &one : orNothing(m_client.machinesNamed({}))) {
            if (one.stands())
                add(one, u"instance"_s,
                    {{Meter::Instance, one.settings.value(u"machine_type"_s),
                      one.state.startsWith("stop"_L1) ? 0 : cost::hoursPerMonth}});
        }
        for (const live::Resource &one : orNothing(m_client.volumesNamed({})))
            add(one, u"volume"_s,
                cost::volumeLines({one.size, one.settings.value(u"volume_type"_s),
                                   one.settings.value(u"iops"_s).toInt(),
                                   one.settings.value(u"throughput"_s).toInt()}));
        for (const live::Resource &one : orNothing(m_client.snapshotsNamed({})))
            add(one, u"snapshot"_s, {{Meter::Snapshot, {}, one.size}});
        for (const live::OwnImage &one : orNothing(m_client.ownImages()))
            add(one, u"image"_s, {{Meter::Snapshot}});
        for (const live::Resource &one :
             m_query.fileSystems ? orNothing(m_client.fileSystems()) : QList<live::Resource>())
            add(one, u"file-system"_s, {{Meter::FileSystem}});
    }

    void inEc2(const QString &action, QLatin1StringView set, QLatin1StringView id)
    {
        for (const live::Element &item : orNothing(describe(m_client, action, set, {}))) {
            live::Resource resource{item[id].text,
                                    item["state"_L1].text.toLower(),
                                    0,
                                    {{u"Name"_s, item["groupName"_L1].text}},
                                    {}};
            resource.tags.insert(item["tagSet"_L1].tags());
            QList<cost::CostLine> charges;
            if (item["vpcEndpointType"_L1].text.toLower() == "interface"_L1)
                charges.append({cost::Meter::Endpoint, {}, cost::hoursPerMonth});
            add(resource, charges.isEmpty() ? QString() : u"endpoint"_s, charges);
        }
    }

    void addUnless(const QString &missingCode, const Result<QByteArray> &response, const Leftover &resource)
    {
        if (response)
            found.resources.append(resource);
        else if (response.error().code != missingCode)
            found.problems.append(response.error().message);
    }

    Leftovers found;

private:
    void add(const auto &resource, const QString &kind, const QList<cost::CostLine> &charges)
    {
        if (resource.state.startsWith("delet"_L1) || !m_query.matches(resource.id, resource.tags))
            return;
        Leftover &added = found.resources.emplaceBack(resource.id, resource.tags.value(u"Name"_s), charges,
                                                      kind, resource.tags.value(u"csis_storage"_s));
        if (kind == "snapshot"_L1)
            added.instance = resource.tags.value(u"csis_instance"_s);
        added.isAttached = resource.state == "in-use"_L1;
        if constexpr (requires { resource.settings; })
            added.created = QDateTime::fromString(resource.settings.value(u"started"_s), Qt::ISODate);
    }

    template<class T> QList<T> orNothing(const Result<QList<T>> &list)
    {
        if (!list)
            found.problems.append(list.error().message);
        return list.value_or(QList<T>());
    }

    const AwsClient &m_client;
    const LeftoverQuery &m_query;
};

} // namespace

Leftovers findLeftovers(const AwsClient &client, const LeftoverQuery &query)
{
    LeftoverSearch search(client, query);
    search.instancesAndData();
    search.inEc2(u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1, "groupId"_L1);
    search.inEc2(u"DescribeVpcEndpoints"_s, "vpcEndpointSet"_L1, "vpcEndpointId"_L1);
    for (const QString &bucket : query.buckets)
        search.addUnless(
            u"NoSuchBucket"_s,
            client.get(u"s3"_s, QString::fromLatin1(QUrl::toPercentEncoding(bucket)) + u"?location="_s),
            {u"s3://"_s + bucket, {}, {{cost::Meter::Bucket}}, u"bucket"_s});
    for (const QString &role : query.roles)
        search.addUnless(u"NoSuchEntity"_s, client.ask({u"iam"_s, u"GetRole"_s, {{u"RoleName"_s, role}}}),
                         {u"role/"_s + role, {}, {}});
    for (const QString &profile : query.profiles)
        search.addUnless(
            u"NoSuchEntity"_s,
            client.ask({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, profile}}}),
            {u"instance-profile/"_s + profile, {}, {}});
    return search.found;
}

} // namespace csis::cloud
