// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/removalreview.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/lifecycle/revocations.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

void findProofs(Checkout &checkout, const Observation &seen, lifecycle::RunOptions &options)
{
    lifecycle::RunOptions proven = options;
    proven.proofs.reset();
    QList<model::ItemRef> items = lifecycle::pendingRemovals(checkout.emitted(), checkout.meta());
    items.removeIf([&](const model::ItemRef &item) {
        const auto outcome = [&](const lifecycle::RunOptions &assumed) {
            return lifecycle::decideRemoval(checkout.emitted(), checkout.meta(), assumed, item).outcome;
        };
        return outcome(proven) == outcome(options);
    });
    if (!items.isEmpty())
        *options.proofs = process::aside(
            [&] { return checkout.evidence().prove(checkout.tree(), items, seen.sharedRecords); });
    if (const auto undone = lifecycle::undoneRevocations(checkout.emitted(), checkout.meta());
        !undone.isEmpty())
        options.proofs->insert(
            process::aside([&] { return checkout.evidence().prove(checkout.tree(), undone); }));
    if (const QString &problem = checkout.evidence().history().problem(); !problem.isEmpty())
        checkout.session.note(
            Notice::HistoryUnread,
            byReader(problem, tr("This is a shallow clone, and its history could not be fetched. "
                                 "Check the connection to the shared repository, and try again.")));
    saveSightings(checkout);
}

void saveSightings(Checkout &checkout)
{
    if (checkout.request.keepsMetaState() || checkout.request.isSpeculative())
        return;
    if (const Result<void> saved = checkout.evidence().save(checkout.meta()); !saved)
        checkout.session.warn(Notice::NotRecorded, saved.error().message);
}

void saveRevocations(Checkout &checkout)
{
    if (const Result<void> saved = checkout.evidence().saveRevocations(checkout.tree()); !saved)
        checkout.session.warn(Notice::NotRecorded, saved.error().message);
}

void askForNames(Checkout &checkout, lifecycle::RunOptions &options)
{
    const lifecycle::IntentReview review =
        lifecycle::reviewIntent(checkout.emitted(), checkout.meta(), options);
    if (std::ranges::any_of(review.blocks, [](const lifecycle::Block &block) {
            return block.id != "missing"_L1 && block.id != "revoked"_L1;
        }))
        return;
    for (const auto &revoked :
         lifecycle::unconfirmedRestorations(checkout.emitted(), checkout.meta(), options)) {
        const QString &user = revoked.first().user;
        const QString prompt =
            lifecycle::describeRevocations(revoked, checkout.emitted(), checkout.meta()) + u'\n' +
            (aws::isRoleGrant(revoked.first())
                 ? tr("Type %1 to grant it again, or press Enter for other choices:").arg(user)
                 : tr("Type the user's name to grant it again, or press Enter for other choices:"));
        if (!checkout.request.covers({aws::instancesKind, {}}))
            break;
        if (!checkout.session.askForName(u"restore."_s + user, prompt, user))
            return;
        options.restoredUsers.append(user);
    }
    QList<model::RemovalRequest> requests;
    for (const lifecycle::RemovalDecision &removal : review.removals) {
        const model::ItemRef &item = removal.item;
        if (removal.outcome != lifecycle::RemovalDecision::Outcome::Undecided ||
            !checkout.request.covers(item) || !lifecycle::isDeployed(checkout.meta(), item))
            continue;
        const QString prompt = tr("The %1 (%2) is deployed, but no longer declared. %3\nType its name to "
                                  "delete it, or press Enter for other choices:")
                                   .arg(lifecycle::describeItem(item), removal.id, removal.reason);
        if (!checkout.session.askForName(u"delete."_s + removal.id, prompt, item.name))
            return;
        requests.append({item.kind.chopped(1), item.name, removal.id});
    }
    if (!requests.isEmpty())
        checkout.amend(
            [&](config::Configuration &configuration) { configuration.settings.removed += requests; });
}

} // namespace csis::runs
