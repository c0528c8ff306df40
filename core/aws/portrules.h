// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonValue>
#include <QStringList>

namespace csis::aws {

/// The ports of a security group's rule as `internal_ports` has them, such as "8000-8010" or "53/udp". A
/// protocol without ports gives its name.
QString portsOfRule(const QString &protocol, int first, int last);

/// The ingress rules that a security group has only after or only before a change, by their ports.
struct PortChanges
{
    QStringList opened;
    QStringList closed;

    bool operator==(const PortChanges &) const = default;
};

/// The arguments are the values of the group in a plan. Nothing if its new rules are not known yet.
PortChanges portChangesOf(const QJsonValue &before, const QJsonValue &after);

} // namespace csis::aws
