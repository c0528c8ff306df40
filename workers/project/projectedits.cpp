// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/projectedits.h"

#include "core/aws/addresses.h"
#include "core/base/text.h"
#include "core/config/resourceedits.h"
#include "core/config/singlefileloader.h"
#include "core/meta/resources.h"
#include "core/model/singlefile.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/runs/say.h"
#include "workers/tools/providers.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QList<Diagnostic> errorsOf(const LoadedTree &tree)
{
    QList<Diagnostic> errors = validateTree(tree, true, tools::toolEnvironment()).found;
    errors.removeIf([](const Diagnostic &diagnostic) { return diagnostic.severity != Severity::Error; });
    return errors;
}

// Fails with the first kind of validation error that the project has now and `before` had not.
Result<void> requireNoNewErrors(const LoadedTree &before)
{
    const config::Configuration &configuration = *before.configuration;
    const Result<LoadedTree> after =
        loadTree({configuration.root, configuration.overlays, configuration.undeclared, before.target},
                 files::SystemClock().now());
    if (!after)
        return std::unexpected(after.error());
    const QList<Diagnostic> known = errorsOf(before);
    for (const Diagnostic &error : errorsOf(*after)) {
        if (!std::ranges::contains(known, error.id, &Diagnostic::id))
            return failure(
                error.id,
                tr("Nothing was changed, because the project would not be valid: %1").arg(error.message));
    }
    return {};
}

} // namespace

QMap<QString, QByteArray> editedFiles(const LoadedTree &tree, const QList<FileEdit> &edits)
{
    QMap<QString, QByteArray> edited;
    for (const FileEdit &edit : edits)
        edited.insert(edit.file, yaml::apply({edit.file, tree.texts.value(edit.file)}, edit.edits));
    return edited;
}

Result<void> saveFiles(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                       const std::function<Result<void>()> &then)
{
    const QDir project(tree.configuration->root);
    QStringList saved;
    Result<void> result;
    for (const auto &[file, bytes] : edited.asKeyValueRange()) {
        const QString known = tree.texts.contains(file) ? sha256Hex(tree.texts.value(file)) : QString();
        result = result
                     .and_then([&] {
                         return files::saveDocument(project.filePath(file), bytes, known, project.path());
                     })
                     .transform([&](const QString &) { saved.append(file); });
    }
    result = result.and_then(then);
    for (const QString &file : result ? QStringList() : saved) {
        if (!tree.texts.contains(file))
            QFile::remove(project.filePath(file));
        else if (const auto restored = files::replaceFile(project.filePath(file), tree.texts.value(file));
                 !restored)
            result.error().message += u'\n' + restored.error().message;
    }
    return result;
}

Result<void> saveIfValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited)
{
    return saveFiles(tree, edited, [&] { return requireNoNewErrors(tree); });
}

yaml::Source fileForEntry(const LoadedTree &tree, const model::ItemRef &item)
{
    QString file = meta::Resources(tree.meta).find(item.kind, item.name).file;
    if (config::isSingleFile(*tree.configuration))
        file = model::singleFile;
    else if (!file.startsWith(item.kind + u'/') || file.contains(".."_L1))
        file = u"%1/%1.yaml"_s.arg(item.kind);
    yaml::Source source{file, tree.texts.value(file)};
    if (yaml::read(source).root.find(item.kind).isMissing())
        source.bytes += (source.bytes.isEmpty() ? "" : "\n") + item.kind.toUtf8() + ":\n";
    return source;
}

Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys)
{
    if (keys.isEmpty())
        return {};
    if (storage.file == model::impliedFile) // a home volume, which an entry of its name overrides
        return appendStorageLike(tree, storage.name, storage.name, keys);
    const yaml::Path path = config::entryPath(tree.loaded(), storage);
    yaml::Source source{storage.file, tree.texts.value(storage.file)};
    for (const auto &[key, value] : keys) {
        const yaml::Node root = yaml::read(source).root;
        const Result<QList<TextEdit>> edits = yaml::at(root, path).find(key).isMissing()
                                                  ? yaml::insertKey(source, root, path, key, value)
                                                  : yaml::setKey(source, root, path, key, value);
        if (!edits)
            return std::unexpected(edits.error());
        source.bytes = yaml::apply(source, *edits);
    }
    return saveIfValid(tree, {{storage.file, source.bytes}});
}

Result<void> appendStorageLike(const LoadedTree &tree, const QString &original, const QString &name,
                               const operations::EntryKeys &keys)
{
    const meta::ResourceRecord record = meta::Resources(tree.meta).find(aws::storagesKind, original);
    const yaml::Source source = fileForEntry(tree, {aws::storagesKind, original});
    QStringList lines{u"name: "_s + yaml::writeScalar(name)};
    if (const QString builder = tree.meta.storageState.value(original).facts.value(u"builder"_s);
        !builder.isEmpty())
        lines.append(u"type: "_s + yaml::writeScalar(builder));
    for (const auto &[key, value] : keys)
        lines.append(key + u": "_s + value);
    if (!record.groups.isEmpty())
        lines.append(u"groups:"_s);
    for (const QString &group : record.groups)
        lines.append(u"  - "_s + yaml::writeScalar(group));
    const auto edits =
        yaml::appendItem(source, yaml::read(source).root, {{u"storages"_s}}, lines.join(u'\n'));
    return edits.and_then([&](const QList<TextEdit> &list) {
        return saveIfValid(tree, {{source.file, yaml::apply(source, list)}});
    });
}

Result<void> declareAgain(const LoadedTree &tree, const QString &name, operations::EntryKeys keys)
{
    const model::Storage *declared = tree.configuration->storage(name);
    if (!declared)
        return appendStorageLike(tree, name, name, keys << std::pair(u"final_snapshot"_s, u"true"_s));
    if (declared->state != "active"_L1)
        keys.append({u"state"_s, u"active"_s});
    return setStorageKeys(tree, *declared, keys);
}

} // namespace csis::runs
