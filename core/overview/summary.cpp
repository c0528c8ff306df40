// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/summary.h"

#include "core/overview/budgetattention.h"
#include "core/overview/grouping.h"
#include "core/overview/savings.h"

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

Totals totalsOf(const QList<DeployedRow> &rows)
{
    Totals totals;
    double hourly = 0;
    bool isPriced = true;
    for (const DeployedRow &row : rows) {
        if (row.isInstance()) {
            ++totals.instances;
            totals.running += int(row.isRunning());
            totals.unknown += int(row.state.isEmpty() || row.state == "unknown"_L1);
            hourly += row.isRunning() ? row.hourly.value_or(0) : 0;
            isPriced &= !row.isRunning() || row.hourly.has_value();
        }
        if (row.state == "missing"_L1 || row.state == "terminated"_L1 ||
            !(row.isInstance() || row.isVolume()))
            continue;
        isPriced &= row.monthly.has_value();
        if (row.isVolume() && row.monthly)
            hourly += row.monthly->monthly / cost::hoursPerMonth;
        for (const cost::CostLine &line :
             row.isInstance() && row.monthly ? row.monthly->lines : QList<cost::CostLine>())
            hourly +=
                line.meter == cost::Meter::Volume ? line.monthly().value_or(0) / cost::hoursPerMonth : 0;
    }
    if (isPriced && totals.unknown == 0)
        totals.hourly = hourly;
    return totals;
}

} // namespace

QJsonObject Totals::toJson() const
{
    constexpr double precision = 1e6;
    return {{u"instances"_s, instances},
            {u"running"_s, running},
            {u"unknown"_s, unknown},
            {u"hourly"_s, hourly ? QJsonValue(std::round(*hourly * precision) / precision) : QJsonValue()}};
}

const DeployedRow *Summary::row(const model::ItemRef &item) const
{
    const auto found = std::ranges::find(rows, item, &DeployedRow::item);
    return found == rows.end() ? nullptr : &*found;
}

const Attention *Summary::attentionOf(const model::ItemRef &item) const
{
    const auto found =
        std::ranges::find_if(attention, [&](const Attention &one) { return one.isAbout(item); });
    return found == attention.end() ? nullptr : &*found;
}

Condition::State Summary::stateOf(const DeployedRow &row) const
{
    using enum Condition::State;
    const auto found =
        std::ranges::find_if(attention, [&](const Attention &one) { return one.affects(row.item); });
    if (found != attention.end() && found->isProblem())
        return found->level == Attention::Level::Error ? Error : Warning;
    const bool lacksReport =
        row.state == "running"_L1 && row.canReport && !Condition::hasRecentReport(facts, row);
    const bool isKnown = !row.state.isEmpty() && row.state != "unknown"_L1;
    return isKnown && !lacksReport && condition.checked.contains(Condition::Check::Settings) ? Ok : Unchecked;
}

Summary summarize(Facts facts)
{
    Summary summary{std::move(facts)};
    summary.rows = deployedRows(summary.facts);
    summary.totals = totalsOf(summary.rows);
    summary.people = peopleRows(summary.facts, summary.rows);
    summary.outlook = costOutlook(summary.facts, summary.rows);
    summary.attention = findAttention(summary.facts, summary.rows, summary.people) +
                        findBudgetProblems(summary.facts, summary.outlook) +
                        findSavings(summary.facts, summary.rows);
    std::ranges::stable_sort(summary.attention, {}, &Attention::level);
    summary.lines = groupedByKind(summary.attention);
    summary.condition = Condition::of(summary.facts, summary.rows, summary.lines, summary.outlook);
    summary.switchSteps = switchSteps(summary.facts);
    return summary;
}

} // namespace csis::overview
