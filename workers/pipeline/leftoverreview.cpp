// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/leftoverreview.h"

#include "core/aws/addresses.h"
#include "core/aws/serviceroles.h"
#include "core/aws/volumemoves.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/accountparameters.h"
#include "workers/cloud/backuppolicies.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/statequery.h"
#include "workers/process/aside.h"
#include "workers/process/hints.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Stateless mode finds such resources by itself.
QList<model::ItemRef> itemsToCreate(const RunContext &run)
{
    QList<model::ItemRef> items;
    const auto add = [&](const auto &item, bool isCreated) {
        const auto root = std::ranges::find(run.emission.roots, item.type, &lifecycle::Root::name);
        if (isCreated && root != run.emission.roots.end() && terraform::estateAt(root->location).isEmpty())
            items.append(item.ref());
    };
    const meta::MetaState &meta = run.tree.meta;
    for (const model::Storage &storage : run.emitted->storages) {
        const bool exists = meta.storageState.value(storage.name).state == "active"_L1;
        add(storage, storage.state == "active"_L1 && (!exists || aws::isRestoredInPlace(storage, meta)));
    }
    for (const model::Instance &instance : run.emitted->instances)
        add(instance, !instance.ephemeral && (!meta.launchParams.value(instance.name).launched ||
                                              meta.pins.pendingReplacements.contains(instance.name)));
    return items;
}

void addAttachedParts(aws::Leftover &leftover, const live::Element &instance, const aws::InstanceView &view,
                      const meta::MetaState &meta)
{
    for (const live::Element &group : instance["groupSet"_L1].children) {
        if (group["groupName"_L1].text.startsWith("csis-instances-"_L1))
            leftover.securityGroup = group["groupId"_L1].text;
    }
    for (const live::Element &device : instance["blockDeviceMapping"_L1].children) {
        const QString &volume = device["ebs"_L1]["volumeId"_L1].text;
        for (const aws::MountView &mount : view.mounts) {
            if (meta::Resources(meta).find(aws::storagesKind, mount.storage).id == volume)
                leftover.parts.insert(uR"(aws_volume_attachment.this["%1"])"_s.arg(mount.storage),
                                      u"%1:%2:%3"_s.arg(device["deviceName"_L1].text, volume, leftover.id));
        }
    }
}

// The import IDs of the declared schedules that exist and are not `known`, by address in the module.
QMap<QString, QString> findSchedules(const cloud::AwsClient &client, const QString &instance,
                                     const model::Schedule &schedule, const QStringList &known = {})
{
    QMap<QString, QString> parts;
    for (const auto &[action, time] : {std::pair{u"start"_s, schedule.start}, {u"stop"_s, schedule.stop}}) {
        const QString name = u"csis-%1-%2"_s.arg(instance, action);
        const QString part = uR"(aws_scheduler_schedule.this["%1"])"_s.arg(action);
        if (!time.isEmpty() && !known.contains(part) && client.get(u"scheduler"_s, u"schedules/"_s + name))
            parts.insert(part, u"default/"_s + name);
    }
    return parts;
}

// These are named after the instance. If one cannot be read, its creation fails and says so.

void addNamedParts(aws::Leftover &leftover, const cloud::AwsClient &client, const aws::InstanceView &view)
{
    const auto parts = view.fetchesAccounts()
                           ? cloud::AccountParameters(client, view.profile, leftover.id).read()
                           : QList<Result<QString>>();
    for (qsizetype index = 0; index < parts.size(); ++index) {
        if (parts[index])
            leftover.parts.insert(uR"(aws_ssm_parameter.accounts["%1"])"_s.arg(index), {});
    }
    if (view.schedule)
        leftover.parts.insert(findSchedules(client, leftover.id, *view.schedule));
}

Result<aws::Leftover> inspectLeftover(const RunContext &run, const model::Instance &entry,
                                      aws::Leftover leftover)
{
    const model::AwsRuntime &runtime =
        *aws::runtimeOf(*run.emitted, *run.emitted->builder(config::BuilderClass::Instance, entry.type));
    const aws::InstanceView view =
        aws::viewOf({.configuration = *run.emitted, .meta = run.tree.meta}, entry, runtime);
    const Result<cloud::AwsClient> client = run.clientOf(runtime);
    const auto script =
        client.and_then([&](const cloud::AwsClient &one) { return cloud::launchScriptOf(one, leftover.id); });
    // No plan compares that.
    if (script && !leftover.isDiscarded && !script->contains(view.userdata))
        return failureWith(
            u"leftover.userdata"_s,
            tr("%1 was launched with other `userdata` than '%2' has now. Run again with --discard %1.")
                .arg(leftover.id, entry.name),
            {tr("%1 was launched with other `userdata` than %2 has now. Review again, and replace it "
                "instead.")
                 .arg(leftover.id, entry.name),
             {}});
    return script
        .and_then([&](const QString &) {
            return cloud::describeInstances(*client, {{u"InstanceId.1"_s, leftover.id}});
        })
        .transform([&](const QList<live::Element> &found) {
            addAttachedParts(leftover, found.value(0), view, run.tree.meta);
            addNamedParts(leftover, *client, view);
            return leftover;
        });
}

bool agreesToTakeOver(const RunContext &run, const operations::Untracked &found)
{
    const QString prompt = found.item.kind == aws::instancesKind
                               ? tr("A killed apply left %1 for instance '%2'.\nType its name to keep it, or "
                                    "press Enter for other choices:")
                               : tr("A killed apply left %1 for storage '%2'.\nType its name to replace it "
                                    "after a snapshot, or press Enter for other choices:");
    return run.request.asksForNames &&
           run.askForName(u"leftover."_s + found.id, prompt.arg(found.id, found.item.name), found.item.name);
}

} // namespace

StageResult takeOverLeftovers(RunContext &run)
{
    const RunRequest &request = run.request;
    QStringList named = request.adopted + request.discarded;
    if (named.isEmpty() && !(request.asksForNames && run.followsKilledApply))
        return StageResult::Done;
    const auto untracked = process::aside([&] {
        return askUntracked(*run.tree.configuration, run.tree.meta, itemsToCreate(run),
                            run.target.environment);
    });
    if (!untracked)
        return named.isEmpty() ? StageResult::Done : run.report(untracked.error());
    for (const operations::Untracked &found : *untracked) {
        const bool isInstance = found.item.kind == aws::instancesKind;
        const bool isAdopted = request.adopted.contains(found.id);
        if (isAdopted && (!isInstance || request.discarded.contains(found.id)))
            return run.report(tr("--adopt is for an instance that --discard does not name. To keep a "
                                 "storage, run `%1`.")
                                  .arg(process::hints().command({u"state"_s, u"import"_s})));
        if ((!isInstance && !found.id.startsWith("vol-"_L1)) || run.leftovers.contains(found.item) ||
            (named.removeAll(found.id) == 0 && !agreesToTakeOver(run, found)))
            continue;
        Result<aws::Leftover> leftover =
            aws::Leftover{found.id, !isInstance || request.discarded.contains(found.id)};
        if (isInstance)
            leftover = process::aside(
                [&] { return inspectLeftover(run, *run.emitted->instance(found.item.name), *leftover); });
        if (!leftover)
            return run.report(Error{.message = run.conceal(leftover.error().message),
                                    .advice = adviceOf(leftover.error())});
        run.leftovers.insert(found.item, *leftover);
        run.note(Notice::LeftoverTaken,
                 (leftover->isDiscarded ? tr("%1, which a killed apply left for %2, is replaced.")
                                        : tr("%1, which a killed apply left, becomes %2."))
                     .arg(found.id, lifecycle::describeItem(found.item)),
                 {.item = found.item});
    }
    if (!named.isEmpty())
        run.warn(Notice::LeftoverIgnored,
                 tr("these are not left over from a killed apply, so they stay as they are: %1")
                     .arg(named.join(u", "_s)));
    return StageResult::Done;
}

// A policy holds no data, so this needs no question of its own. A second one would take every backup twice.
void takeOverBackupPolicies(RunContext &run)
{
    const QString part = u"aws_dlm_lifecycle_policy.this[0]"_s;
    const meta::Resources resources(run.tree.meta);
    for (const lifecycle::Root &root : std::as_const(run.emission.roots)) {
        const auto *runtime =
            run.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
        if (!runtime || run.accounts.value(root.runtime).isEmpty() ||
            !terraform::estateAt(root.location).isEmpty() ||
            !run.emitted->builderAs<model::EbsBuilder>(config::BuilderClass::Storage, root.name))
            continue;
        QStringList names;
        for (const model::Storage &storage : run.emitted->storages) {
            if (storage.type == root.name && storage.backup && storage.state == "active"_L1 &&
                !resources.find(storage.kind, storage.name).parts.contains(part))
                names.append(storage.name);
        }
        if (names.isEmpty())
            continue;
        const QString role = aws::serviceRoleName(run.emitted->settings, *runtime, aws::backupsPurpose);
        const auto ids = process::aside([&] {
            return run.clientOf(*runtime).and_then(
                [&](const cloud::AwsClient &client) { return cloud::backupPoliciesOf(client, role, names); });
        });
        if (!ids && !run.stopped())
            run.note(Notice::LeftoversUnchecked,
                     tr("Not checked: whether %1 has a backup policy already. Cause: %2")
                         .arg(names.join(u", "_s), ids.error().message),
                     {.arguments = {{u"cause"_s, ids.error().message}}});
        for (const QString &name : ids ? ids->keys() : QStringList())
            run.leftovers[{aws::storagesKind, name}].parts.insert(part, ids->value(name));
    }
}

// They hold only our own program. Importing one does nothing if the state has it.
void takeOverProgram(RunContext &run)
{
    for (const lifecycle::Root &root : std::as_const(run.emission.roots)) {
        const auto *runtime =
            run.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
        const bool hasLaunched = std::ranges::any_of(run.emitted->instances, [&](const model::Instance &one) {
            return one.type == root.name && run.tree.meta.launchParams.value(one.name).launched;
        });
        if (!runtime || root.programParameters.isEmpty() || (hasLaunched && !run.followsKilledApply) ||
            run.accounts.value(root.runtime).isEmpty() || !terraform::estateAt(root.location).isEmpty())
            continue;
        QMap<QString, QString> found = root.programParameters;
        // If one cannot be read, its creation fails and says so.
        process::aside([&] {
            const Result<cloud::AwsClient> client = run.clientOf(*runtime);
            return found.removeIf(
                [&](const auto &one) { return !client || !cloud::parameterExists(*client, one.value()); });
        });
        if (!found.isEmpty())
            run.leftovers[{{}, root.name}].parts.insert(found);
    }
}

// Even Ctrl+C can leave one, because the provider does not wait for the answer to its request.
void takeOverSchedules(RunContext &run)
{
    const meta::MetaState &meta = run.tree.meta;
    for (const model::Instance &instance : run.emitted->instances) {
        const auto root = std::ranges::find(run.emission.roots, instance.type, &lifecycle::Root::name);
        const QString id = meta::instanceId(meta, instance.name);
        if (!instance.schedule || instance.ephemeral || id.isEmpty() || root == run.emission.roots.end() ||
            meta.pins.pendingReplacements.contains(instance.name) ||
            run.accounts.value(root->runtime).isEmpty() || !terraform::estateAt(root->location).isEmpty())
            continue;
        const auto *runtime =
            run.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root->runtime);
        const meta::ResourceRecord record = meta::Resources(meta).find(instance.kind, instance.name);
        if (!runtime || record.retained)
            continue;
        const QMap<QString, QString> found = process::aside([&] {
            const Result<cloud::AwsClient> client = run.clientOf(*runtime);
            return client ? findSchedules(*client, id, *instance.schedule, record.parts.keys())
                          : QMap<QString, QString>();
        });
        for (const auto &[part, name] : found.asKeyValueRange())
            run.leftovers[{{}, root->name}].parts.insert(aws::moduleAddress(instance.ref()) + u'.' + part,
                                                         name);
    }
}

} // namespace csis::runs
