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

QString reviewKey(const RunRequest &request, const QString &step)
{
    return targetName(request.target) + u'.' + step;
}

// Prices and power states change by themselves, and sentences depend on the language.
QString forecastDigest(const LoadedTree &tree, const events::Forecast &forecast, const QString &root)
{
    QStringList words{tree.configuration->digest};
    for (const events::PendingItem &item : forecast.items) {
        if (item.root != root)
            continue;
        words << item.name << events::reportedName(item.action) << aws::resourceId(tree.meta, item.ref());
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

gate::Leeway leewayAfter(const Applied &soFar, bool hasDeviated)
{
    using enum gate::Leeway;
    // The run has done some of the reviewed work already, or has had to leave some out.
    if (hasDeviated || !soFar.changedOutsidePlans.isEmpty())
        return Less;
    // An instance lists the size and the tags of its volumes, which another root module has just changed.
    return soFar.hasApplied ? LessFromSameValues : None;
}

QList<gate::Block> blocksOfReviewFile(const RunRequest &request, const RunForecast &forecast,
                                      gate::Leeway leeway, const events::Step &root,
                                      const gate::PlanTerms &terms, const events::Gate &gate,
                                      const QString &planJson)
{
    const std::optional<gate::ReviewedPlans> &file = request.approved;
    if (!file)
        return {};
    const QString key = reviewKey(request, root.id);
    runreview::ApprovedChanges approved{file->planOf(key), leeway};
    runreview::PlannedChanges plan{terms};
    if (file->forecasts.contains(key)) {
        // The file has only a digest, so the current forecast stands for the reviewed one.
        approved.forecast = forecast.changes.items;
        approved.forecastDigest = file->forecasts[key];
        plan.forecastDigest = forecast.digests.value(root.root);
        runreview::GateReview review;
        for (const events::PendingItem &item : forecast.changes.items)
            review.addName(item.kind, item.name);
        plan.items = review.itemsOf(runreview::RootReport{
            .gate = gate, .details = runreview::parsePlanDetails(contentsOf(planJson))});
    }
    return runreview::approvalBlocks(approved, plan);
}

} // namespace csis::runs
