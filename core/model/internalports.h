// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::model {

inline constexpr QLatin1StringView internalPortsKey("internal_ports");
/// AWS allows 60 inbound rules in a security group, and SSH needs some of them.
inline constexpr qsizetype mostInternalPorts = 50;

/// An entry of `internal_ports`.
struct PortRange
{
    int first = 0;
    int last = 0;
    bool isUdp = false;

    /// Reads 5432, 8000-8010, 53/udp or 80/tcp.
    static std::optional<PortRange> parse(const QString &text);
    /// The shortest text that parse() reads.
    QString text() const;
    QString protocol() const;

    friend auto operator<=>(const PortRange &, const PortRange &) = default;
};

/// The valid entries, sorted, and each once.
QList<PortRange> portRanges(const QStringList &entries);
/// As pending changes and meta-state show them.
QString portsValue(const QList<PortRange> &ports);
/// Whether one such value has a port that an earlier one lacks.
bool opensMorePorts(const QString &before, const QString &after);

schema::Field internalPortsField();

} // namespace csis::model
