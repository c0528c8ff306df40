// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/internalports.h"

#include "core/base/settingchange.h"
#include "core/model/describecommon.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

QString checkPortRange(const QString &, const QString &value)
{
    return PortRange::parse(value)
               ? QString()
               : Say::tr("'%1' is not a port; write a number from 1 to 65535, a range such as 8000-8010, or "
                         "a UDP port such as 53/udp")
                     .arg(value.left(100));
}

} // namespace

std::optional<PortRange> PortRange::parse(const QString &text)
{
    constexpr int highest = 65535;
    static const QRegularExpression form(uR"(\A([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?(?:/tcp|/(udp))?\z)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = form.match(text);
    const PortRange range{match.captured(1).toInt(), match.captured(match.hasCaptured(2) ? 2 : 1).toInt(),
                          match.hasCaptured(3)};
    if (!match.hasMatch() || range.first > range.last || range.last > highest)
        return std::nullopt;
    return range;
}

QString PortRange::text() const
{
    const QString numbers = first == last ? QString::number(first) : u"%1-%2"_s.arg(first).arg(last);
    return isUdp ? QString(numbers + u"/udp"_s) : numbers;
}

QString PortRange::protocol() const
{
    return isUdp ? u"udp"_s : u"tcp"_s;
}

QList<PortRange> portRanges(const QStringList &entries)
{
    std::set<PortRange> ranges;
    for (const QString &entry : entries) {
        if (const std::optional<PortRange> range = PortRange::parse(entry))
            ranges.insert(*range);
    }
    return {ranges.begin(), ranges.end()};
}

QString portsValue(const QList<PortRange> &ports)
{
    QStringList texts;
    for (const PortRange &range : ports)
        texts.append(range.text());
    return listValue(texts);
}

bool opensMorePorts(const QString &before, const QString &after)
{
    const QList<PortRange> open = portRanges(entriesOfListValue(before));
    return std::ranges::any_of(portRanges(entriesOfListValue(after)), [&](PortRange rest) {
        for (const PortRange &range : open) { // sorted, so each can only cover the start of what is left
            if (range.isUdp == rest.isUdp && range.first <= rest.first)
                rest.first = std::max(rest.first, range.last + 1);
        }
        return rest.first <= rest.last;
    });
}

Field internalPortsField()
{
    return {.name = internalPortsKey,
            .type = FieldType::TextList,
            .mayBeEncrypted = false,
            .doc =
                Say::tr("Ports that are open between the project's instances, and to nothing else, such as "
                        "5432, 8000-8010 or 53/udp."),
            .check = checkPortRange,
            .form = {Say::tr("Ports between the instances"), Section::General}};
}

} // namespace csis::model
