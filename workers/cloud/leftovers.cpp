// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/leftovers.h"

#include "workers/cloud/lookups.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

class LeftoverSearch
{
public:
    LeftoverSearch(const AwsClient &client, QString name) : m_client(client), m_name(std::move(name)) {}

    void inEc2(const QString &action, QLatin1StringView set, QLatin1StringView id)
    {
        for (const live::Element &item : orNothing(describe(m_client, action, set, {}))) {
            const QString state = (item["state"_L1].text + item["status"_L1].text).toLower();
            const QString names =
                item["groupName"_L1].text + u' ' + item["tagSet"_L1].tags().values().join(u' ');
            if (names.contains(m_name) && !state.startsWith("delet"_L1))
                m_found.append(item[id].text);
        }
    }

    void instances()
    {
        for (const live::Machine &instance : orNothing(m_client.machinesNamed(m_name))) {
            if (instance.stands())
                m_found.append(instance.id);
        }
    }

    void fileSystems()
    {
        for (const live::Resource &one : orNothing(m_client.fileSystems())) {
            if (one.tags.value(u"Name"_s).contains(m_name) && !one.state.startsWith("delet"_L1))
                m_found.append(one.id);
        }
    }

    void addUnless(const QString &missingCode, const Result<QByteArray> &response, const QString &label)
    {
        if (response)
            m_found.append(label);
        else if (response.error().code != missingCode)
            m_error = response.error();
    }

    Result<QStringList> result() const
    {
        return m_error ? Result<QStringList>(std::unexpected(*m_error)) : m_found;
    }

private:
    template<class T> QList<T> orNothing(const Result<QList<T>> &list)
    {
        if (!list)
            m_error = list.error();
        return list.value_or(QList<T>());
    }

    const AwsClient &m_client;
    QString m_name;
    QStringList m_found;
    std::optional<Error> m_error;
};

} // namespace

Result<QStringList> findLeftovers(const AwsClient &client, const QString &name, const QStringList &buckets,
                                  const QString &role)
{
    LeftoverSearch search(client, name);
    search.instances();
    search.inEc2(u"DescribeVolumes"_s, "volumeSet"_L1, "volumeId"_L1);
    search.inEc2(u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1, "groupId"_L1);
    search.inEc2(u"DescribeVpcEndpoints"_s, "vpcEndpointSet"_L1, "vpcEndpointId"_L1);
    search.fileSystems();
    for (const QString &bucket : buckets)
        search.addUnless(u"NoSuchBucket"_s, client.get(u"s3"_s, bucket + u"?location="_s),
                         u"s3://"_s + bucket);
    search.addUnless(u"NoSuchEntity"_s, client.ask({u"iam"_s, u"GetRole"_s, {{u"RoleName"_s, role}}}),
                     u"role/"_s + role);
    search.addUnless(u"NoSuchEntity"_s,
                     client.ask({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, role}}}),
                     u"instance-profile/"_s + role);
    return search.result();
}

} // namespace csis::cloud
