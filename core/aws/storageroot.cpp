// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/storageroot.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/aws/statelesssteps.h"
#include "core/aws/transitions.h"
#include "core/aws/unfinishedwork.h"
#include "core/aws/volumemoves.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// The builder that realised a recorded storage: the record's own word, else the read-model's.
QString recordedBuilder(const Scope &scope, const QString &name, const meta::StorageRecord &record)
{
    const QString builder = record.facts.value(u"builder"_s);
    return builder.isEmpty() ? scope.meta.storage[u"storages"_s][name][u"builder"_s].text() : builder;
}

QList<StorageView> viewsOf(const Scope &scope, const StorageOwner &owner,
                           const QHash<QString, QStringList> &attachments)
{
    QList<StorageView> views;
    views.reserve(owner.storages.size());
    for (const model::Storage *storage : owner.storages)
        views.append(viewOf(scope, *storage, attachments.value(storage->name)));
    for (auto it = scope.meta.storageState.begin(); it != scope.meta.storageState.end(); ++it) {
        if (it->state == "destroyed"_L1 || scope.configuration.storage(it.key()))
            continue;
        StorageView view = leftView(it.key(), *it);
        view.recorded = recordAtRemoval(scope.configuration, scope.meta, view.ref());
        view.finalSnapshot = view.recorded.finalSnapshot;
        if (!view.recorded.retained && recordedBuilder(scope, it.key(), *it) == owner.builder->name)
            views.append(view);
    }
    return views;
}

// Numbers of groups that identity roots keep are read from those roots' states.
void referenceIdentities(const Scope &scope, const QList<StorageView> &views, terraform::Workspace &head)
{
    QMap<QString, terraform::RemoteState> states;
    for (const StorageView &view : views) {
        for (const identity::GroupIdentity &group : view.groups) {
            if (!group.byReference)
                continue;
            auto state = identityState(scope.configuration, group);
            if (!state)
                continue;
            state->sources.append(view.key(u"groups"_s));
            if (const auto known = states.find(group.builder); known != states.end())
                known->sources += state->sources;
            else
                states.insert(group.builder, *state);
        }
    }
    for (terraform::RemoteState &state : states)
        head.readState(std::move(state));
}

terraform::EmittedFile rootFile(const StorageRootView &view, const terraform::Workspace &head,
                                const terraform::SourceList &why)
{
    terraform::Sources sources;
    hcl::Body file;
    file.comment(u"Terraform configuration for storages, by cs-image-system (%1)"_s.arg(view.builder.name),
                 sources.of(terraform::SourceList{{view.builder, u"name"_s}} + why));
    head.write(file, sources);
    terraform::EmittedFile made = terraform::emittedFile(view.place.path(u".tf"_s), hcl::write(file), sources);
    terraform::coverFile(made, why);
    return made;
}

} // namespace

QList<StorageOwner> storageOwners(const config::Configuration &configuration)
{
    return ownersOf(configuration.builders.value(config::BuilderClass::Storage), configuration.storages, &StorageOwner::storages);
}

QHash<QString, QStringList> attachments(const config::Configuration &configuration)
{
    QHash<QString, QStringList> found;
    found.reserve(configuration.storages.size());
    for (const model::Instance &instance : configuration.instances) {
        for (const model::StorageMapping &mapping : instance.storages)
            found[mapping.storage].append(instance.name);
    }
    return found;
}

std::optional<StorageRoot> storageRoot(const Scope &scope, const StorageOwner &owner,
                                       const QHash<QString, QStringList> &attachments,
                                       const StorageFileMaker &makeFile, const QSet<model::ItemRef> &blocked)
{
    const model::AwsRuntime *runtime = runtimeOf(scope.configuration, *owner.builder);
    if (!runtime || !scope.includes(*owner.builder, runtime->name))
        return {};
    StorageRoot root;
    root.storages = viewsOf(scope, owner, attachments);
    if (root.storages.isEmpty() && !hasUnfinishedWork(scope, owner.builder->name))
        return {};
    root.view = viewOf(scope, *owner.builder, *runtime);

    terraform::GatedRoot gated;
    setTool(gated, scope.configuration, *owner.builder);
    gated.mayApply = root.view.mayApply;
    gated.applySources = {{terraform::settingsRef(), u"apply_storage"_s}};
    gated.applyKey = u"storage"_s;
    gated.root = owner.builder->name;
    gated.aliases = {runtime->name};
    gated.overlays = scope.overlays;
    gated.applyRuntime = scope.applyRuntime;
    addUnfinishedWork(gated, scope);

    terraform::RootResult &result = root.result;
    if (!root.storages.isEmpty())
        result.sources = {root.storages.first().key(u"type"_s), root.storages.first().key(u"name"_s)};
    result.head = headOf(scope.configuration, root.view.place, *owner.builder, *runtime, owner.builder->requiredPlugins);
    referenceIdentities(scope, root.storages, result.head);
    setState(gated, scope, result.head);
    if (auto file = result.head.backendFile(root.view.place.path(u".tfbackend.hcl"_s))) {
        gated.backendFile = root.view.place.stem() + u".tfbackend.hcl"_s;
        gated.backendSources = result.head.binding().sources;
        terraform::coverFile(*file, result.sources);
        result.files.append(*file);
    }
    result.files.append(rootFile(root.view, result.head, result.sources));
    terraform::StateChanges changes;
    for (const StorageView &storage : std::as_const(root.storages)) {
        if (storage.declared)
            result.files.append(makeFile(root.view, storage));
        if (blocked.contains(storage.ref()))
            continue;
        const Transition transition = transitionOf(root.view, storage);
        gated.sanctions += transition.sanctions;
        gated.effects += transition.effects;
        if (expiresOnlyNewVersions(storage))
            result.allowed.append({moduleAddress(storage.ref()), u"new-expiry"_s, u"storage %1 has kept no old versions so far"_s.arg(storage.name)});
        if (storage.isRestoredInPlace && scope.leftovers.value(storage.ref()).id.isEmpty())
            addRestoreInPlace(gated, scope, root.view.place, storage.ref());
        if (const QString volume = scope.leftovers.value(storage.ref()).id; !volume.isEmpty()) {
            const QString reason = u"a killed apply left %1"_s.arg(volume);
            changes.import(moduleAddress(storage.ref()), {{u"aws_ebs_volume.this"_s, volume}}, reason, storage.key(u"name"_s));
            gated.replacements.append({moduleAddress(storage.ref()) + u".aws_ebs_volume.this"_s, reason, {}});
            gated.effects += {{terraform::EffectKind::CheckDetached, storage.name, {}}, {terraform::EffectKind::FinalSnapshot, storage.name, {}}};
        }
        if (const auto leftover = scope.leftovers.constFind(storage.ref()); leftover != scope.leftovers.cend())
            changes.import(moduleAddress(storage.ref()), leftover->parts, u"an unfinished apply left it"_s, storage.key(u"name"_s));
        addStateChanges(changes, root.view, storage);
    }
    changes.addTo(result, root.view.place.path(u"-state-changes.tf"_s));
    result.deferred = terraform::gatedSequence(gated);
    adaptToStatelessMode(result, scope, gated);
    finish(result, root.view.place, root.view.runtime, gated, scope.dryRun);
    return root;
}

} // namespace csis::aws
