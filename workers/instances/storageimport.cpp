// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/storageimport.h"

#include "core/aws/place.h"
#include "core/aws/projecttag.h"
#include "core/meta/resources.h"
#include "workers/files/system.h"
#include "workers/instances/realityquery.h"
#include "workers/project/projectedits.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> requireImportable(const LoadedTree &tree, const model::Storage &storage, const QString &id)
{
    const meta::StorageRecord state = tree.meta.storageState.value(storage.name);
    const bool awaitsImport =
        state.state == "active"_L1 && meta::Resources(tree.meta).find(storage.kind, storage.name).retained;
    if (!state.state.isEmpty() && state.state != "destroyed"_L1 && !awaitsImport)
        return failure(
            u"import.refused"_s,
            tr("Storage '%1' exists already. Declare another storage for %2.").arg(storage.name, id));
    if (storage.state != "active"_L1 || !storage.fileSystemId.isEmpty())
        return failure(u"import.refused"_s,
                       tr("Storage '%1' must be active and have no `config.file_system_id` to be imported.")
                           .arg(storage.name));
    if (const QString other = operations::storageWithId(tree.meta, id);
        !other.isEmpty() && other != storage.name)
        return failure(u"import.refused"_s,
                       tr("%1 is already storage '%2'. To change its name, use `rename`.").arg(id, other));
    return {};
}

Result<live::Resource> findStorage(const LoadedTree &tree, const model::Storage &storage, const QString &id)
{
    static const QRegularExpression plausible(uR"(\A[a-z0-9][a-z0-9.-]{2,62}\z)"_s);
    const config::Configuration &configuration = *tree.configuration;
    const auto *builder =
        configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    if (!runtime)
        return failure(u"import.refused"_s, tr("Storage '%1' is managed externally.").arg(storage.name));
    const QString type = builder->traits().capability;
    AwsView aws(tree);
    const auto found = plausible.match(id).hasMatch()
                           ? askStorage(aws, {storage.name, builder->name, runtime->name, type, id, id})
                           : std::nullopt;
    if (!found)
        return std::unexpected(found.error());
    return found->transform([](const live::Resource &one) { return Result<live::Resource>(one); })
        .value_or(
            failure(u"import.absent"_s,
                    tr("%1 has no %2 storage '%3'. Check the ID, the region, and the `type` of storage '%4'.")
                        .arg(runtime->region, type.toUpper(), id, storage.name)));
}

} // namespace

CommandAnswer importStorage(const TreeOptions &options, const QString &name, const QString &id)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const model::Storage *storage = tree->configuration->storage(name);
    if (!storage)
        return {2, {}, {tr("Storage '%1' is not declared. Add its entry first.").arg(name)}};
    const Result<live::Resource> found =
        requireImportable(*tree, *storage, id).and_then([&] { return findStorage(*tree, *storage, id); });
    const auto keys = found.and_then([&](const live::Resource &one) {
        return operations::keysToMatch(*tree->configuration, *storage, one);
    });
    if (const Result<void> edited =
            keys.and_then([&](const auto &list) { return setStorageKeys(*tree, *storage, list); });
        !edited)
        return refusal(edited.error());

    QStringList lines{tr("The next apply imports %1 as storage '%2'.").arg(id, storage->name)};
    for (const auto &[key, value] : *keys)
        lines.append(tr("Added `%1` to its entry in %2.").arg(key, storage->file));
    const QString owner = found->tags.value(u"csis_config"_s);
    if (aws::isForeign(tree->configuration->settings, found->tags))
        lines.append(tr("warning: it has the tag of project %1. Make sure that project no longer manages it.")
                         .arg(owner));
    return changeRecords(
        options,
        [&](const LoadedTree &now, const lifecycle::Occasion &occasion) -> Result<operations::RecordChange> {
            const config::Configuration &configuration = now.configuration->forEmission();
            const model::Storage *edited = configuration.storage(name);
            if (!edited)
                return failure(u"import.refused"_s,
                               tr("Storage '%1' is not declared. Add its entry first.").arg(name));
            meta::MetaState meta = now.meta;
            return operations::RecordChange{
                operations::recordImport(configuration, *edited, id, occasion.run, meta), lines};
        });
}

CommandAnswer importForeignStorages(const TreeOptions &options, const LoadedTree &tree,
                                    operations::Reality &reality)
{
    CommandAnswer all;
    for (const model::Storage &storage : tree.configuration->storages) {
        const std::optional<live::Resource> found =
            reality.storages.value(storage.name).value_or(std::nullopt);
        if (!found || found->tags.contains(u"csis_config"_s) ||
            aws::configTag(tree.configuration->settings).isEmpty() ||
            tree.meta.storageState.contains(storage.name) || !requireImportable(tree, storage, found->id))
            continue;
        reality.storages.remove(storage.name);
        const CommandAnswer one = importStorage(options, storage.name, found->id);
        all = {std::max(all.exit, one.exit), all.out + one.out, all.err + one.err};
    }
    return all;
}

} // namespace csis::runs
