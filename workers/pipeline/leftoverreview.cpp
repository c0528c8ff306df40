// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/leftoverreview.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/aws/volumemoves.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/resourceactions.h"
#include "workers/instances/statequery.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Stateless mode finds such resources by itself.
QList<model::ItemRef> itemsToCreate(const Checkout &checkout, const QList<lifecycle::Root> &roots)
{
    QList<model::ItemRef> items;
    const auto add = [&](const auto &item, bool isCreated) {
        const auto root = std::ranges::find(roots, item.type, &lifecycle::Root::name);
        if (isCreated && root != roots.end() && terraform::estateAt(root->location).isEmpty())
            items.append(item.ref());
    };
    const meta::MetaState &meta = checkout.meta();
    for (const model::Storage &storage : checkout.emitted().storages) {
        const bool exists = meta.storageState.value(storage.name).state == "active"_L1;
        add(storage, storage.state == "active"_L1 && (!exists || aws::isRestoredInPlace(storage, meta)));
    }
    for (const model::Instance &instance : checkout.emitted().instances)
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

Result<aws::Leftover> inspectLeftover(const Checkout &checkout, const model::Instance &entry,
                                      aws::Leftover leftover)
{
    const model::AwsRuntime &runtime = *aws::runtimeOf(
        checkout.emitted(), *checkout.emitted().builder(config::BuilderClass::Instance, entry.type));
    const aws::InstanceView view =
        aws::viewOf({.configuration = checkout.emitted(), .meta = checkout.meta()}, entry, runtime);
    const Result<cloud::AwsClient> client = checkout.clientOf(runtime);
    const auto script =
        client.and_then([&](const cloud::AwsClient &one) { return cloud::launchScriptOf(one, leftover.id); });
    // No plan compares that.
    if (script && !leftover.isDiscarded && !script->contains(view.userdata))
        return failure(
            u"leftover.userdata"_s,
            tr("%1 was launched with other `userdata` than '%2' has now.").arg(leftover.id, entry.name) +
                u' ' +
                byReader(tr("Run again with --discard %1.").arg(leftover.id),
                         tr("Review again, and replace it instead.")));
    return script
        .and_then([&](const QString &) {
            return cloud::describeInstances(*client, {{u"InstanceId.1"_s, leftover.id}});
        })
        .transform([&](const QList<live::Element> &found) {
            addAttachedParts(leftover, found.value(0), view, checkout.meta());
            return leftover;
        });
}

bool agreesToTakeOver(const Checkout &checkout, const operations::Untracked &found)
{
    const QString prompt = found.item.kind == aws::instancesKind
                               ? tr("A killed apply left %1 for instance '%2'.\nType its name to keep it, or "
                                    "press Enter for other choices:")
                               : tr("A killed apply left %1 for storage '%2'.\nType its name to replace it "
                                    "after a snapshot, or press Enter for other choices:");
    return checkout.request.asksForNames &&
           checkout.session.askForName(u"leftover."_s + found.id, prompt.arg(found.id, found.item.name),
                                       found.item.name);
}

// Removes what it takes from `named`.
StageResult takeOverDeclared(const Checkout &checkout, const Observation &seen, Decisions &decisions,
                             QStringList &named)
{
    const RunRequest &request = checkout.request;
    const bool knowsOfNone =
        decisions.drift && decisions.drift->unrecordedResources.isEmpty() && !seen.followsKilledApply;
    if (named.isEmpty() && (!request.asksForNames || knowsOfNone))
        return StageResult::Done;
    const auto untracked = process::aside([&] {
        return askUntracked(checkout.tree(), itemsToCreate(checkout, seen.emission.roots),
                            checkout.environment());
    });
    if (!untracked)
        return named.isEmpty() ? StageResult::Done : checkout.session.report(untracked.error());
    for (const operations::Untracked &found : *untracked) {
        const bool isInstance = found.item.kind == aws::instancesKind;
        const bool isAdopted = request.adopted.contains(found.id);
        if (isAdopted && (!isInstance || request.discarded.contains(found.id)))
            return checkout.session.report(
                tr("--adopt is for an instance that --discard does not name. To keep a "
                   "storage, run `%1`.")
                    .arg(mentionCommand({u"state"_s, u"import"_s})));
        if ((!isInstance && !found.id.startsWith("vol-"_L1)) ||
            decisions.options.leftovers.contains(found.item) ||
            (named.removeAll(found.id) == 0 && !agreesToTakeOver(checkout, found)))
            continue;
        Result<aws::Leftover> leftover =
            aws::Leftover{found.id, !isInstance || request.discarded.contains(found.id)};
        if (isInstance)
            leftover = process::aside([&] {
                return inspectLeftover(checkout, *checkout.emitted().instance(found.item.name), *leftover);
            });
        if (!leftover)
            return checkout.session.report(Error{
                {}, checkout.session.conceal(leftover.error().message), {}, adviceOf(leftover.error())});
        decisions.options.leftovers.insert(found.item, *leftover);
        checkout.session.note(Notice::LeftoverTaken,
                              (leftover->isDiscarded
                                   ? tr("%1, which a killed apply left for %2, is replaced.")
                                   : tr("%1, which a killed apply left, becomes %2."))
                                  .arg(found.id, lifecycle::describeItem(found.item)),
                              {.item = found.item});
    }
    return StageResult::Done;
}

QString rootThatDeletes(const config::Configuration &configuration, const operations::Untracked &found)
{
    using enum config::BuilderClass;
    const bool isInstance = found.item.kind == aws::instancesKind;
    for (const config::BuilderPtr &builder : configuration.builders.value(isInstance ? Instance : Storage)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *builder);
        if (runtime && runtime->name == found.runtime &&
            (isInstance || dynamic_cast<const model::EbsBuilder *>(builder.get())))
            return builder->name;
    }
    return {};
}

// No plan can import a resource that has no entry, so a side effect deletes it. Its tags alone never do.
void discardUndeclared(const Checkout &checkout, Decisions &decisions, QStringList &named)
{
    QList<operations::Untracked> unrecorded;
    if (decisions.drift)
        unrecorded = decisions.drift->unrecordedResources;
    else if (!checkout.request.discarded.isEmpty())
        unrecorded = process::aside([&] {
                         return askUnrecorded(checkout.tree());
                     }).value_or(QList<operations::Untracked>());
    for (const operations::Untracked &found : std::as_const(unrecorded)) {
        const QString root = rootThatDeletes(checkout.emitted(), found);
        if (root.isEmpty() || found.isAddress() || checkout.emitted().item(found.item) ||
            !checkout.request.covers(found.item))
            continue;
        const model::RemovalRequest *request = aws::requestFor(checkout.emitted(), found.item.kind, found.id);
        const QString prompt =
            tr("%1 has this project's tag, but no apply has recorded it.\nType its ID to delete "
               "it after a snapshot, or press Enter to keep it:")
                .arg(found.id);
        if (!checkout.request.discarded.contains(found.id) &&
            (request ? request->keep
                     : !checkout.request.isShutdown || !checkout.request.asksForNames ||
                           !checkout.session.askForName(u"leftover."_s + found.id, prompt, found.id)))
            continue;
        named.removeAll(found.id);
        // Anybody can have written the Name tag.
        const QString name = hclLabel(found.item.name.isEmpty() ? found.id : found.item.name);
        decisions.options.leftovers[{{}, root}].strays.append({{found.item.kind, name}, found.id});
    }
}

} // namespace

StageResult takeOverLeftovers(const Checkout &checkout, const Observation &seen, Decisions &decisions)
{
    QStringList named = seen.adopted + checkout.request.discarded;
    if (const StageResult taken = checkout.request.isShutdown
                                      ? StageResult::Done
                                      : takeOverDeclared(checkout, seen, decisions, named);
        taken != StageResult::Done)
        return taken;
    discardUndeclared(checkout, decisions, named);
    if (!named.isEmpty())
        checkout.session.warn(Notice::LeftoverIgnored,
                              tr("these are not left over from a killed apply, so they stay as they are: %1")
                                  .arg(named.join(u", "_s)));
    return StageResult::Done;
}

} // namespace csis::runs
