// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/runchecks.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceroot.h"
#include "core/aws/serviceroles.h"
#include "core/base/remedies.h"
#include "core/config/examplekeys.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/intent.h"
#include "core/lifecycle/projectchanges.h"
#include "core/lifecycle/recording.h"
#include "core/meta/applied.h"
#include "core/operations/planchecks.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/requests.h"
#include "workers/instances/snapshots.h"
#include "workers/instances/statequery.h"
#include "workers/pipeline/applyrecorder.h"
#include "workers/pipeline/lockrelease.h"
#include "workers/process/aside.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/team/metastatesync.h"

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

const model::AwsRuntime &awsRuntime(const RunContext &context, const QString &name)
{
    return *context.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, name);
}

} // namespace

StageResult recordMoves(RunContext &context)
{
    if (context.request.keepsMetaState())
        return StageResult::Done;
    const Result<RecordStore> store = context.takeRecords();
    if (!store)
        return context.fail(store.error());
    const config::Configuration &configuration = *context.emitted;
    Result<void> moved = context.reloadRecords().and_then([&] {
        return writeMoves(context, *store, lifecycle::declaredMoves(configuration, context.tree.meta));
    });
    if (moved && context.request.renames == Renames::Confirmed)
        moved = writeMoves(
            context, *store,
            lifecycle::reviewIntent(configuration, context.tree.meta, context.options()).likelyMoves);
    return moved ? StageResult::Done : context.fail(moved.error());
}

QStringList runtimesWithOnlyAnAccount(const RunContext &context)
{
    const RunRequest &request = context.request;
    const config::Configuration &configuration = *context.emitted;
    QStringList runtimes;
    if (request.target != Target::Cloud || request.isShutdown || !request.onlyBuilders.isEmpty() ||
        !context.covers({aws::instancesKind, {}}))
        return runtimes;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (runtime && (request.runtimeScope().isEmpty() || request.runtimeScope() == runtime->name) &&
            configuration.settings.config.applyInstances.allows(owner.builder->name, {runtime->name}) &&
            !std::ranges::contains(context.emission.roots, runtime->name, &lifecycle::Root::runtime) &&
            !lifecycle::accountChanges(configuration, context.tree.meta, *runtime).isEmpty())
            runtimes.append(runtime->name);
    }
    return runtimes;
}

StageResult checkAccounts(RunContext &context)
{
    QMap<QString, QStringList> rootsByRuntime;
    for (const lifecycle::Root &root : std::as_const(context.emission.roots))
        rootsByRuntime[root.runtime].append(root.name);
    rootsByRuntime.remove({}); // identity root modules use no AWS account
    for (const QString &runtime : context.request.bootstrap ? QStringList{context.request.onlyRuntime}
                                                            : runtimesWithOnlyAnAccount(context))
        rootsByRuntime.insert(runtime, rootsOf(*context.emitted, awsRuntime(context, runtime)));
    events::TargetChecked target{targetName(context.request.target), context.target.description, {}};
    for (const auto &[runtime, roots] : rootsByRuntime.asKeyValueRange()) {
        if (const Result<void> checked = context.checkAccount(runtime, roots); !checked)
            return context.report(checked.error());
        target.accounts.append(
            {context.conceal(context.accounts.value(runtime)), runtime,
             context.request.bootstrap ? context.conceal(awsRuntime(context, runtime).region) : QString()});
    }
    context.events.send(target);
    const QString account = context.accounts.isEmpty() ? QString() : context.accounts.first();
    return account.isEmpty() ? StageResult::Done : context.require(context.assumeFirstKeys(account));
}

StageResult recoverApplies(RunContext &context)
{
    if (context.lacksStateBucket)
        return StageResult::Done;
    for (const lifecycle::Root &root : std::as_const(context.emission.roots)) {
        ApplyRecorder recorder(context, root);
        if (const StageResult released = releaseLeftLocks(context, recorder); released != StageResult::Done)
            return released;
        if (const Result<void> recovered = recorder.recover(); !recovered)
            return context.report(recovered.error());
    }
    return StageResult::Done;
}

void openBackends(RunContext &context)
{
    const RunRequest &request = context.request;
    context.backends = SharedBackend::ofProject(
        context.tree, {context.target.environment, request.runtimeScope(), request.lockTimeoutSeconds});
    if (!context.backends.isEmpty() && hasBackendErrors(context.tree))
        context.backends.clear(); // validation ends the run
    if (!context.backends.isEmpty() && request.applies() && request.overlays.isEmpty() &&
        request.undeclare.isEmpty())
        context.commit = committedConfiguration(context.tree);
}

StageResult checkBackends(RunContext &context)
{
    QList<std::shared_ptr<SharedBackend>> backends = context.backends;
    backends.removeIf(
        [&](const auto &one) { return context.request.migrateState.contains(one->root().name); });
    if (backends.isEmpty() || context.lacksStateBucket)
        return StageResult::Done;
    MetaStateUpdate update = process::aside([&] { return MetaStateUpdate(backends, context.history()); });
    if (context.stopped())
        return StageResult::Stopped;
    const Result<RecordStore> store = context.takeRecords();
    if (const Result<void> read =
            store.and_then([&](const RecordStore &) { return context.reloadRecords(); });
        !read)
        return context.fail(read.error());
    context.sharedRecords = process::aside([&] {
        update.compute(context.tree, context.id,
                       context.request.sync ? MetaStateUpdate::Purpose::Sync : MetaStateUpdate::Purpose::Run);
        return update.records();
    });
    if (update.wrongState) {
        context.isBehind = true;
        return context.block(*update.wrongState);
    }
    // `destroy` cannot tell what is deployed without the backends, unless it has finished with them.
    if (const meta::AppliedRoots roots = meta::appliedRoots(context.tree.meta);
        context.request.isShutdown && !update.problems.isEmpty() &&
        (std::ranges::none_of(roots, &meta::AppliedRoot::isShutDown) ||
         !lifecycle::deployedItems(context.tree.meta).isEmpty()))
        return context.report(context.conceal(update.problems.join(u'\n')));
    for (const QString &problem : std::as_const(update.problems))
        context.warn(Notice::BackendUnread, context.conceal(problem));
    if (!update.blocks.isEmpty()) {
        const QString sentence = update.blocks.join(u'\n') + u'\n' +
                                 tr("Get your colleagues' changes. If that does not help, update the "
                                    "meta-state, which changes no resource.");
        const QString message = offering({sentence, {Remedies::sync()}});
        const Advice advice{{}, {Remedy::runAgain(tr("Update meta-state"), {u"--sync"_s})}};
        context.isBehind = true;
        if (!context.request.isReadOnly)
            return context.block({u"behind"_s, message, advice});
        context.warn(Notice::WouldBlock, message, {.advice = advice});
    }
    if (context.request.isReadOnly) {
        context.tree.meta = update.meta();
        return StageResult::Done;
    }
    const Result<void> written =
        update.write([&](const lifecycle::RecordFiles &files) { return context.writeRecords(*store, files); })
            .and_then([&] { return context.reloadRecords(); });
    if (!written)
        return context.report(written.error());
    if (!update.reports.isEmpty())
        context.note(Notice::MetaStateUpdated,
                     update.reports.join(u'\n') + u'\n' +
                         (context.request.isSpeculative() ? tr("A real plan would update meta-state.")
                                                          : tr("meta-state is now up to date.")));
    return StageResult::Done;
}

StageResult checkExampleKeys(RunContext &context)
{
    const Result<void> checked = config::rejectExampleKeys(*context.emitted);
    if (checked)
        return StageResult::Done;
    // A plan of deployed instances can still show what removing the keys does.
    if (context.request.applies() ||
        std::ranges::none_of(context.tree.meta.launchParams, &meta::LaunchParameters::launched))
        return context.report(checked.error());
    context.warn(Notice::WouldBlock, checked.error().message);
    return StageResult::Done;
}

StageResult checkProject(RunContext &context)
{
    const auto changes = lifecycle::projectChanges(*context.emitted, context.tree.meta);
    return changes.isEmpty() ? StageResult::Done : context.blockOrWarn(changes.first().block);
}

namespace {

// A plan goes on, to show the destroy. An apply could change another root module before the gate sees it.
bool isLeftToGate(const RunContext &context, const lifecycle::Block &block)
{
    return block.id == "missing"_L1 && context.request.stopsAtGate() && !context.request.isReadOnly;
}

bool isTerminated(const RunContext &context, const lifecycle::RemovalDecision &removal)
{
    const auto root = std::ranges::find_if(context.emission.roots, [&](const lifecycle::Root &one) {
        return one.sanctions.contains(aws::moduleAddress(removal.item));
    });
    if (root == context.emission.roots.end() || removal.id.isEmpty() ||
        context.accounts.value(root->runtime).isEmpty())
        return false;
    const auto *runtime =
        context.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root->runtime);
    if (!runtime)
        return false;
    const auto found = process::aside([&] {
        return context.clientOf(*runtime).and_then([&](const cloud::AwsClient &client) {
            return cloud::describeInstances(client, cloud::ec2Filters({{u"instance-id"_s, removal.id}}));
        });
    });
    return found &&
           (found->isEmpty() || found->first()["instanceState"_L1]["name"_L1].text == "terminated"_L1);
}

} // namespace

events::Note removalNote(const RunContext &context, const lifecycle::RemovalDecision &removal)
{
    const QString &name = removal.item.name;
    const auto alreadyGone = [&](const QString &text) {
        return events::makeNote(Notice::AlreadyGone, text, {.item = removal.item});
    };
    if (removal.item.kind == aws::instancesKind && isTerminated(context, removal))
        return alreadyGone(tr("The instance '%1' (%2) is already terminated, so no snapshot is taken.")
                               .arg(name, removal.id));
    if (removal.item.kind != "storages"_L1 ||
        !process::aside([&] { return isVolumeLost(context.tree, name); }).value_or(false)) {
        events::Note note = events::makeNote(
            Notice::Removal, lifecycle::describeRemoval(*context.emitted, context.tree.meta, removal),
            {.item = removal.item});
        note.isDetail = true;
        return note;
    }
    const Result<QList<StorageSnapshot>> snapshots =
        process::aside([&] { return listSnapshots(context.tree, name); });
    const QString gone = tr("The volume of storage '%1' (%2) is already gone, so no snapshot is taken.")
                             .arg(name, removal.id) +
                         u' ';
    if (!snapshots)
        return alreadyGone(gone + snapshots.error().message);
    return alreadyGone(gone + (snapshots->isEmpty()
                                   ? tr("It has no snapshot.")
                                   : tr("Its newest snapshot is %1.").arg(snapshots->first().snapshot.id)));
}

StageResult checkIntent(RunContext &context)
{
    const lifecycle::IntentReview review =
        lifecycle::reviewIntent(*context.emitted, context.tree.meta, context.options());
    StageResult result = StageResult::Done;
    for (const lifecycle::Block &block :
         review.blocks +
             operations::attachmentBlocks(context.emission.roots, *context.emitted, context.tree.meta)) {
        const bool isCovered =
            context.request.plans() &&
            std::ranges::any_of(block.items, std::bind_front(&RunContext::covers, &context));
        if (isCovered && isLeftToGate(context, block))
            context.lateBlocks.append(block);
        else if (isCovered)
            result = context.blockOrWarn(block);
        else if (!context.request.bootstrap)
            context.warn(Notice::WouldBlock, block.message,
                         {.item = block.items.value(0), .advice = block.advice});
    }
    context.removals = review.removals;
    if (result != StageResult::Done || !context.request.plans() || context.request.isShutdown)
        return result;
    for (const lifecycle::RemovalDecision &removal : review.removals) {
        if (context.covers(removal.item) && lifecycle::isDeployed(context.tree.meta, removal.item) &&
            removal.outcome != lifecycle::RemovalDecision::Outcome::Undecided)
            context.sendNote(removalNote(context, removal));
    }
    return StageResult::Done;
}

StageResult reportLateBlocks(RunContext &context)
{
    for (const lifecycle::Block &block : std::as_const(context.lateBlocks))
        context.block(block);
    return context.lateBlocks.isEmpty() ? StageResult::Done : StageResult::Blocked;
}

QList<gate::Block> duplicateBlocks(const RootInputs &inputs, const QString &account,
                                   const QList<model::ItemRef> &created)
{
    if (created.isEmpty())
        return {};
    const Result<QList<operations::Untracked>> untracked =
        account.isEmpty() ? failure(u"account.unknown"_s, tr("the AWS account is not confirmed"))
                          : process::aside([&] {
                                return askUntracked(*inputs.tree.configuration, inputs.tree.meta, created,
                                                    inputs.environment);
                            });
    if (!untracked) {
        inputs.session.note(Notice::LeftoversUnchecked,
                            tr("%1 was not checked for resources that an interrupted apply left: %2")
                                .arg(inputs.root.name, untracked.error().message),
                            {.arguments = {{u"cause"_s, untracked.error().message}}});
        return {};
    }
    QList<gate::Block> blocks;
    for (const operations::Untracked &one : *untracked)
        blocks.append(operations::PlanChecks::duplicateBlock(one));
    return blocks;
}

QList<gate::Block> missingRoleBlocks(RunContext &context, const lifecycle::Root &root,
                                     const QList<gate::ResourceChange> &changes)
{
    const RootInputs inputs = context.inputsOf(root);
    QList<gate::ResourceChange> users = changes;
    users.removeIf([](const gate::ResourceChange &change) {
        return !change.after.isObject() ||
               (change.type != "aws_dlm_lifecycle_policy"_L1 && change.type != "aws_scheduler_schedule"_L1);
    });
    const auto *runtime =
        inputs.emitted.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, inputs.root.runtime);
    if (users.isEmpty() || !runtime || inputs.tree.target == Target::Sandbox)
        return {};
    const QString role = aws::serviceRoleName(inputs.emitted.settings, *runtime,
                                              inputs.root.lifecycle == "storage"_L1 ? aws::backupsPurpose
                                                                                    : aws::schedulesPurpose);
    const auto changed = std::ranges::find_if(std::as_const(users), [](const gate::ResourceChange &change) {
        return change.creates() || change.action == gate::PlanAction::Update;
    });
    if (context.rolesToCreate.contains(role)) {
        context.needsNewRole |= changed != users.cend();
        return {};
    }
    const Result<bool> exists =
        cloud::clientOf(*runtime, inputs.environment).and_then([&](const cloud::AwsClient &client) {
            return cloud::roleExists(client, role);
        });
    if (!exists)
        inputs.session.note(
            Notice::RoleUnchecked,
            tr("Whether the role %1 exists was not checked: %2").arg(role, exists.error().message));
    if (exists.value_or(true))
        return {};
    const Advice advice{tr("Backups or schedules need the role %1, which does not exist yet.").arg(role),
                        {Remedies::prepareAccount()}};
    if (changed != users.cend())
        return {gate::advisedBlock(u"missing-role"_s, advice, {}, changed->address)};
    inputs.session.warn(Notice::RoleMissing, offering(advice),
                        {.arguments = {{u"role"_s, role}}, .advice = {{}, {Remedies::prepareAccount()}}});
    return {};
}

} // namespace csis::runs
