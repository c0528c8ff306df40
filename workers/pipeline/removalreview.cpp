// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/removalreview.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/revocations.h"
#include "core/meta/resources.h"
#include "workers/cloud/pricelist.h"
#include "workers/pipeline/runchecks.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

using RemovalOutcome = lifecycle::RemovalDecision::Outcome;

RemovalReview::RemovalReview(RunContext &run) : m_run(run), m_evidence(run.tree, run.history()) {}

void RemovalReview::findProofs()
{
    const lifecycle::RunOptions unproven = m_run.options();
    lifecycle::RunOptions proven = unproven;
    proven.proofs.reset();
    QList<model::ItemRef> items = lifecycle::pendingRemovals(*m_run.emitted, m_run.tree.meta);
    items.removeIf([&](const model::ItemRef &item) {
        const auto outcome = [&](const lifecycle::RunOptions &options) {
            return lifecycle::decideRemoval(*m_run.emitted, m_run.tree.meta, options, item).outcome;
        };
        return outcome(proven) == outcome(unproven);
    });
    if (!items.isEmpty())
        m_run.proofs =
            process::aside([&] { return m_evidence.prove(m_run.tree, items, m_run.sharedRecords); });
    if (const auto undone = lifecycle::undoneRevocations(*m_run.emitted, m_run.tree.meta); !undone.isEmpty())
        m_run.proofs.insert(process::aside([&] { return m_evidence.prove(m_run.tree, undone); }));
    if (const QString &problem = m_evidence.history().problem(); !problem.isEmpty())
        m_run.note(Notice::HistoryUnread,
                   byReader(problem, tr("This is a shallow clone, and its history could not be fetched. "
                                        "Check the connection to the shared repository, and try again.")));
    saveSightings();
}

void RemovalReview::saveSightings() const
{
    if (m_run.request.keepsMetaState() || m_run.request.isSpeculative())
        return;
    if (const Result<void> saved = m_evidence.save(m_run.tree.meta); !saved)
        m_run.warn(Notice::NotRecorded, saved.error().message);
}

void RemovalReview::saveRevocations() const
{
    if (const Result<void> saved = m_evidence.saveRevocations(m_run.tree); !saved)
        m_run.warn(Notice::NotRecorded, saved.error().message);
}

void RemovalReview::askForNames()
{
    const lifecycle::IntentReview review =
        lifecycle::reviewIntent(*m_run.emitted, m_run.tree.meta, m_run.options());
    if (std::ranges::any_of(review.blocks, [](const lifecycle::Block &block) {
            return block.id != "missing"_L1 && block.id != "revoked"_L1;
        }))
        return;
    for (const auto &revoked :
         lifecycle::unconfirmedRestorations(*m_run.emitted, m_run.tree.meta, m_run.options())) {
        const QString &user = revoked.first().user;
        const QString prompt =
            lifecycle::describeRevocations(revoked, *m_run.emitted, m_run.tree.meta) + u'\n' +
            (aws::isRoleGrant(revoked.first())
                 ? tr("Type %1 to grant it again, or press Enter for other choices:").arg(user)
                 : tr("Type the user's name to grant it again, or press Enter for other choices:"));
        if (!m_run.covers({aws::instancesKind, {}}))
            break;
        if (!m_run.askForName(u"restore."_s + user, prompt, user))
            return;
        m_run.request.restoredUsers.append(user);
    }
    QList<model::RemovalRequest> requests;
    for (const lifecycle::RemovalDecision &removal : review.removals) {
        const model::ItemRef &item = removal.item;
        if (removal.outcome != RemovalOutcome::Undecided || !m_run.covers(item) ||
            !lifecycle::isDeployed(m_run.tree.meta, item))
            continue;
        const QString prompt = tr("The %1 (%2) is deployed, but no longer declared. %3\nType its name to "
                                  "delete it, or press Enter for other choices:")
                                   .arg(lifecycle::describeItem(item), removal.id, removal.reason);
        if (!m_run.askForName(u"delete."_s + removal.id, prompt, item.name))
            return;
        requests.append({item.kind.chopped(1), item.name, removal.id});
    }
    if (!requests.isEmpty())
        m_run.amend(
            [&](config::Configuration &configuration) { configuration.settings.removed += requests; });
}

Result<QList<model::RemovalRequest>> RemovalReview::requestsForAll() const
{
    const meta::MetaState &meta = m_run.tree.meta;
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
        const bool isReleased =
            !m_run.emitted->item(item) &&
            lifecycle::decideRemoval(*m_run.emitted, meta, m_run.options(), item).outcome ==
                RemovalOutcome::Keep;
        if (const auto request = lifecycle::requestRemoval(*m_run.emitted, meta, item, isInUse || isReleased))
            requests.append(*request);
        else if (lifecycle::isDeployed(meta, item))
            problems.append(request.error().message);
    }
    if (!problems.isEmpty())
        return failure(u"remove.protected"_s, problems.join(u'\n'));
    return requests;
}

StageResult RemovalReview::requestAll()
{
    const Result<QList<model::RemovalRequest>> requests = requestsForAll();
    if (!requests)
        return m_run.block({u"protected"_s, requests.error().message});
    // The steps of the run load the project themselves.
    for (const model::Instance &instance : m_run.emitted->instances)
        m_run.request.undeclare.append(u"instance:"_s + instance.name);
    for (const model::Storage &storage : m_run.emitted->storages)
        m_run.request.undeclare.append(u"storage:"_s + storage.name);
    m_run.commit.clear();
    m_run.amend([&](config::Configuration &configuration) {
        configuration.storages.clear();
        configuration.instances.clear();
        configuration.settings.removed += *requests;
    });
    return confirmShutdown();
}

StageResult RemovalReview::confirmShutdown()
{
    const meta::MetaState &meta = m_run.tree.meta;
    QList<model::ItemRef> deleted;
    for (const model::ItemRef &item : lifecycle::deployedItems(meta)) {
        lifecycle::RemovalDecision decision =
            lifecycle::decideRemoval(*m_run.emitted, meta, m_run.options(), item);
        if (decision.outcome == RemovalOutcome::Destroy)
            deleted.append(item);
        decision.reason.clear();
        events::Note note = removalNote(m_run, decision);
        note.isFinal = lifecycle::isFinalLoss(*m_run.emitted, meta, decision);
        m_run.sendNote(note);
    }
    for (const QString &name : meta.launchParams.keys()) {
        if (meta::Resources(meta).find(aws::instancesKind, name).retained)
            m_run.note(Notice::InstanceRetained,
                       offering({tr("Instance %1 is no longer managed, so it stays, with its storages and "
                                    "the account's roles. To include it, first bring it back and apply.")
                                     .arg(name),
                                 {Remedies::undelete(aws::instancesKind, name)}}),
                       {.item = {aws::instancesKind, name},
                        .advice = {{}, {Remedies::undelete(aws::instancesKind, name)}}});
    }
    for (const meta::BuildRecord &build : meta.lineage) {
        if (!build.raw[u"external"_s].boolean())
            m_run.note(Notice::Removal,
                       tr("The AMI %1 of image '%2' will be deleted, unless it is released or in use.")
                           .arg(build.buildId, build.series));
    }
    const cost::Estimate saved = cost::estimateApplied(*m_run.emitted, meta, cloud::cachedPrices(), deleted);
    if (m_run.request.asksForNames && !saved.items.isEmpty())
        m_run.noteDetail(Notice::Removal,
                         tr("What will be deleted has an estimated cost of %1. Snapshots that are "
                            "kept are still billed.")
                             .arg(cost::CostText::amount(saved)));
    const QString &id = m_run.emitted->settings.id;
    if (!m_run.request.asksForNames ||
        m_run.askForName(events::Ask::shutdown, tr("Type the project's name, %1, to shut it down:").arg(id),
                         id))
        return StageResult::Done;
    return m_run.report(tr("That is not the project's name. Nothing was deleted."));
}

} // namespace csis::runs
