// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/tiletexts.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::OverviewText;

Tile::Content TileTexts::running() const
{
    const auto &[instances, running, unknown, hourly] = m_summary.totals;
    if (instances > 0 && unknown == instances)
        return {.value = tr("Not known"), .role = look::Role::Muted};
    return {.value = instances == 0 ? tr("No instances") : tr("%1 of %2").arg(running).arg(instances),
            .detail = hourly ? tr("%1 an hour").arg(cost::CostText::money(*hourly)) : QString(),
            .note = unknown > 0                 ? tr("%1 not known").arg(unknown)
                    : m_summary.facts.isSandbox ? tr("simulated, and free")
                                                : QString(),
            .role = plainRole()};
}

Tile::Content TileTexts::month() const
{
    const overview::CostOutlook &outlook = m_summary.outlook;
    Tile::Content content{.value =
                              m_summary.facts.usage.read.isValid() ? tr("Not known") : tr("Not read yet"),
                          .role = look::Role::Muted};
    // The budget is the whole account's, so what AWS reports for that counts against it.
    const std::optional<double> spent =
        outlook.accountSpent > outlook.soFar ? outlook.accountSpent : outlook.soFar;
    if (!spent)
        return content;
    const bool isEstimate = spent == outlook.soFar;
    const QString amount =
        (outlook.isPartial && isEstimate ? tr("over %1") : u"%1"_s).arg(OverviewText::roughly(*spent));
    content.value =
        outlook.limit ? tr("%1 of %2").arg(amount, OverviewText::roughly(*outlook.limit)) : amount;
    content.role = plainRole();
    if (!isEstimate)
        content.detail = tr("billed to the whole account");
    else if (outlook.forecast)
        content.detail = tr("about %1 by the month's end").arg(OverviewText::roughly(*outlook.forecast));
    if (outlook.limit > 0)
        content.share = *spent / outlook.limit.value_or(1);
    else
        content.note = tr("an estimate; there is no budget");
    for (const overview::Attention &one : m_summary.attention) {
        if (one.id.startsWith("budget."_L1))
            content.role =
                one.level == overview::Attention::Level::Error ? look::Role::Error : look::Role::Warning;
    }
    return content;
}

Tile::Content TileTexts::people() const
{
    QSet<QString> loggedIn;
    int asked = 0;
    int silent = 0;
    for (const overview::DeployedRow &row : m_summary.rows) {
        if (!row.isInstance() || !row.isRunning())
            continue;
        ++(row.loggedIn ? asked : silent);
        for (const QString &name : row.loggedIn.value_or(QStringList()))
            loggedIn.insert(name);
    }
    const auto keyless = int(std::ranges::count_if(m_summary.people, &overview::PersonRow::lacksKey));
    const bool isUnknown = (silent > 0 && asked == 0) || m_summary.totals.unknown > 0;
    QString detail =
        m_summary.facts.hasProject ? tr("%1 in the project").arg(m_summary.people.size()) : QString();
    QString note = keyless > 0 ? tr("%1 without a key").arg(keyless) : QString();
    if (silent > 0 && !isUnknown)
        (note.isEmpty() ? note : detail) = tr("not known on %1 of %2").arg(silent).arg(silent + asked);
    return {.value = isUnknown ? tr("Not known") : tr("%1 logged in").arg(loggedIn.size()),
            .detail = detail,
            .note = note,
            .role = isUnknown ? look::Role::Muted : plainRole()};
}

Tile::Content TileTexts::checked() const
{
    const overview::Condition &condition = m_summary.condition;
    const auto [icon, role] = symbol(condition.state);
    return {condition.headline(), condition.checkedText(), condition.uncheckedText(), {}, icon, role};
}

std::pair<QString, look::Role> TileTexts::symbol(overview::Condition::State state)
{
    using enum overview::Condition::State;
    switch (state) {
    case Error:
        return {u"error"_s, look::Role::Error};
    case Warning:
        return {u"warning"_s, look::Role::Warning};
    case Ok:
        return {u"ok"_s, look::Role::Ok};
    default:
        return {u"help"_s, look::Role::Muted};
    }
}

} // namespace csis::shell
