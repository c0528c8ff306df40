// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

namespace csis::model {

inline constexpr QLatin1StringView sshFromKey("ssh_from");
inline constexpr QLatin1StringView anywhereWord("anywhere");
/// AWS allows 60 inbound rules in a security group.
inline constexpr qsizetype mostSshRanges = 60;

/// An entry of `ssh_from`: a range of IPv4 addresses.
struct AddressRange
{
    quint32 address = 0;
    int prefix = 0;

    /// Reads 192.0.2.0/24, 192.0.2.7 or `anywhere`. `address` may still have bits beyond the prefix.
    static std::optional<AddressRange> parse(const QString &text);
    AddressRange network() const;
    /// In CIDR notation.
    QString text() const;
    /// No traffic from the internet has such a source.
    bool isPrivate() const;
    /// RFC 5737 reserves it for documentation.
    bool isExample() const;
    /// No institution has more than a /8, and two halves must not get around the decision for `anywhere`. The
    /// instance module has the same limit.
    bool isEveryone() const;

    friend auto operator<=>(const AddressRange &, const AddressRange &) = default;
};

/// Why an entry is not valid, or nothing.
QString checkSshRange(const QString &instance, const QString &entry);
/// The valid entries in CIDR notation, sorted, and each once.
QStringList sshRanges(const QStringList &entries);
bool admitsEveryone(const QStringList &ranges);

} // namespace csis::model
