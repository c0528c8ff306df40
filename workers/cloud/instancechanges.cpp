// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/instancechanges.h"

#include "workers/cloud/lookups.h"
#include "workers/cloud/say.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

struct PrimaryInterface
{
    QString id;
    bool isRunning = false;
    bool hasAddress = false;
    bool isElastic = false;
};

Result<PrimaryInterface> primaryInterfaceOf(const AwsClient &client, const QString &id)
{
    const auto found = describeInstances(client, {{u"InstanceId.1"_s, id}});
    if (!found)
        return std::unexpected(found.error());
    for (const live::Element &instance : *found) {
        for (const live::Element &one : instance["networkInterfaceSet"_L1].children) {
            const live::Element &association = one["association"_L1];
            const bool hasAddress = !association["publicIp"_L1].text.isEmpty();
            if (one["attachment"_L1]["deviceIndex"_L1].text == u'0')
                return PrimaryInterface{one["networkInterfaceId"_L1].text,
                                        instance["instanceState"_L1]["name"_L1].text == "running"_L1,
                                        hasAddress,
                                        hasAddress && association["ipOwnerId"_L1].text != "amazon"_L1};
        }
    }
    return failure(u"aws.answer"_s, tr("EC2 lists no primary network interface for %1").arg(id));
}

} // namespace

Result<void> setInstanceType(const AwsClient &client, const QString &instance, const QString &type)
{
    return client
        .ask({u"ec2"_s,
              u"ModifyInstanceAttribute"_s,
              {{u"InstanceId"_s, instance}, {u"InstanceType.Value"_s, type}}})
        .transform([](const QByteArray &) {});
}

Result<void> setPublicAddress(const AwsClient &client, const QString &instance, bool isOn)
{
    const auto switched = primaryInterfaceOf(client, instance).and_then([&](const PrimaryInterface &primary) {
        return client.ask({u"ec2"_s,
                           u"ModifyNetworkInterfaceAttribute"_s,
                           {{u"NetworkInterfaceId"_s, primary.id},
                            {u"AssociatePublicIpAddress"_s, isOn ? u"true"_s : u"false"_s}}});
    });
    if (!switched)
        return std::unexpected(switched.error());
    const Error timeout{
        u"aws.timeout"_s,
        tr("EC2 has not switched the public address of %1 after two minutes. Apply again.").arg(instance)};
    return waitUntil(client, {std::chrono::minutes(2), timeout}, [&] {
        return primaryInterfaceOf(client, instance).transform([isOn](const PrimaryInterface &now) {
            return !now.isRunning || now.isElastic || now.hasAddress == isOn;
        });
    });
}

} // namespace csis::cloud
