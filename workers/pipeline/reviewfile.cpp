// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/reviewfile.h"

#include "core/aws/removalrecords.h"
#include "core/base/text.h"
#include "core/events/codec.h"
#include "core/runreview/approval.h"
#include "core/runreview/gatereview.h"
#include "workers/runs/planinputs.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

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

QList<gate::Block> unreviewedBlocks(const RunContext &context, const events::Step &root,
                                    const gate::PlanTerms &terms, const events::Gate &gate,
                                    const QString &planJson)
{
    using enum gate::Leeway;
    const std::optional<gate::ReviewedPlans> &file = context.request.approved;
    if (!file)
        return {};
    const QString key = reviewKey(context, root.id);
    // The run has done some of the reviewed work already, or has had to leave some out.
    const bool isRest = context.hasRevoked || !context.changedOutsidePlans.isEmpty() || context.stepFailed;
    // An instance lists the size and the tags of its volumes, which another root module has just changed.
    const gate::Leeway otherwise = context.hasApplied ? LessFromSameValues : None;
    runreview::ApprovedChanges approved{file->planOf(key), isRest ? Less : otherwise};
    runreview::PlannedChanges plan{terms};
    if (file->forecasts.contains(key)) {
        // The file has only a digest, so the current forecast stands for the reviewed one.
        approved.forecast = context.forecast.items;
        approved.forecastDigest = file->forecasts[key];
        plan.forecastDigest = context.forecastDigests.value(root.root);
        runreview::GateReview review;
        for (const events::PendingItem &item : context.forecast.items)
            review.addName(item.kind, item.name);
        plan.items = review.itemsOf(runreview::RootReport{
            .gate = gate, .details = runreview::parsePlanDetails(contentsOf(planJson))});
    }
    return runreview::approvalBlocks(approved, plan);
}

} // namespace csis::runs
