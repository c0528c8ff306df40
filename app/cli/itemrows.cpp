// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/itemrows.h"

#include "app/cli/console.h"
#include "core/desk/changesummary.h"
#include "core/desk/reviewtext.h"
#include "core/events/codec.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// The keys of the bootstrap module begin with the name in AWS.
QString bootstrapTitle(const desk::ResourceChange &resource)
{
    const QString name = resource.address.section(u'"', 1, 1).section(u' ', 0, 0);
    if (resource.type.startsWith("aws_iam_"_L1))
        return tr("Role %1").arg(name);
    if (resource.type.startsWith("aws_s3_"_L1))
        return tr("State bucket %1").arg(name);
    if (resource.type == "aws_vpc_endpoint"_L1)
        return tr("VPC endpoint for %1").arg(name.isEmpty() ? u"s3"_s : name);
    if (resource.type == "aws_security_group"_L1)
        return tr("Security groups");
    return resource.type == "aws_budgets_budget"_L1 ? tr("Monthly budget") : resource.address;
}

QJsonObject costJson(const cost::Difference &cost)
{
    return {{u"monthly"_s, qRound64(cost.monthly * 100) / 100.0},
            {u"adds_usage"_s, cost.addsUsage},
            {u"has_unknown"_s, cost.hasUnknown}};
}

} // namespace

bool isIncidental(const desk::ItemChanges &shared, const desk::Review &review)
{
    using enum desk::ReviewAction;
    const auto follows = [&](const desk::ResourceChange &resource) {
        return (resource.action == Create || resource.action == Destroy) &&
               std::ranges::any_of(review.items, [&](const desk::ItemChanges &one) {
                   return one.root == shared.root && !one.item.kind.isEmpty() &&
                          one.action == resource.action;
               });
    };
    return shared.item.kind.isEmpty() && !shared.blocked && !shared.isExposed &&
           std::ranges::all_of(shared.resources, follows);
}

QList<ItemRow> itemRowsOf(const desk::Review &review)
{
    QList<ItemRow> rows;
    for (const desk::ItemChanges &item : review.items) {
        if (item.applied || item.resources.isEmpty() || isIncidental(item, review))
            continue;
        if (review.kind != events::RunKind::Bootstrap) {
            rows.append({desk::ReviewText::item(item.item), item.root, item.action, item.resources});
            continue;
        }
        // A policy or a setting that comes or goes by itself updates its role or bucket.
        const desk::ResourceChange &resource = item.resources.first();
        const bool isPart = (resource.type.startsWith("aws_iam_"_L1) && resource.type != "aws_iam_role"_L1) ||
                            resource.type.startsWith("aws_s3_bucket_"_L1);
        const QString title = bootstrapTitle(resource);
        const auto known = std::ranges::find(rows, title, &ItemRow::title);
        ItemRow &row = known == rows.end() ? rows.emplace_back(title, item.root) : *known;
        row.resources += item.resources;
        if (!isPart)
            row.action = item.action;
    }
    return rows;
}

QJsonObject reviewJson(const desk::Review &review)
{
    constexpr std::array actions{"destroy"_L1, "replace"_L1, "forget"_L1, "update"_L1,
                                 "create"_L1,  "import"_L1,  "move"_L1};
    QJsonArray changes;
    for (const desk::SummaryLine &line : review.summary)
        changes.append(QJsonObject{{u"kind"_s, line.item.kind},
                                   {u"name"_s, line.item.name},
                                   {u"action"_s, actions.at(std::size_t(line.action))},
                                   {u"text"_s, desk::ChangeSummary::text(line)},
                                   {u"planned"_s, line.isPlanned},
                                   {u"applied"_s, line.applied},
                                   {u"cost"_s, costJson(line.cost)}});
    QJsonObject roots;
    for (const events::Gate &gate : review.gates)
        roots.insert(gate.root, events::toJson(gate));
    QJsonArray resources;
    for (const desk::DeployedResource &one : review.resources)
        resources.append(
            QJsonObject{{u"kind"_s, one.item.kind}, {u"name"_s, one.item.name}, {u"id"_s, one.id}});
    const QJsonValue passed =
        roots.isEmpty() ? QJsonValue() : std::ranges::all_of(review.gates, &events::Gate::passed);
    return {{u"changes"_s, changes},
            {u"gate"_s, QJsonObject{{u"passed"_s, passed}, {u"roots"_s, roots}}},
            {u"cost"_s, review.cost ? costJson(*review.cost) : QJsonValue()},
            {u"resources"_s, resources}};
}

} // namespace csis::cli
