// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/guided.h"

#include "core/config/projectedit.h"
#include "core/rules/trialedit.h"
#include "core/yaml/textmap.h"
#include "widgets/effect/effect.h"
#include "widgets/effect/pendinglines.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

struct GuidedWords {
    Q_DECLARE_TR_FUNCTIONS(csis::shell::Guided)
};

QList<Operation> onStorage(const config::Configuration &tree, const meta::MetaState &state, const QString &name)
{
    const model::Storage *declared = tree.storage(name);
    const auto *builder = declared ? tree.builderAs<model::StorageBuilder>(config::BuilderClass::Storage, declared->type) : nullptr;
    if (!builder || !builder->traits().archives)
        return {};
    const QString recorded = state.storageState.value(declared->name).state;
    if (recorded == "active"_L1 && declared->state == "active"_L1)
        return {Operation::Archive};
    if (recorded == "archived"_L1 && declared->state == "archived"_L1)
        return {Operation::Restore};
    return {};
}

QList<Operation> onInstance(const config::Configuration &tree, const meta::MetaState &state, const QString &name)
{
    const model::Instance *declared = tree.instance(name);
    if (!declared)
        return {Operation::Forget};
    QList<Operation> operations;
    if (state.launchParams.value(declared->name).launched && !declared->storages.isEmpty())
        operations.append(Operation::Detach);
    if (!buildsFor(tree, state, declared->name).isEmpty())
        operations.append(Operation::Upgrade);
    operations.append(Operation::Attach);
    if (const meta::LaunchParameters launch = state.launchParams.value(declared->name); launch.launched) {
        const QString replacement = state.pins.pendingReplacements.value(declared->name);
        if (replacement.isEmpty())
            operations.append(Operation::Replace);
        else if (replacement == launch.build)
            operations.append(Operation::CancelReplacement);
        if (tree.isSingleFile || !declared->availabilityZone.isEmpty())
            operations.append(Operation::Move);
        operations.append(Operation::Verify);
    }
    return operations;
}

} // namespace

QString operationWord(Operation operation)
{
    switch (operation) {
    case Operation::Detach: return GuidedWords::tr("Detach a storage…");
    case Operation::Archive: return GuidedWords::tr("Archive…");
    case Operation::Restore: return GuidedWords::tr("Restore…");
    case Operation::Upgrade: return GuidedWords::tr("Upgrade to another build…");
    case Operation::Forget: return GuidedWords::tr("Forget…");
    case Operation::Attach: return GuidedWords::tr("Attach a storage…");
    case Operation::Replace: return GuidedWords::tr("Replace the instance…");
    case Operation::CancelReplacement: return GuidedWords::tr("Cancel the replacement…");
    case Operation::Move: return GuidedWords::tr("Move to another zone…");
    case Operation::Verify: return GuidedWords::tr("Verify");
    }
    return {};
}

QList<Operation> operationsOn(const config::Configuration &tree, const meta::MetaState &state, const model::ItemRef &thing)
{
    if (thing.kind == "storages"_L1)
        return onStorage(tree, state, thing.name);
    return thing.kind == "instances"_L1 ? onInstance(tree, state, thing.name) : QList<Operation>();
}

QStringList mountedBy(const config::Configuration &tree, const QString &storage)
{
    QStringList names;
    for (const model::Instance &instance : tree.instances) {
        if (std::ranges::contains(instance.storages, storage, &model::StorageMapping::storage))
            names.append(instance.name);
    }
    return names;
}

QStringList buildsFor(const config::Configuration &tree, const meta::MetaState &state, const QString &name)
{
    const model::Instance *instance = tree.instance(name);
    QStringList builds;
    for (const meta::BuildRecord &build : state.lineage) {
        const bool there = instance && (build.runtime.isEmpty() || build.runtime == instance->runtime);
        if (there && build.series == instance->image && build.buildId != state.pins.instances.value(instance->name))
            builds.prepend(build.buildId);
    }
    return builds;
}

QStringList effectNotes(const rules::Verdict &verdict, const QList<FileEdit> &edits)
{
    const rules::Verdict before = rules::validateEdited(verdict.tree);
    const rules::Verdict now = rules::validateEdited(verdict.tree, edits);
    QStringList notes;
    for (const Diagnostic &error : config::newErrors(before.diagnostics, now.diagnostics))
        notes.append(GuidedWords::tr("Validation would fail: %1").arg(forStudio(error.message)));
    const QList<EffectLine> old = effectsOf(before, everySentence).lines;
    for (const EffectLine &line : effectsOf(now, everySentence).lines) {
        const bool isOfItem = !line.item.name.isEmpty() && line.role != look::Role::Destroy;
        if (isOfItem && std::ranges::find(old, line.text, &EffectLine::text) == old.end())
            notes.append(line.text);
    }
    // What the gate would let go of that it holds now.
    for (const lifecycle::Root &root : now.emission.roots) {
        const auto same = std::ranges::find(before.emission.roots, root.name, &lifecycle::Root::name);
        for (const auto &[address, reason] : root.sanctions.asKeyValueRange()) {
            if (same == before.emission.roots.end() || !same->sanctions.contains(address))
                notes.append(GuidedWords::tr("The gate will allow destroying %1: %2.").arg(address, reason));
        }
    }
    return notes;
}

FileEdit wholeFile(const rules::Verdict &verdict, const QString &file, const QByteArray &bytes)
{
    const QByteArray before = verdict.tree.files.value(file);
    return {file, {{yaml::TextMap(before).range(0, before.size()), QString::fromUtf8(bytes)}}};
}

} // namespace csis::shell
