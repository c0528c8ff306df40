// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/reviewjson.h"

#include "core/events/codec.h"
#include "core/runreview/reviewtext.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QJsonObject costJson(const cost::Difference &cost)
{
    return {{u"monthly"_s, qRound64(cost.monthly * 100) / 100.0},
            {u"adds_usage"_s, cost.addsUsage},
            {u"has_unknown"_s, cost.hasUnknown}};
}

} // namespace

QJsonObject reviewJson(const runreview::Review &review)
{
    constexpr std::array actions{"destroy"_L1, "replace"_L1, "forget"_L1, "update"_L1,
                                 "create"_L1,  "import"_L1,  "move"_L1};
    QJsonArray changes;
    for (const runreview::ChangeRow &row : review.rows + review.incidentalRows) {
        if (row.isInRun)
            changes.append(QJsonObject{{u"kind"_s, row.item.kind},
                                       {u"name"_s, row.item.name},
                                       {u"action"_s, actions.at(std::size_t(row.action))},
                                       {u"text"_s, runreview::ReviewText::line(row)},
                                       {u"planned"_s, row.isPlanned},
                                       {u"applied"_s, row.isApplied},
                                       {u"cost"_s, costJson(row.cost)}});
    }
    QJsonObject roots;
    for (const events::Gate &gate : review.gates)
        roots.insert(gate.root, events::toJson(gate));
    QJsonArray resources;
    for (const runreview::DeployedResource &one : review.resources)
        resources.append(
            QJsonObject{{u"kind"_s, one.item.kind}, {u"name"_s, one.item.name}, {u"id"_s, one.id}});
    QJsonObject skipped;
    for (const events::Skipped &one : review.skipped)
        skipped.insert(one.root, one.what == events::Skipped::What::Plan ? u"plan"_s : u"refresh"_s);
    const QJsonValue passed =
        roots.isEmpty() ? QJsonValue() : std::ranges::all_of(review.gates, &events::Gate::passed);
    return {{u"changes"_s, changes},
            {u"gate"_s, QJsonObject{{u"passed"_s, passed}, {u"roots"_s, roots}}},
            {u"skipped"_s, skipped},
            {u"cost"_s, review.cost ? costJson(*review.cost) : QJsonValue()},
            {u"resources"_s, resources}};
}

} // namespace csis::cli
