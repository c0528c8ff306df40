// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/reviewfile.h"

#include "core/aws/removalrecords.h"
#include "core/base/text.h"
#include "core/events/codec.h"
#include "core/runreview/approval.h"
#include "core/runreview/gatereview.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QStringList unexpectedItems(const RunContext &context, const events::Gate &gate, const QString &planJson)
{
    runreview::GateReview review;
    for (const events::PendingItem &item : context.forecast.items)
        review.addName(item.kind, item.name);
    QStringList names;
    for (const runreview::ItemChanges &item : review.itemsOf(runreview::RootReport{
             .gate = gate, .details = runreview::parsePlanDetails(contentsOf(planJson))})) {
        if (!runreview::isExpected(context.forecast.items, item))
            names.append(item.item.name);
    }
    return names;
}

} // namespace

QString reviewKey(const RunContext &context, const QString &step)
{
    return targetName(context.request.target) + u'.' + step;
}

// Prices and power states change by themselves, and sentences depend on the language.
QString forecastDigest(const RunContext &context, const QString &root)
{
    QStringList words{context.tree.configuration->digest};
    for (const events::PendingItem &item : context.forecast.items) {
        if (item.root != root)
            continue;
        words << item.name << events::reportedName(item.action)
              << aws::resourceId(context.tree.meta, item.ref());
        for (const SettingChange &change : item.settings) {
            // Approvals of earlier versions lack these, and the configuration's digest covers them.
            const bool isOnlyShown = item.action == events::PendingItem::Action::Create &&
                                     (change.key == "schedule"_L1 || change.key == "idle_stop"_L1);
            if (!isOnlyShown)
                words << change.owner << change.key << change.before << change.after;
        }
    }
    return sha256Hex(words.join(u'\n').toUtf8());
}

QList<gate::Block> unreviewedBlocks(const RunContext &context, const lifecycle::Root &root,
                                    const gate::PlanTerms &terms, const events::Gate &gate,
                                    const QString &planJson)
{
    const std::optional<gate::ReviewedPlans> &approved = context.request.approved;
    const QString key = reviewKey(context, root.lifecycle + u'.' + root.name);
    std::optional<gate::Block> block = approved ? approved->check(key, terms) : std::nullopt;
    if (!block)
        return {};
    const gate::PlanTerms reviewed = approved->roots.value(key);
    // The run has done some of the reviewed work already, or has had to leave some out.
    const bool isRest = context.hasRevoked || !context.changedOutsidePlans.isEmpty() || context.stepFailed;
    // An instance lists the size and the tags of its volumes, which another root module has just changed.
    const bool followsApply = context.hasApplied && gate::startsFromSameValues(terms, reviewed);
    if ((isRest || followsApply) && gate::isWithin(terms, reviewed))
        return {};
    if (!approved->forecasts.contains(key))
        return {*block};
    if (approved->forecasts[key] != context.forecastDigests.value(root.name))
        block->message = tr("NOT REVIEWED: the configuration or what is deployed has changed since the "
                            "review. Plan again and review that plan.");
    else if (const QStringList names = unexpectedItems(context, gate, planJson); !names.isEmpty())
        block->message = tr("NOT REVIEWED: the plan goes beyond the reviewed changes of %1. Plan again and "
                            "review that plan.")
                             .arg(names.join(u", "_s));
    else
        return {};
    return {*block};
}

} // namespace csis::runs
