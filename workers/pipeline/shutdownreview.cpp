// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/shutdownreview.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/meta/resources.h"
#include "workers/cloud/pricelist.h"
#include "workers/pipeline/intentcheck.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<QList<model::RemovalRequest>> requestsForAll(const Checkout &checkout,
                                                    const lifecycle::RunOptions &options)
{
    const meta::MetaState &meta = checkout.meta();
    QList<model::ItemRef> items = lifecycle::deployedItems(meta);
    // A failed apply can leave an instance that meta-state has only pinned.
    for (const QString &name : meta.pins.instances.keys()) {
        if (!meta.launchParams.value(name).launched &&
            !lifecycle::isDeployed(meta, {aws::instancesKind, name}) &&
            !meta::Resources(meta).find(aws::instancesKind, name).protect)
            items.prepend({aws::instancesKind, name});
    }
    QList<model::RemovalRequest> requests;
    QStringList problems;
    const auto staysInAws = [&](const QString &instance) {
        return !lifecycle::isDeployed(meta, {aws::instancesKind, instance}) ||
               std::ranges::any_of(requests, [&](const model::RemovalRequest &one) {
                   return one.keep && one.kind == "instance"_L1 && one.name == instance;
               });
    };
    for (const model::ItemRef &item : std::as_const(items)) {
        const bool isInUse = item.kind == aws::storagesKind &&
                             std::ranges::any_of(lifecycle::instancesMounting(meta, item.name), staysInAws);
        const bool isReleased = !checkout.emitted().item(item) &&
                                lifecycle::decideRemoval(checkout.emitted(), meta, options, item).outcome ==
                                    lifecycle::RemovalDecision::Outcome::Keep;
        if (const auto request =
                lifecycle::requestRemoval(checkout.emitted(), meta, item, isInUse || isReleased))
            requests.append(*request);
        else if (lifecycle::isDeployed(meta, item))
            problems.append(request.error().message);
    }
    if (!problems.isEmpty())
        return failure(u"remove.protected"_s, problems.join(u'\n'));
    return requests;
}

StageResult confirmShutdown(const Checkout &checkout, const Observation &seen,
                            const lifecycle::RunOptions &options)
{
    const meta::MetaState &meta = checkout.meta();
    QList<model::ItemRef> deleted;
    for (const model::ItemRef &item : lifecycle::deployedItems(meta)) {
        lifecycle::RemovalDecision decision =
            lifecycle::decideRemoval(checkout.emitted(), meta, options, item);
        if (decision.outcome == lifecycle::RemovalDecision::Outcome::Destroy)
            deleted.append(item);
        decision.reason.clear();
        events::Note note = removalNote(checkout, seen.accounts, seen.emission.roots, decision);
        note.isFinal = lifecycle::isFinalLoss(checkout.emitted(), meta, decision);
        checkout.session.sendNote(note);
    }
    for (const QString &name : meta.launchParams.keys()) {
        if (meta::Resources(meta).find(aws::instancesKind, name).retained)
            checkout.session.note(
                Notice::InstanceRetained,
                offering({tr("Instance %1 is no longer managed, so it stays, with its storages and "
                             "the account's roles. To include it, first bring it back and apply.")
                              .arg(name),
                          {Remedies::undelete(aws::instancesKind, name)}}),
                {.item = {aws::instancesKind, name},
                 .advice = {{}, {Remedies::undelete(aws::instancesKind, name)}}});
    }
    for (const meta::BuildRecord &build : meta.lineage) {
        if (!build.raw[u"external"_s].boolean())
            checkout.session.note(
                Notice::Removal,
                tr("The AMI %1 of image '%2' will be deleted, unless it is released or in use.")
                    .arg(build.buildId, build.series));
    }
    const cost::Estimate saved =
        cost::estimateApplied(checkout.emitted(), meta, cloud::cachedPrices(), deleted);
    if (checkout.request.asksForNames && !saved.items.isEmpty())
        checkout.session.noteDetail(Notice::Removal,
                                    tr("What will be deleted has an estimated cost of %1. Snapshots that are "
                                       "kept are still billed.")
                                        .arg(cost::CostText::amount(saved)));
    const QString &id = checkout.emitted().settings.id;
    if (!checkout.request.asksForNames ||
        checkout.session.askForName(events::Ask::shutdown,
                                    tr("Type the project's name, %1, to shut it down:").arg(id), id))
        return StageResult::Done;
    return checkout.session.report(tr("That is not the project's name. Nothing was deleted."));
}

} // namespace

StageResult requestShutdown(Checkout &checkout, const Observation &seen, lifecycle::RunOptions &options)
{
    const Result<QList<model::RemovalRequest>> requests = requestsForAll(checkout, options);
    if (!requests)
        return checkout.session.block({u"protected"_s, requests.error().message});
    // The steps of the run load the project themselves.
    for (const model::Instance &instance : checkout.emitted().instances)
        options.undeclared.append(u"instance:"_s + instance.name);
    for (const model::Storage &storage : checkout.emitted().storages)
        options.undeclared.append(u"storage:"_s + storage.name);
    checkout.amend([&](config::Configuration &configuration) {
        configuration.storages.clear();
        configuration.instances.clear();
        configuration.settings.removed += *requests;
    });
    return confirmShutdown(checkout, seen, options);
}

} // namespace csis::runs
