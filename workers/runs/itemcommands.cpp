// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/itemcommands.h"

#include "core/aws/addresses.h"
#include "core/base/text.h"
#include "core/config/resourceedits.h"
#include "core/lifecycle/moves.h"
#include "core/meta/resources.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/tools/providers.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> saveEdited(const LoadedTree &tree, const QString &file, const QByteArray &bytes)
{
    const QString &root = tree.configuration->root;
    const QString known = tree.texts.contains(file) ? sha256Hex(tree.texts.value(file)) : QString();
    return files::saveDocument(QDir(root).filePath(file), bytes, known, root).transform([](const QString &) {
    });
}

QList<Diagnostic> errorsOf(const LoadedTree &tree)
{
    QList<Diagnostic> errors = validateTree(tree, true, tools::toolEnvironment()).found;
    errors.removeIf([](const Diagnostic &diagnostic) { return diagnostic.severity != Severity::Error; });
    return errors;
}

Result<void> requireNoNewErrors(const TreeOptions &options, const LoadedTree &before)
{
    const Result<LoadedTree> after = loadTree(options, files::SystemClock().now());
    if (!after)
        return std::unexpected(after.error());
    const QList<Diagnostic> known = errorsOf(before);
    for (const Diagnostic &error : errorsOf(*after)) {
        if (!std::ranges::contains(known, error.id, &Diagnostic::id))
            return failure(error.id, error.message);
    }
    return {};
}

Result<void> declareActive(const LoadedTree &tree, const QString &name, const meta::ResourceRecord &record)
{
    const model::Storage *declared = tree.configuration->storage(name);
    if (declared && declared->state == "active"_L1)
        return {};
    const QString file = declared ? declared->file
                         : record.file.startsWith("storages/"_L1) && !record.file.contains(".."_L1)
                             ? record.file
                             : u"storages/storages.yaml"_s;
    yaml::Source source{file, tree.texts.value(file)};
    if (yaml::read(source).root.find(u"storages").isMissing())
        source.bytes += source.bytes.isEmpty() ? "storages:\n" : "\nstorages:\n";
    QString entry = u"name: %1\ntype: %2\nfinal_snapshot: true"_s.arg(
        yaml::writeScalar(name),
        yaml::writeScalar(tree.meta.storageState.value(name).facts.value(u"builder"_s)));
    if (!record.groups.isEmpty())
        entry += u"\ngroups:"_s;
    for (const QString &group : record.groups)
        entry += u"\n  - "_s + yaml::writeScalar(group);
    const yaml::Node root = yaml::read(source).root;
    const Result<QList<TextEdit>> edits =
        declared
            ? yaml::setKey(source, root, config::entryPath(tree.loaded(), *declared), u"state"_s, u"active"_s)
            : yaml::appendItem(source, root, {{u"storages"_s}}, entry);
    return edits.and_then(
        [&](const QList<TextEdit> &list) { return saveEdited(tree, file, yaml::apply(source, list)); });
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
                return failure(
                    u"undelete.refused"_s,
                    tr("Meta-state has no destroyed storage named '%1'. Check the name and --target.")
                        .arg(name));
            if (!record.snapshot.complete)
                return failure(u"undelete.refused"_s,
                               tr("Storage '%1' was destroyed without `final_snapshot: true`, so there is no "
                                  "snapshot to restore.")
                                   .arg(name));
            if (const Result<void> declared = declareActive(tree, name, record); !declared)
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
