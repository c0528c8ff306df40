// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/portrules.h"

#include "core/model/internalports.h"

#include <QJsonArray>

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
    return changes;
}

} // namespace csis::aws
