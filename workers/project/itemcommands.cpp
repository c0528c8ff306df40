// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/itemcommands.h"

#include "core/aws/addresses.h"
#include "core/config/resourceedits.h"
#include "core/lifecycle/moves.h"
#include "core/meta/resources.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// A volume cannot be smaller than its snapshot, and the entry that had its size may be gone.
operations::EntryKeys deletedVolumeKeys(const LoadedTree &tree, const QString &name)
{
    const QMap<QString, QString> facts = tree.meta.storageState.value(name).facts;
    const auto *builder = tree.configuration->builderAs<model::EbsBuilder>(config::BuilderClass::Storage,
                                                                           facts.value(u"builder"_s));
    const model::Storage *entry = tree.configuration->storage(name);
    if (!builder ||
        facts.value(u"size"_s).toInt() <= (entry ? entry->size.value_or(builder->size) : builder->size))
        return {};
    return {{u"size"_s, facts.value(u"size"_s)}};
}

} // namespace

CommandAnswer renameResource(const TreeOptions &options, const model::ItemRef &item, const QString &name)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const model::Item *declared = tree->configuration->item(item);
    if (!declared)
        return {2,
                {},
                {tr("'%1' is not declared. Declared %2: %3")
                     .arg(item.name, item.kind, tree->configuration->names(item.kind).join(u", "_s))}};
    const Result<QList<FileEdit>> edits =
        config::renameKeepingResource(tree->loaded(), tree->texts, declared->ref(), name);
    if (!edits)
        return refusal(edits.error().message);
    if (safeName(name) != declared->name && lifecycle::isRecorded(tree->meta, {item.kind, safeName(name)}))
        return refusal(
            tr("Meta-state still has a resource named '%1'. Apply its removal first, or choose another name.")
                .arg(name));
    const meta::Resources resources(tree->meta);
    for (const QString &other : tree->configuration->names(item.kind)) {
        if (other != declared->name && resources.find(item.kind, other).movedFrom.contains(safeName(name)))
            return refusal(tr("The rename of '%1' to '%2' is not applied yet. Apply it before you use the "
                              "name '%1' again.")
                               .arg(name, other));
    }

    QStringList changed;
    Result<void> result;
    for (const FileEdit &edit : *edits) {
        result =
            saveEdited(*tree, edit.file, yaml::apply({edit.file, tree->texts.value(edit.file)}, edit.edits));
        if (!result)
            break;
        changed.append(edit.file);
    }
    result = result.and_then([&] { return requireNoNewErrors(options, *tree); });
    if (result)
        return {0,
                {tr("Renamed '%1' to '%2' in %3. The next apply keeps the resource.")
                     .arg(declared->name, name, changed.join(u", "_s))},
                {}};
    CommandAnswer answer = refusal(tr("Cannot rename '%1': %2").arg(declared->name, result.error().message));
    for (const QString &file : std::as_const(changed)) {
        if (const Result<void> restored =
                files::replaceFile(QDir(options.root).filePath(file), tree->texts.value(file));
            !restored)
            answer.err.append(restored.error().message);
    }
    return answer;
}

CommandAnswer undeleteStorage(const TreeOptions &options, const QString &name)
{
    return changeRecords(
        options,
        [&](const LoadedTree &tree, const lifecycle::Occasion &occasion) -> Result<operations::RecordChange> {
            const meta::ResourceRecord record = meta::Resources(tree.meta).find(aws::storagesKind, name);
            QMap<QString, meta::StorageRecord> states = tree.meta.storageState;
            if (states.value(name).state != "destroyed"_L1)
                return failure(u"undelete.refused"_s, tr("Meta-state has no destroyed storage named '%1'. "
                                                         "Check the name and --target. To get the data of an "
                                                         "earlier volume back beside the current one, use "
                                                         "`snapshot list` and `snapshot restore`.")
                                                          .arg(name));
            if (!record.snapshot.complete)
                return failure(
                    u"undelete.refused"_s,
                    tr("Storage '%1' was destroyed without `final_snapshot: true`, so there is no "
                       "snapshot to restore. If `snapshot list %1` shows a backup, pass it with --snapshot.")
                        .arg(name));
            if (const Result<void> declared = declareAgain(tree, name, deletedVolumeKeys(tree, name));
                !declared)
                return std::unexpected(declared.error());
            meta::StorageRecord &state = states[name];
            state.history.append({state.state, u"archived"_s, occasion.run, state.generation, u"undelete"_s});
            state.state = u"archived"_s;
            return operations::RecordChange{
                {{meta::file::storageState,
                  meta::encodeStorageState(states, tree.meta.files.value(meta::file::storageState))}},
                {tr("Storage '%1' is declared again. The next apply restores it from snapshot %2 of %3.")
                     .arg(name, record.snapshot.id, record.snapshot.volume)}};
        });
}

} // namespace csis::runs
