// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/loststates.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/lifecycle/loststate.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/rootname.h"
#include "core/meta/applied.h"
#include "core/terraform/backendstateless.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<bool> isStateLost(const LoadedTree &tree, const QList<std::shared_ptr<SharedBackend>> &backends,
                         const model::Builder &builder)
{
    const config::Configuration &project = *tree.configuration;
    const model::AwsRuntime *runtime = aws::runtimeOf(project, builder);
    const QString folder = builder.kind == config::builderKey(config::BuilderClass::Storage)
                               ? u"storage/%1/storage-generation"_s
                               : u"instance-image/%1/instance-generation"_s;
    if (!runtime ||
        !contentsOf(u"%1/_private/%2/terraform.tfstate"_s.arg(project.root, folder.arg(builder.name)))
             .isEmpty())
        return false;
    const auto backend =
        std::ranges::find(backends, builder.name, [](const auto &one) { return one->root().name; });
    if (backend == backends.end()) // a stateless builder has none to lose
        return !project.settings.config.useStateBackends ||
               !terraform::bindWorkspace(project, builder, runtime);
    // After an edit of the backend, the state is only elsewhere.
    const QString recorded = tree.meta.stateLocations[u"workspaces"_s][builder.name][u"location"_s].text();
    if ((*backend)->isStateless() || (!recorded.isEmpty() && recorded != (*backend)->root().location))
        return false;
    const Result<lifecycle::BackendView> view = (*backend)->read();
    if (!view && view.error().code == "NoSuchBucket"_L1)
        return true;
    return view.transform(
        [](const lifecycle::BackendView &one) { return !one.state || one.state->addresses == 0; });
}

// Formats before 2 recorded no IDs, which leaves the tags.
Result<void> completeRecord(meta::Resources &resources, const meta::MetaState &meta,
                            const model::ItemRef &item, const QString &root,
                            const operations::Reality &reality)
{
    meta::ResourceRecord record = resources.find(item.kind, item.name);
    const bool isInstance = item.kind == aws::instancesKind;
    const meta::StorageRecord state = meta.storageState.value(item.name);
    if (!record.parts.isEmpty() || (!isInstance && state.state != "active"_L1))
        return {};
    const auto idOf = [](const auto &answer) { return answer && *answer ? (*answer)->id : QString(); };
    const QString id =
        isInstance ? idOf(reality.instances.value(item.name)) : idOf(reality.storages.value(item.name));
    const QString type = state.facts.value(u"type"_s);
    // Its access points and mount targets would be created a second time.
    if (id.isEmpty() || (!isInstance && type == "efs"_L1))
        return failure(
            u"import.refused"_s,
            tr("The state of the %1 is lost, and neither meta-state nor its tags have the IDs of all "
               "its parts. Restore the state from a backup.")
                .arg(lifecycle::describeItem(item)));
    record.root = root;
    record.id = !isInstance && type == "s3"_L1 ? QString() : id;
    record.parts.insert(isInstance ? u"aws_instance.this"_s : aws::dataAddress(type), record.id);
    resources.set(item.kind, item.name, record);
    return {};
}

} // namespace

CommandAnswer importLostStates(const TreeOptions &options, const LoadedTree &tree,
                               const operations::Reality &reality)
{
    const config::Configuration &project = *tree.configuration;
    QMap<QString, QList<model::ItemRef>> lost;
    for (const auto &[name, root] : meta::appliedRoots(tree.meta).asKeyValueRange()) {
        if (root.addresses > 0 || !root.lineage.isEmpty()) // one without items still has its records
            lost.insert(name, {});
    }
    const auto isGone = [](const auto &answers, const QString &name) {
        return answers.contains(name) && answers[name] && !*answers[name];
    };
    for (const model::ItemRef &item : lifecycle::deployedItems(tree.meta)) {
        if (item.kind == aws::instancesKind ? !isGone(reality.instances, item.name)
                                            : !isGone(reality.storages, item.name))
            lost[lifecycle::rootOfItem(project, tree.meta, item)].append(item);
    }
    if (lost.isEmpty() || tree.target != Target::Cloud)
        return {};
    const Result<TargetEnvironment> target = prepareTarget(options.root, tree.target, tree, false);
    if (!target)
        return refusal(target.error());
    const auto backends = SharedBackend::ofProject(tree, {target->environment});
    QStringList lines;
    for (const QString &root : lost.keys()) {
        const model::Builder *builder = project.builder(config::BuilderClass::Storage, root);
        if (!builder)
            builder = project.builder(config::BuilderClass::Instance, root);
        const Result<bool> isLost = builder ? isStateLost(tree, backends, *builder) : false;
        if (!isLost)
            return refusal(tr("Cannot tell whether the state of %1 is lost: %2")
                               .arg(lifecycle::shownName(project, root), isLost.error().message));
        if (!*isLost)
            lost.remove(root);
        for (const model::ItemRef &item : lost.value(root))
            lines.append(tr("The state of the %1 is lost. The next apply imports it again.")
                             .arg(lifecycle::describeItem(item)));
    }
    if (lost.isEmpty())
        return {};
    return changeRecords(
        options, [&](const LoadedTree &now, const lifecycle::Occasion &) -> Result<operations::RecordChange> {
            meta::Resources resources(now.meta);
            for (const auto &[root, items] : lost.asKeyValueRange()) {
                for (const model::ItemRef &item : std::as_const(items)) {
                    if (const Result<void> known = completeRecord(resources, now.meta, item, root, reality);
                        !known)
                        return std::unexpected(known.error());
                }
            }
            return operations::RecordChange{
                {{meta::file::resources, resources.encode()},
                 {meta::file::applied, lifecycle::withLostStates(now.meta, lost.keys())}},
                lines};
        });
}

} // namespace csis::runs
