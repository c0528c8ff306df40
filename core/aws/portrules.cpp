// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/portrules.h"

#include "core/model/internalports.h"

#include <QJsonArray>
#include <QVariant>

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::aws {

QString portsOfRule(const QString &protocol, int first, int last)
{
    constexpr model::PortRange everyPort{0, 65535};
    if (protocol == "tcp"_L1 || protocol == "udp"_L1)
        return model::PortRange{first, last, protocol == "udp"_L1}.text();
    return protocol == "-1"_L1 ? everyPort.text() : protocol;
}

PortChanges portChangesOf(const QJsonValue &before, const QJsonValue &after)
{
    if (!after[u"ingress"].isArray())
        return {};
    const auto portsIn = [](const QJsonValue &group) {
        QStringList ports;
        for (const QJsonValue rule : group[u"ingress"].toArray())
            ports.append(portsOfRule(rule[u"protocol"].toString(), rule[u"from_port"].toInt(),
                                     rule[u"to_port"].toInt()));
        return ports;
    };
    PortChanges changes{.opened = portsIn(after), .closed = {}};
    for (const QString &port : portsIn(before)) {
        if (!changes.opened.removeOne(port))
            changes.closed.append(port);
    }
    // AWS joins a range that someone adds with the rule that has the same ports.
    const auto rangesIn = [&](const QJsonValue &group) {
        QList<std::pair<QString, QString>> ranges;
        for (const auto &[port, rule] :
             std::views::zip(portsIn(group), group[u"ingress"].toVariant().toList())) {
            for (const QString &key : {u"cidr_blocks"_s, u"ipv6_cidr_blocks"_s}) {
                for (const QString &range : rule.toMap().value(key).toStringList())
                    ranges.append({port, range});
            }
        }
        return ranges;
    };
    const auto kept = rangesIn(after);
    for (const auto &range : rangesIn(before)) {
        if (!kept.contains(range) && !changes.closed.contains(range.first))
            changes.closed.append(range.first);
    }
    return changes;
}

} // namespace csis::aws
