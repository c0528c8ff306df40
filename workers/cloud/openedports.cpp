// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/openedports.h"

#include "workers/cloud/lookups.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QStringList portsBeyondSsh(const live::Element &group, qsizetype sshSources)
{
    QStringList ports;
    for (const live::Element &rule : group["ipPermissions"_L1].children) {
        const QString port = QString::number(rule["fromPort"_L1].text.toInt()); // all traffic has none
        const bool isSsh =
            rule["ipProtocol"_L1].text == "tcp"_L1 && port == "22"_L1 && rule["toPort"_L1].text == port;
        for (const QLatin1StringView sources :
             {"ipRanges"_L1, "ipv6Ranges"_L1, "groups"_L1, "prefixListIds"_L1})
            sshSources -= isSsh ? qsizetype(rule[sources].children.size()) : 0;
        if (!isSsh || sshSources < 0)
            ports.append(port);
    }
    ports.removeDuplicates();
    return ports;
}

} // namespace

Result<QStringList> openedPorts(const AwsClient &client, const QStringList &instanceIds, qsizetype sshSources)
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
                            return portsBeyondSsh(found.value(0), sshSources);
                        });
                }
            }
            return {};
        });
}

} // namespace csis::cloud
