// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/instanceroot.h"

#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/imagevariables.h"
#include "core/aws/instancegrants.h"
#include "core/aws/instanceparts.h"
#include "core/aws/publishedprogram.h"
#include "core/aws/removalrecords.h"
#include "core/aws/securitygroup.h"
#include "core/aws/statelesssteps.h"
#include "core/aws/transitions.h"
#include "core/aws/unfinishedwork.h"
#include "core/aws/volumemoves.h"
#include "core/base/names.h"
#include "core/base/settingchange.h"
#include "core/gate/guards.h"
#include "core/meta/applied.h"
#include "core/model/sshranges.h"
#include "core/secrets/references.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::Sanction;
using terraform::SourceList;
using terraform::StepKind;

// The runtime that baked the build an instance stands on; empty when no record tells.
QString runtimeOfBuild(const Scope &scope, const QString &instance)
{
    QString build = scope.meta.pins.instances.value(instance);
    if (build.isEmpty())
        build = scope.meta.launchParams.value(instance).build;
    const auto found = std::ranges::find(scope.meta.lineage, build, &meta::BuildRecord::buildId);
    // Runtimes in one region can share a stock image.
    const auto elsewhere = [&](const meta::BuildRecord &other) { return other.buildId == build && other.runtime != found->runtime; };
    return found == scope.meta.lineage.end() || std::ranges::any_of(scope.meta.lineage, elsewhere) ? QString() : found->runtime;
}

QList<terraform::Variable> variablesOf(const QList<MadeInstancePtr> &instances)
{
    QList<terraform::Variable> variables;
    variables.reserve(instances.size() + 2);
    SourceList ephemeral;
    for (const MadeInstancePtr &made : instances) {
        const InstanceView &instance = made->view;
        variables.append({.name = instance.label + u"_ami_id"_s,
                          .sources = {instance.key(u"type"_s), instance.key(u"name"_s)}});
        if (instance.ephemeral)
            ephemeral.append(instance.key(u"ephemeral"_s));
    }
    if (!ephemeral.isEmpty()) {
        variables.append({.name = u"ephemeral_present"_s, .type = "bool", .defaultValue = true,
                          .description = u"false = the run's ephemeral instances are torn down (stage 10.1)"_s,
                          .sources = ephemeral});
    }
    variables.append({.name = u"sft_enrollment_token"_s,
                      .description = u"Identity enrollment token handed to instances at launch (TF_VAR_...); empty = no enrollment"_s,
                      .sensitive = true});
    return variables;
}

// Every storage root that owns storages is read, used here or not, then the identity roots that give numbers.
void referenceStates(const Scope &scope, const QList<StorageOwner> &storages, InstanceRoot &root)
{
    for (const StorageOwner &owner : storages) {
        const model::AwsRuntime *runtime = runtimeOf(scope.configuration, *owner.builder);
        if (owner.storages.isEmpty() || !runtime)
            continue;
        const model::Storage &first = *owner.storages.first();
        terraform::RemoteState state{owner.builder->name,
                                     terraform::bindWorkspace(scope.configuration, *owner.builder, runtime),
                                     {{owner.builder->ref(), u"name"_s}, {first.ref(), u"name"_s}, {first.ref(), u"type"_s}},
                                     {}};
        root.result.head.readState(std::move(state));
    }
    QMap<QString, terraform::RemoteState> identities;
    for (const MadeInstancePtr &made : std::as_const(root.instances)) {
        const InstanceView &view = made->view;
        if (!(view.readsToken || (view.identity && view.identity->byReference)) || identities.contains(view.identity->builder))
            continue;
        if (auto state = identityState(scope.configuration, *view.identity)) {
            state->sources += groupSources(view);
            identities.insert(view.identity->builder, *state);
        }
    }
    for (terraform::RemoteState &state : identities)
        root.result.head.readState(std::move(state));
}

terraform::EmittedFile rootFile(const InstanceRoot &root)
{
    terraform::Sources sources;
    hcl::Body file;
    file.comment(u"Terraform configuration for instances, by cs-image-system (%1)"_s.arg(root.view.builder.name),
                 sources.of(SourceList{{root.view.builder, u"name"_s}} + root.result.sources));
    root.result.head.writeTerraform(file, sources);
    root.result.head.writeProviders(file, sources);
    root.result.head.writeVariables(file, sources);
    root.result.head.writeRemoteStates(file, sources);
    if (!root.view.runtime.vpc.isEmpty() && (!root.instances.isEmpty() || root.hasRetained))
        writeSecurityGroup(file, sources, root.view, root.result.sources);
    terraform::EmittedFile made = terraform::emittedFile(root.view.place.path(u".tf"_s), hcl::write(file), sources);
    terraform::coverFile(made, root.result.sources);
    return made;
}

terraform::EmittedFile sensitiveFile(const InstanceRoot &root)
{
    terraform::Sources sources;
    hcl::Body file;
    root.result.head.writeSensitiveValues(file, sources);
    terraform::EmittedFile made = terraform::emittedFile(root.view.place.folder + u'/' + secrets::referencesFile, hcl::write(file), sources);
    terraform::coverFile(made, root.result.sources);
    return made;
}

QString attachmentPart(const QString &storage)
{
    return u"aws_volume_attachment.this["_s + QString::fromUtf8(hcl::quoted(storage)) + u']';
}

QString attachmentAddress(const InstanceView &instance, const QString &storage)
{
    return instance.module() + u'.' + attachmentPart(storage);
}

// The provider detaches volumes before it terminates an instance, so the instance is shut down first.
template<class Mount> void stopFirst(terraform::GatedRoot &gated, const QString &instance, const QList<Mount> &mounts, bool finalSnapshot = false)
{
    const model::ItemRef item{instancesKind, instance};
    if (finalSnapshot || std::ranges::contains(mounts, u"ebs"_s, &Mount::type))
        gated.effects.append({terraform::EffectKind::Stop, instance, {{item, u"name"_s}, {item, u"storages"_s}, {item, u"ephemeral"_s}}});
    if (finalSnapshot)
        gated.effects.append({terraform::EffectKind::RootSnapshot, instance, {{item, u"final_snapshot"_s}}});
}

void addMoves(terraform::StateChanges &changes, const QString &instance, const meta::ResourceRecord &record)
{
    if (record.movedFrom.isEmpty() && record.movedMounts.isEmpty())
        return;
    const model::ItemRef item{instancesKind, instance};
    const QString module = moduleAddress(item);
    QStringList earlier;
    for (const QString &name : record.movedFrom)
        earlier.append(moduleAddress({instancesKind, name}));
    changes.move(earlier, module, {item, u"name"_s});
    for (const auto &[storage, names] : record.movedMounts.asKeyValueRange()) {
        earlier.clear();
        for (const QString &name : names)
            earlier.append(module + u'.' + attachmentPart(name));
        changes.move(earlier, module + u'.' + attachmentPart(storage), {item, u"storages"_s});
    }
}

void importInstance(terraform::StateChanges &changes, const Scope &scope, const InstanceView &instance, const meta::ResourceRecord &record,
                    const QString &reason)
{
    QMap<QString, QString> parts = keptParts(scope, instance, record);
    parts.insert(u"aws_instance.this"_s, record.id);
    for (const MountView &mount : instance.mounts) {
        for (const QString &name : record.movedMounts.value(mount.storage) + QStringList{mount.storage}) {
            if (record.parts.contains(attachmentPart(name)))
                parts.insert(attachmentPart(mount.storage), record.parts.value(attachmentPart(name)));
        }
    }
    changes.import(instance.module(), parts, reason, instance.key(u"name"_s));
}

void takeOver(terraform::GatedRoot &gated, terraform::StateChanges &changes, const Scope &scope, const InstanceView &instance, const Leftover &leftover)
{
    const QString reason = u"a killed apply left %1"_s.arg(leftover.id);
    importInstance(changes, scope, instance, {.id = leftover.id, .parts = leftover.parts}, reason);
    for (const QString &part : {u".aws_volume_attachment.this"_s, u".aws_ssm_parameter.accounts"_s, u".aws_scheduler_schedule.this"_s})
        gated.sanctions.append({instance.module() + part, reason, {}});
    if (!leftover.isDiscarded)
        return;
    gated.replacements.append({instance.module() + u".aws_instance.this"_s, reason, {}});
    stopFirst(gated, instance.name, instance.mounts, instance.finalSnapshot);
}

// A mount that the declaration dropped: unmount it, ask for the receipt, allow this one attachment to go.
void detach(terraform::GatedRoot &gated, terraform::RootResult &result, const Scope &scope, const Place &place, const InstanceView &instance)
{
    if (instance.detached.isEmpty())
        return;
    const SourceList why{instance.key(u"storages"_s)};
    for (const meta::LaunchMount &mount : instance.detached) {
        const QString reason = u"instance %1 no longer mounts %2"_s.arg(instance.name, mount.storage);
        gated.effects.append({terraform::EffectKind::Unmount, instance.name + u':' + mount.storage, why});
        gated.beforeApply.append({unmountStep(scope, place, instance.name, mount, reason), why});
        gated.unmounted.append({instance.name + u':' + mount.storage, why});
        result.unmounts.insert(gated.unmounted.last().first, instance.launchedRun);
        if (mount.type == "ebs"_L1) {
            gated.sanctions.append({attachmentAddress(instance, mount.storage), reason, why});
        }
    }
}

// What the provider cannot change on an existing instance without harm.
void addInPlaceChanges(terraform::GatedRoot &gated, terraform::RootResult &result, const Scope &scope, const InstanceRootView &root,
                       const InstanceView &instance, const meta::ResourceRecord &record)
{
    const auto add = [&](terraform::EffectKind kind, const QString &key) {
        auto effect = std::ranges::find(gated.effects, kind, &terraform::EffectStep::kind);
        if (effect == gated.effects.end())
            effect = gated.effects.insert(effect, {kind, gated.root, {}});
        effect->sources.append(instance.key(key));
    };
    if (!instance.stoppedType.isEmpty())
        add(terraform::EffectKind::SetTypes, u"machine_type"_s);
    if (instance.internet)
        add(terraform::EffectKind::AssignAddresses, u"internet"_s);
    else if (record.tags.contains(internetTag))
        add(terraform::EffectKind::ReleaseAddresses, u"internet"_s);
    if (mustSecureSsh(scope.meta, *scope.configuration.instance(instance.name)))
        add(terraform::EffectKind::SecureSsh, model::sshFromKey);
    if (joinsSshGroup(root, instance, record))
        result.allowed.append({instance.module(), u"security-groups"_s, u"instance %1 has ssh_from"_s.arg(instance.name)});
    if (instance.docker)
        result.allowed.append({instance.module(), u"metadata-hops"_s, u"the containers of instance %1 use its role"_s.arg(instance.name)});
    for (const QString &storage : mountsThatAddGroups(scope, root, instance, record))
        result.allowed.append({instance.module(), u"security-groups"_s, u"instance %1 mounts %2"_s.arg(instance.name, storage)});
}

void replace(terraform::GatedRoot &gated, terraform::RootResult &result, const Scope &scope, const InstanceView &instance)
{
    const QString reason = u"instance %1 is replaced by one of build %2"_s.arg(instance.name, instance.replacedBy);
    const SourceList why{instance.key(u"image_policy"_s), instance.key(u"name"_s)};
    gated.replacements.append({instance.module() + u".aws_instance.this"_s, reason, why});
    // A failed attempt may have terminated the old instance already.
    result.allowed.append({instance.module(), u"recreate"_s, reason});
    gated.effects.append({terraform::EffectKind::CheckImage, instance.name, why});
    stopFirst(gated, instance.name, scope.meta.launchParams.value(instance.name).mounts, instance.finalSnapshot);
    // An attachment binds a volume to the machine's id, so it is replaced with the machine.
    gated.sanctions.append({instance.module() + u".aws_volume_attachment.this"_s, reason, why});
}

QList<terraform::SourcedStep> ephemeralSteps(const Scope &scope, const InstanceRoot &root,
                                             const terraform::GatedRoot &main)
{
    QList<terraform::SourcedStep> steps;
    terraform::GatedRoot teardown = main;
    teardown.sanctions.clear();
    teardown.replacements.clear();
    teardown.beforePlan.clear();
    teardown.beforeApply.clear();
    teardown.effects.clear();
    teardown.prePlan.clear();
    teardown.migrating = false; // the state has moved by then
    teardown.unmounted.clear();
    teardown.planArguments = {u"-var=ephemeral_present=false"_s};
    for (const MadeInstancePtr &made : root.instances) {
        const InstanceView &instance = made->view;
        if (!instance.ephemeral)
            continue;
        const SourceList why{instance.key(u"ephemeral"_s), instance.key(u"on_failure"_s),
                             root.view.runtime.key(u"on_failure"_s)};
        QStringList arguments{u"verify"_s, u"instance"_s, instance.name};
        if (instance.teardown)
            arguments << u"--record-only"_s;
        if (!scope.givenUp.contains(instance.name)) {
            steps.append({terraform::systemStep(StepKind::Other, u"verify %1"_s.arg(instance.name),
                                                scope.configuration.root, scope.overlays, arguments,
                                                QCoreApplication::translate("csis::aws", "An ephemeral instance is verified before it is destroyed.")),
                          main.applySources + why});
        }
        stopFirst(teardown, instance.name, instance.mounts);
        teardown.sanctions.append({instance.module(), u"instance %1 is ephemeral"_s.arg(instance.name), why});
    }
    if (teardown.sanctions.isEmpty())
        return {};
    for (terraform::SourcedStep step : terraform::gatedSequence(teardown)) {
        step.sources += main.applySources;
        for (const Sanction &sanction : std::as_const(teardown.sanctions))
            step.sources += sanction.sources;
        steps.append(step);
    }
    return steps;
}

} // namespace

QList<InstanceOwner> instanceOwners(const config::Configuration &configuration)
{
    return ownersOf(configuration.builders.value(config::BuilderClass::Instance), configuration.instances, &InstanceOwner::instances);
}

QStringList leftInstances(const Scope &scope)
{
    QStringList left;
    const auto consider = [&](const QString &name) {
        if (!scope.configuration.instance(name) && !left.contains(name) && !meta::Resources(scope.meta).find(instancesKind, name).retained)
            left.append(name);
    };
    for (auto it = scope.meta.launchParams.begin(); it != scope.meta.launchParams.end(); ++it) {
        if (it->launched)
            consider(it.key());
    }
    for (auto it = scope.meta.pins.instances.begin(); it != scope.meta.pins.instances.end(); ++it)
        consider(it.key());
    std::ranges::for_each(meta::Resources(scope.meta).unfinished(), consider);
    left.sort();
    return left;
}

std::optional<InstanceRoot> instanceRoot(const Scope &scope, const InstanceOwner &owner,
                                         const QList<StorageOwner> &storages, const InstanceMaker &make,
                                         const QSet<model::ItemRef> &blocked)
{
    const model::AwsRuntime *runtime = runtimeOf(scope.configuration, *owner.builder);
    if (!runtime || !scope.includes(*owner.builder, runtime->name))
        return {};
    InstanceRoot root;
    const meta::Resources resources(scope.meta);
    for (const QString &name : owner.instances.isEmpty() ? scope.meta.launchParams.keys() : QStringList()) {
        const meta::ResourceRecord record = recordAtRemoval(scope.configuration, scope.meta, {instancesKind, name});
        root.hasRetained = root.hasRetained || (record.retain && record.root == owner.builder->name);
    }
    for (const QString &name : leftInstances(scope)) {
        const QString baked = runtimeOfBuild(scope, name);
        const QString builder = resources.find(instancesKind, name).root;
        if (builder.isEmpty() ? baked.isEmpty() || baked == runtime->name : builder == owner.builder->name)
            root.decommissioned.append(name);
    }
    if (owner.instances.isEmpty() && root.decommissioned.isEmpty() && !hasUnfinishedWork(scope, owner.builder->name))
        return {};
    root.view = viewOf(scope, *owner.builder, *runtime);
    terraform::RootResult &result = root.result;
    if (!owner.instances.isEmpty())
        result.sources = {{owner.instances.first()->ref(), u"type"_s}, {owner.instances.first()->ref(), u"name"_s}};
    result.head = headOf(scope.configuration, root.view.place, *owner.builder, *runtime, owner.builder->requiredPlugins);

    terraform::GatedRoot gated;
    setTool(gated, scope.configuration, *owner.builder);
    gated.mayApply = scope.mayApply(scope.configuration.settings.config.applyInstances, *owner.builder, runtime->name);
    gated.applySources = {{terraform::settingsRef(), u"apply_instances"_s}};
    gated.applyKey = u"instances"_s;
    gated.root = owner.builder->name;
    gated.aliases = {runtime->name};
    gated.overlays = scope.overlays;
    gated.applyRuntime = scope.applyRuntime;
    setState(gated, scope, result.head);
    if (auto file = result.head.backendFile(root.view.place.path(u".tfbackend.hcl"_s))) {
        gated.backendFile = root.view.place.stem() + u".tfbackend.hcl"_s;
        gated.backendSources = result.head.binding().sources;
        terraform::coverFile(*file, result.sources);
        result.files.append(*file);
    }
    root.instances.reserve(owner.instances.size());
    result.files.reserve(2 * owner.instances.size() + 2);
    addUnfinishedWork(gated, scope);
    terraform::StateChanges changes;
    QMap<QString, QString> leftGroup; // importing it does nothing if the state has one
    const bool hasLostState = meta::appliedRoots(scope.meta).value(gated.root).hasLostState;
    InstanceViews views(scope, *runtime);
    for (const model::Instance *instance : owner.instances) {
        MadeInstancePtr made = make(root.view, views.of(*instance));
        if (const auto leftover = scope.leftovers.constFind(instance->ref()); leftover != scope.leftovers.cend() && !leftover->id.isEmpty()) {
            takeOver(gated, changes, scope, made->view, *leftover);
            if (!leftover->securityGroup.isEmpty())
                leftGroup.insert(u"aws_security_group.csis_instances"_s, leftover->securityGroup);
        } else if (made->view.launched && !blocked.contains(instance->ref())) {
            const meta::ResourceRecord record = resources.find(instance->kind, instance->name);
            if (record.retained)
                importInstance(changes, scope, made->view, record, u"retained instance %1 is declared again"_s.arg(instance->name));
            else if (hasLostState && !made->view.recreated)
                importInstance(changes, scope, made->view, record, u"the state of instance %1 was lost"_s.arg(instance->name));
            else
                addMoves(changes, instance->name, record);
            if (!record.retained)
                gated.sanctions += droppedParts(scope, made->view, record, !made->view.isKept());
            addInPlaceChanges(gated, result, scope, root.view, made->view, record);
            if (made->view.replaced)
                replace(gated, result, scope, made->view);
            else
                detach(gated, result, scope, root.view.place, made->view);
        }
        if (const Leftover leftover = scope.leftovers.value(instance->ref()); leftover.id.isEmpty() && !leftover.parts.isEmpty())
            changes.import(made->view.module(), keptParts(scope, made->view, {.id = meta::Resources(scope.meta).find(instance->kind, instance->name).id, .parts = leftover.parts}),
                           u"an unfinished apply left it"_s, made->view.key(u"name"_s));
        if (const QStringList &ranges = instance->sshFrom; !ranges.isEmpty() && !model::admitsEveryone(ranges))
            result.allowed.append({made->view.module() + u'.' + sshGroupPart, u"ingress"_s, u"ssh_from lists %1"_s.arg(ranges.join(u", "_s))});
        for (const MountView &mount : made->view.mounts) {
            if (mount.mayFormat)
                result.root.newVolumes.append(mount.storage);
        }
        for (const auto &[key, marker] : made->files.secrets.asKeyValueRange())
            result.head.sensitiveRef(key, marker, {made->view.key(u"name"_s)});
        result.files.append(made->files.module);
        result.files.append(made->files.userData);
        root.instances.append(std::move(made));
    }
    // Nothing will launch them, and retention may have deleted their images.
    const auto hasEphemeral = [&root](bool isLaunched) {
        return std::ranges::any_of(root.instances, [=](const MadeInstancePtr &made) { return made->view.ephemeral && made->view.launched == isLaunched; });
    };
    if (!gated.mayApply && hasEphemeral(false) && !hasEphemeral(true))
        gated.planArguments.append(u"-var=ephemeral_present=false"_s);
    for (const QString &name : std::as_const(root.decommissioned)) {
        const model::ItemRef item{instancesKind, name};
        if (blocked.contains(item))
            continue;
        const meta::ResourceRecord record = recordAtRemoval(scope.configuration, scope.meta, item);
        addMoves(changes, name, record);
        if (record.retain) {
            changes.forget(moduleAddress(item), u"instance %1 is retained"_s.arg(name), {item, u"name"_s});
            continue;
        }
        gated.sanctions.append(Sanction{moduleAddress(item), u"instance %1 is no longer declared"_s.arg(name), {{item, u"name"_s}}});
        stopFirst(gated, name, scope.meta.launchParams.value(name).mounts, record.finalSnapshot);
    }
    if (std::ranges::any_of(root.instances, [](const MadeInstancePtr &made) { return made->view.isLive && made->view.launched; }))
        gated.effects.append({terraform::EffectKind::UpdateInstances, gated.root, liveSources(root.instances.first()->view)});
    if (const SourceList why = grantSources(scope, owner.instances);
        !why.isEmpty() && std::ranges::any_of(root.instances, [](const MadeInstancePtr &made) { return !made->view.profile.isEmpty(); }))
        gated.effects.append({terraform::EffectKind::GrantAccess, gated.root, result.sources + why});
    leftGroup.insert(scope.leftovers.value({{}, gated.root}).parts);
    changes.import({}, leftGroup, u"a killed apply created it"_s, {root.view.builder, u"name"_s});
    SourceList moved;
    for (const VolumeMove &move : volumeMoves(scope.configuration, scope.meta)) {
        if (root.decommissioned.contains(move.from) || owner.instances.contains(scope.configuration.instance(move.from)))
            moved.append({{instancesKind, move.to}, u"storages"_s});
    }
    if (!moved.isEmpty())
        gated.effects.append({terraform::EffectKind::Detach, gated.root, moved});
    changes.addTo(result, root.view.place.path(u"-state-changes.tf"_s));
    const bool isBlocked = std::ranges::any_of(root.decommissioned, [&](const QString &name) { return blocked.contains({instancesKind, name}); });
    if (root.instances.isEmpty() && !root.hasRetained && !isBlocked) {
        gated.sanctions.append(Sanction{u"aws_security_group.csis_instances"_s, u"no instance is left on this root"_s, {}});
    }
    if (!root.view.runtime.internalPorts.isEmpty())
        result.allowed.append({u"aws_security_group.csis_instances"_s, gate::internalPortsRule, u"the project lists them under internal_ports"_s});
    addImageVariables(scope, root);
    addProgramFiles(root);
    for (terraform::Variable &variable : variablesOf(root.instances))
        result.head.declareVariable(std::move(variable));
    referenceStates(scope, storages, root);
    result.files.append(rootFile(root));
    if (!result.head.sensitiveValues().isEmpty())
        result.files.append(sensitiveFile(root));
    result.deferred = terraform::gatedSequence(gated);
    if (gated.mayApply)
        result.deferred += ephemeralSteps(scope, root, gated);
    adaptToStatelessMode(result, scope, gated);
    finish(result, root.view.place, root.view.runtime, gated, scope.dryRun);
    return root;
}

} // namespace csis::aws
