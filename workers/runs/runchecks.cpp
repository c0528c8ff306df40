// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/runchecks.h"

#include "core/aws/addresses.h"
#include "core/lifecycle/intent.h"
#include "core/lifecycle/recording.h"
#include "workers/runs/instanceupdater.h"
#include "workers/runs/rootscheduler.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> writeMoves(RunContext &context, const RecordStore &store, const QList<lifecycle::Move> &moves)
{
    for (const auto &[name, bytes] : lifecycle::movedFiles(context.tree.meta, moves)) {
        if (Result<void> written = context.writeRecords(store, {{name, bytes}}); !written)
            return written;
    }
    for (const lifecycle::Move &move : moves)
        context.console.say(
            tr("Renamed '%1' to '%2' in meta-state; the resource is kept.").arg(move.from, move.to));
    return moves.isEmpty() ? Result<void>() : context.reloadRecords();
}

QList<lifecycle::Block> attachmentBlocks(const RunContext &context)
{
    const QList<lifecycle::Root> &roots = context.emission.roots;
    const meta::MetaState &meta = context.tree.meta;
    const bool appliesInstancesFirst = std::ranges::any_of(roots, [](const lifecycle::Root &root) {
        return root.lifecycle == "instance-image"_L1 && root.mayApply;
    });
    QList<lifecycle::Block> blocks;
    for (const lifecycle::Root &root : roots) {
        for (const QString &storage : mountedStoragesToDestroy(root, meta)) {
            const QString instances = lifecycle::instancesMounting(meta, storage).join(u", "_s);
            const QStringList needed = lifecycle::unappliedMounts(*context.emitted, meta, root.name);
            QString message;
            // The root module would have to be applied both before and after the instances.
            if (!needed.isEmpty())
                message =
                    tr("Storage '%1' is still mounted on %2, but the instances can change only after builder "
                       "'%3' has applied %4. Keep the entry of '%1' active for one apply, without "
                       "mounting it, and then remove or archive it.")
                        .arg(storage, instances, root.name, needed.join(u", "_s));
            else if (!appliesInstancesFirst)
                message =
                    tr("Storage '%1' is still mounted on %2. Apply instance-image first, or in the same run.")
                        .arg(storage, instances);
            if (!message.isEmpty())
                blocks.append({u"attached"_s, message, {{aws::storagesKind, storage}}, {}});
        }
    }
    return blocks;
}

} // namespace

bool recordMoves(RunContext &context)
{
    if (context.request.keepsMetaState())
        return true;
    const Result<RecordStore> store = context.takeRecords();
    if (!store)
        return context.fail(store.error().message);
    const config::Configuration &configuration = *context.emitted;
    Result<void> moved = context.reloadRecords().and_then([&] {
        return writeMoves(context, *store, lifecycle::declaredMoves(configuration, context.tree.meta));
    });
    if (moved && context.request.renames == Renames::Confirmed)
        moved = writeMoves(
            context, *store,
            lifecycle::reviewIntent(configuration, context.tree.meta, context.options()).likelyMoves);
    return moved || context.fail(moved.error().message);
}

bool checkAccounts(RunContext &context)
{
    QMap<QString, QStringList> rootsByRuntime;
    for (const lifecycle::Root &root : std::as_const(context.emission.roots))
        rootsByRuntime[root.runtime].append(root.name);
    rootsByRuntime.remove({}); // identity root modules use no AWS account
    events::TargetChecked target{targetName(context.request.target), context.target.description, {}};
    for (const auto &[runtime, roots] : rootsByRuntime.asKeyValueRange()) {
        if (const Result<void> checked = context.checkAccount(runtime, roots); !checked)
            return context.report(checked.error().message);
        target.accounts.append({context.conceal(context.accounts.value(runtime)), runtime});
    }
    context.events.send(target);
    return true;
}

bool recoverApplies(RunContext &context)
{
    for (const lifecycle::Root &root : std::as_const(context.emission.roots)) {
        if (const Result<void> recovered = ApplyRecorder(context, root).recover(); !recovered)
            return context.report(recovered.error().message);
    }
    return true;
}

void notePendingUpdates(const RunContext &context)
{
    if (context.request.plans() && !context.stopped()) {
        for (const QString &sentence :
             describePendingUpdates(*context.emitted, context.tree.meta, context.target.environment))
            context.note(sentence);
        return;
    }
    for (const lifecycle::PendingUpdate &update :
         lifecycle::InstanceUpdates(*context.emitted, context.tree.meta).pending())
        context.note(lifecycle::InstanceUpdates::describe(update));
}

bool checkIntent(RunContext &context)
{
    const auto isInRun = [&](const model::ItemRef &item) {
        return context.request.lifecycles.contains(item.kind == aws::storagesKind
                                                       ? lifecycle::Lifecycle::Storage
                                                       : lifecycle::Lifecycle::InstanceImage);
    };
    bool clear = true;
    for (const lifecycle::Block &block :
         lifecycle::reviewIntent(*context.emitted, context.tree.meta, context.options()).blocks +
             attachmentBlocks(context)) {
        if (!context.request.plans() || std::ranges::none_of(block.items, isInRun)) {
            context.console.say(tr("warning: %1").arg(block.message));
            continue;
        }
        events::Blocked blocked{block.reason, block.message};
        for (const lifecycle::Remedy &remedy : block.remedies)
            blocked.remedies.append({gate::Remedy::Kind::RunAgain, remedy.arguments, remedy.title});
        clear = context.block(blocked);
    }
    return clear;
}

} // namespace csis::runs
