// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/catchup.h"

#include "core/base/remedies.h"
#include "core/lifecycle/recording.h"
#include "core/meta/applied.h"
#include "workers/cloud/sharedanswers.h"
#include "workers/pipeline/lockrelease.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> writeMoves(Checkout &checkout, const RecordStore &store, const QList<lifecycle::Move> &moves)
{
    for (const auto &[name, bytes] : lifecycle::movedFiles(checkout.meta(), moves)) {
        if (Result<void> written = checkout.writeRecords(store, {{name, bytes}}); !written)
            return written;
    }
    for (const lifecycle::Move &move : moves)
        checkout.session.console.say(
            tr("Renamed '%1' to '%2' in meta-state; the resource is kept.").arg(move.from, move.to));
    return moves.isEmpty() ? Result<void>() : checkout.reloadRecords();
}

// The state of a root module that is being migrated is not at its new place yet.
QList<std::shared_ptr<SharedBackend>> withoutMigrating(QList<std::shared_ptr<SharedBackend>> backends,
                                                       const RunRequest &request)
{
    backends.removeIf([&](const auto &one) { return request.migrateState.contains(one->root().name); });
    return backends;
}

} // namespace

OpenBackends openBackends(const Checkout &checkout, bool readsAhead)
{
    const RunRequest &request = checkout.request;
    OpenBackends open{SharedBackend::ofProject(
        checkout.tree(), {checkout.environment(), request.runtimeScope(), request.lockTimeoutSeconds})};
    if (open.all.isEmpty() || hasBackendErrors(checkout.tree())) // then validation ends the run
        return {};
    if (request.applies() && request.overlays.isEmpty() && request.undeclare.isEmpty() && !request.isShutdown)
        open.commit = committedConfiguration(checkout.tree());
    if (readsAhead && !meta::appliedRoots(checkout.meta()).isEmpty())
        open.read.emplace(withoutMigrating(open.all, request), checkout.history());
    return open;
}

StageResult recoverApplies(Checkout &checkout, Observation &seen)
{
    if (seen.lacksStateBucket)
        return StageResult::Done;
    const Decisions undecided(checkout, seen);
    for (const lifecycle::Root &root : undecided.emission.roots) {
        ApplyRecorder recorder(checkout, seen, undecided, root);
        if (const StageResult released = releaseLeftLocks(checkout, recorder, seen.followsKilledApply);
            released != StageResult::Done)
            return released;
        seen.followsKilledApply |= recorder.isUnfinished();
        if (const Result<void> recovered = recorder.recover(); !recovered)
            return checkout.session.report(recovered.error());
    }
    if (seen.followsKilledApply) // its OpenTofu may have gone on until now
        cloud::SharedAnswers::forget();
    return StageResult::Done;
}

StageResult checkBackends(Checkout &checkout, std::optional<MetaStateUpdate> read, Observation &seen)
{
    const QList<std::shared_ptr<SharedBackend>> backends = withoutMigrating(seen.backends, checkout.request);
    if (backends.isEmpty() || seen.lacksStateBucket)
        return StageResult::Done;
    MetaStateUpdate update = read && !seen.followsKilledApply ? std::move(*read) : process::aside([&] {
        return MetaStateUpdate(backends, checkout.history());
    });
    if (checkout.session.stopped())
        return StageResult::Stopped;
    const Result<RecordStore> store = checkout.takeRecords();
    if (const Result<void> read =
            store.and_then([&](const RecordStore &) { return checkout.reloadRecords(); });
        !read)
        return checkout.session.fail(read.error());
    seen.sharedRecords = process::aside([&] {
        update.compute(checkout.tree(), checkout.session.id,
                       checkout.request.sync ? MetaStateUpdate::Purpose::Sync
                                             : MetaStateUpdate::Purpose::Run);
        return update.records();
    });
    if (!update.files().isEmpty()) // that apply may have ended after AWS answered
        cloud::SharedAnswers::forget();
    if (update.wrongState) {
        seen.isBehind = true;
        return checkout.session.block(*update.wrongState);
    }
    // `destroy` cannot tell what is deployed without the backends, unless it has finished with them.
    if (const meta::AppliedRoots roots = meta::appliedRoots(checkout.meta());
        checkout.request.isShutdown && !update.problems.isEmpty() &&
        (std::ranges::none_of(roots, &meta::AppliedRoot::isShutDown) ||
         !lifecycle::deployedItems(checkout.meta()).isEmpty()))
        return checkout.session.report(checkout.session.conceal(update.problems.join(u'\n')));
    for (const QString &problem : std::as_const(update.problems))
        checkout.session.warn(Notice::BackendUnread, checkout.session.conceal(problem));
    if (!update.blocks.isEmpty()) {
        const QString sentence = update.blocks.join(u'\n') + u'\n' +
                                 tr("Get your colleagues' changes. If that does not help, update the "
                                    "meta-state, which changes no resource.");
        const QString message = offering({sentence, {Remedies::sync()}});
        const Advice advice{{}, {Remedy::runAgain(tr("Update meta-state"), {u"--sync"_s})}};
        seen.isBehind = true;
        if (!checkout.request.isReadOnly)
            return checkout.session.block({u"behind"_s, message, advice});
        checkout.session.warn(Notice::WouldBlock, message, {.advice = advice});
    }
    if (checkout.request.isReadOnly) {
        checkout.treeToUpdate().meta = update.meta();
        return StageResult::Done;
    }
    const Result<void> written =
        update
            .write([&](const lifecycle::RecordFiles &files) { return checkout.writeRecords(*store, files); })
            .and_then([&] { return checkout.reloadRecords(); });
    if (!written)
        return checkout.session.report(written.error());
    if (!update.reports.isEmpty())
        checkout.session.note(Notice::MetaStateUpdated, update.reports.join(u'\n') + u'\n' +
                                                            (checkout.request.isSpeculative()
                                                                 ? tr("A real plan would update meta-state.")
                                                                 : tr("meta-state is now up to date.")));
    return StageResult::Done;
}

StageResult recordMoves(Checkout &checkout)
{
    if (checkout.request.keepsMetaState())
        return StageResult::Done;
    const Result<RecordStore> store = checkout.takeRecords();
    if (!store)
        return checkout.session.fail(store.error());
    const config::Configuration &configuration = checkout.emitted();
    Result<void> moved = checkout.reloadRecords().and_then([&] {
        return writeMoves(checkout, *store, lifecycle::declaredMoves(configuration, checkout.meta()));
    });
    if (moved && checkout.request.renames == Renames::Confirmed)
        moved = writeMoves(
            checkout, *store,
            lifecycle::reviewIntent(configuration, checkout.meta(), checkout.requestedOptions()).likelyMoves);
    return moved ? StageResult::Done : checkout.session.fail(moved.error());
}

} // namespace csis::runs
