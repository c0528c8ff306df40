// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/intentcheck.h"

#include "core/aws/addresses.h"
#include "core/operations/planchecks.h"
#include "workers/cloud/requests.h"
#include "workers/instances/snapshots.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isTerminated(const Checkout &checkout, const AccountIds &accounts, const QList<lifecycle::Root> &roots,
                  const lifecycle::RemovalDecision &removal)
{
    const auto root = std::ranges::find_if(roots, [&](const lifecycle::Root &one) {
        return one.sanctions.contains(aws::moduleAddress(removal.item));
    });
    if (root == roots.end() || removal.id.isEmpty() || accounts.value(root->runtime).isEmpty())
        return false;
    const auto *runtime =
        checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root->runtime);
    if (!runtime)
        return false;
    const auto found = process::aside([&] {
        return checkout.clientOf(*runtime).and_then([&](const cloud::AwsClient &client) {
            return cloud::describeInstances(client, cloud::ec2Filters({{u"instance-id"_s, removal.id}}));
        });
    });
    return found &&
           (found->isEmpty() || found->first()["instanceState"_L1]["name"_L1].text == "terminated"_L1);
}

} // namespace

events::Note removalNote(const Checkout &checkout, const AccountIds &accounts,
                         const QList<lifecycle::Root> &roots, const lifecycle::RemovalDecision &removal)
{
    const QString &name = removal.item.name;
    const auto alreadyGone = [&](const QString &text) {
        return events::makeNote(Notice::AlreadyGone, text, {.item = removal.item});
    };
    if (removal.item.kind == aws::instancesKind && isTerminated(checkout, accounts, roots, removal))
        return alreadyGone(tr("The instance '%1' (%2) is already terminated, so no snapshot is taken.")
                               .arg(name, removal.id));
    if (removal.item.kind != "storages"_L1 ||
        !process::aside([&] { return isVolumeLost(checkout.tree(), name); }).value_or(false)) {
        events::Note note = events::makeNote(
            Notice::Removal, lifecycle::describeRemoval(checkout.emitted(), checkout.meta(), removal),
            {.item = removal.item});
        note.isDetail = true;
        return note;
    }
    const Result<QList<StorageSnapshot>> snapshots =
        process::aside([&] { return listSnapshots(checkout.tree(), name); });
    const QString gone = tr("The volume of storage '%1' (%2) is already gone, so no snapshot is taken.")
                             .arg(name, removal.id) +
                         u' ';
    if (!snapshots)
        return alreadyGone(gone + snapshots.error().message);
    return alreadyGone(gone + (snapshots->isEmpty()
                                   ? tr("It has no snapshot.")
                                   : tr("Its newest snapshot is %1.").arg(snapshots->first().snapshot.id)));
}

StageResult checkIntent(const Checkout &checkout, const AccountIds &accounts, Decisions &decisions)
{
    const lifecycle::IntentReview review =
        lifecycle::reviewIntent(checkout.emitted(), checkout.meta(), decisions.options);
    StageResult result = StageResult::Done;
    for (const lifecycle::Block &block :
         review.blocks +
             operations::attachmentBlocks(decisions.emission.roots, checkout.emitted(), checkout.meta())) {
        const bool isCovered =
            checkout.request.plans() &&
            std::ranges::any_of(block.items, std::bind_front(&RunRequest::covers, &checkout.request));
        // A plan goes on, to show the destroy. An apply could change another root module before the gate sees
        // it.
        if (isCovered && block.id == "missing"_L1 && checkout.request.stopsAtGate())
            decisions.lateBlocks.append(block);
        else if (isCovered)
            result = checkout.blockOrWarn(block);
        else
            checkout.session.warn(Notice::WouldBlock, block.message,
                                  {.item = block.items.value(0), .advice = block.advice});
    }
    decisions.removals = review.removals;
    if (result != StageResult::Done || !checkout.request.plans() || checkout.request.isShutdown)
        return result;
    for (const lifecycle::RemovalDecision &removal : review.removals) {
        if (checkout.request.covers(removal.item) && lifecycle::isDeployed(checkout.meta(), removal.item) &&
            removal.outcome != lifecycle::RemovalDecision::Outcome::Undecided)
            checkout.session.sendNote(removalNote(checkout, accounts, decisions.emission.roots, removal));
    }
    return StageResult::Done;
}

} // namespace csis::runs
