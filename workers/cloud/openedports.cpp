// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/openedports.h"

#include "core/aws/portrules.h"
#include "workers/cloud/lookups.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QStringList undeclaredPorts(const live::Element &group, const aws::RuntimeView &runtime)
{
    constexpr model::PortRange ssh{22, 22};
    QStringList ports;
    for (const live::Element &rule : group["ipPermissions"_L1].children) {
        // A rule for all traffic has no ports.
        const QString protocol = rule["ipProtocol"_L1].text;
        const model::PortRange range{rule["fromPort"_L1].text.toInt(), rule["toPort"_L1].text.toInt(),
                                     protocol == "udp"_L1};
        const bool isOpenInside =
            runtime.internalPorts.contains(range) &&
            std::ranges::any_of(rule["groups"_L1].children, [&](const live::Element &source) {
                return source["groupId"_L1].text == group["groupId"_L1].text;
            });
        qsizetype declared =
            (isOpenInside ? 1 : 0) + (range == ssh ? std::max<qsizetype>(1, runtime.sshGroups.size()) : 0);
        for (const QLatin1StringView sources :
             {"ipRanges"_L1, "ipv6Ranges"_L1, "groups"_L1, "prefixListIds"_L1})
            declared -= qsizetype(rule[sources].children.size());
        if (declared < 0 || protocol != range.protocol())
            ports.append(aws::portsOfRule(protocol, range.first, range.last));
    }
    ports.removeDuplicates();
    return ports;
}

} // namespace

Result<QStringList> openedPorts(const AwsClient &client, const QStringList &instanceIds,
                                const aws::RuntimeView &runtime)
{
    return describeInstances(client).and_then(
        [&](const QList<live::Element> &instances) -> Result<QStringList> {
            for (const live::Element &instance : instances) {
                for (const live::Element &group : instance["groupSet"_L1].children) {
                    if (!instanceIds.contains(instance["instanceId"_L1].text) ||
                        !group["groupName"_L1].text.startsWith("csis-instances-"_L1))
                        continue;
                    return describe(client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1,
                                    {{u"GroupId.1"_s, group["groupId"_L1].text}})
                        .transform([&](const QList<live::Element> &found) {
                            return undeclaredPorts(found.value(0), runtime);
                        });
                }
            }
            return {};
        });
}

} // namespace csis::cloud
