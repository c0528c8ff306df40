// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/sshranges.h"

#include "core/model/describecommon.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

constexpr int addressBits = 32;
constexpr int octetBits = 8;
constexpr quint32 largestOctet = 255;

} // namespace

std::optional<AddressRange> AddressRange::parse(const QString &text)
{
    // Some programs read a leading zero as octal.
    static const QRegularExpression form(
        uR"(\A(0|[1-9]\d{0,2})\.((?1))\.((?1))\.((?1))(?:/(0|[1-9]\d?))?\z)"_s);
    constexpr int prefixGroup = 5;
    if (text.trimmed().compare(anywhereWord, Qt::CaseInsensitive) == 0)
        return AddressRange();
    const QRegularExpressionMatch match = form.match(text.trimmed());
    AddressRange range{0, match.hasCaptured(prefixGroup) ? match.captured(prefixGroup).toInt() : addressBits};
    if (!match.hasMatch() || range.prefix > addressBits)
        return std::nullopt;
    for (int group = 1; group < prefixGroup; ++group) {
        const quint32 octet = match.captured(group).toUInt();
        if (octet > largestOctet)
            return std::nullopt;
        range.address = (range.address << octetBits) | octet;
    }
    return range;
}

AddressRange AddressRange::network() const
{
    return {prefix == 0 ? 0 : address >> (addressBits - prefix) << (addressBits - prefix), prefix};
}

QString AddressRange::text() const
{
    QStringList octets;
    for (int shift = addressBits - octetBits; shift >= 0; shift -= octetBits)
        octets.append(QString::number((address >> shift) & largestOctet));
    return octets.join(u'.') + u'/' + QString::number(prefix);
}

static bool isInBlocks(const AddressRange &range, const QStringList &blocks)
{
    return std::ranges::any_of(blocks, [&range](const QString &text) {
        const AddressRange block = AddressRange::parse(text).value_or(AddressRange());
        return range.prefix >= block.prefix && AddressRange{range.address, block.prefix}.network() == block;
    });
}

bool AddressRange::isPrivate() const
{
    return isInBlocks(*this, {u"10.0.0.0/8"_s, u"100.64.0.0/10"_s, u"127.0.0.0/8"_s, u"169.254.0.0/16"_s,
                              u"172.16.0.0/12"_s, u"192.168.0.0/16"_s});
}

bool AddressRange::isExample() const
{
    return isInBlocks(*this, {u"192.0.2.0/24"_s, u"198.51.100.0/24"_s, u"203.0.113.0/24"_s});
}

bool AddressRange::isEveryone() const
{
    return prefix < octetBits;
}

QString checkSshRange(const QString &instance, const QString &entry)
{
    constexpr qsizetype longestShown = 100;
    const std::optional<AddressRange> range = AddressRange::parse(entry);
    if (!range && entry.count(u':') > 1)
        return Say::tr("instance '%1': ssh_from has the IPv6 range '%2', but the instance's address is IPv4. "
                       "Write the IPv4 range of that network.")
            .arg(instance, entry.left(longestShown));
    if (!range)
        return Say::tr(
                   "instance '%1': '%2' is not an address range. Write one such as 192.0.2.0/24, a single "
                   "address such as 192.0.2.7, or `anywhere`.")
            .arg(instance, entry.left(longestShown));
    if (range->network() != *range)
        return Say::tr(
                   "instance '%1': %2 is not the start of a range. Write %3 for the whole range, or %4 for "
                   "that address alone.")
            .arg(instance, range->text(), range->network().text(), range->text().section(u'/', 0, 0));
    return {};
}

QStringList sshRanges(const QStringList &entries)
{
    QStringList ranges;
    for (const QString &entry : entries) {
        if (const std::optional<AddressRange> range = AddressRange::parse(entry);
            range && range->network() == *range)
            ranges.append(range->text());
    }
    ranges.sort();
    ranges.removeDuplicates();
    return ranges;
}

bool admitsEveryone(const QStringList &ranges)
{
    return std::ranges::any_of(ranges, [](const QString &text) {
        const std::optional<AddressRange> range = AddressRange::parse(text);
        return range && range->isEveryone();
    });
}

} // namespace csis::model
