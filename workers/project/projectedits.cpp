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

Result<void> saveIfValid(const LoadedTree &tree, const yaml::Source &edited, const QString &file)
{
    if (Result<void> saved = saveEdited(tree, file, edited.bytes); !saved)
        return saved;
    const QString &root = tree.configuration->root;
    const Result<void> valid = requireNoNewErrors({.root = root, .target = tree.target}, tree);
    if (valid)
        return {};
    return files::replaceFile(QDir(root).filePath(file), tree.texts.value(file, "storages: []\n"))
        .and_then([&] -> Result<void> {
            return failure(valid.error().id,
                           tr("Nothing was changed, because the entry would not be valid: %1")
                               .arg(valid.error().message));
        });
}

} // namespace

Result<void> saveEdited(const LoadedTree &tree, const QString &file, const QByteArray &bytes)
{
    const QString &root = tree.configuration->root;
    const QString known = tree.texts.contains(file) ? sha256Hex(tree.texts.value(file)) : QString();
    return files::saveDocument(QDir(root).filePath(file), bytes, known, root).transform([](const QString &) {
    });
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

Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys)
{
    if (keys.isEmpty())
        return {};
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
    return saveIfValid(tree, source, storage.file);
}

Result<void> appendStorageLike(const LoadedTree &tree, const QString &original, const QString &name,
                               const operations::EntryKeys &keys)
{
    const meta::ResourceRecord record = meta::Resources(tree.meta).find(aws::storagesKind, original);
    QString file = u"storages/storages.yaml"_s;
    if (config::isSingleFile(*tree.configuration))
        file = model::singleFile;
    else if (record.file.startsWith("storages/"_L1) && !record.file.contains(".."_L1))
        file = record.file;
    yaml::Source source{file, tree.texts.value(file)};
    if (yaml::read(source).root.find(u"storages").isMissing())
        source.bytes += source.bytes.isEmpty() ? "storages:\n" : "\nstorages:\n";
    QStringList lines{
        u"name: "_s + yaml::writeScalar(name),
        u"type: "_s + yaml::writeScalar(tree.meta.storageState.value(original).facts.value(u"builder"_s))};
    for (const auto &[key, value] : keys)
        lines.append(key + u": "_s + value);
    if (!record.groups.isEmpty())
        lines.append(u"groups:"_s);
    for (const QString &group : record.groups)
        lines.append(u"  - "_s + yaml::writeScalar(group));
    const auto edits =
        yaml::appendItem(source, yaml::read(source).root, {{u"storages"_s}}, lines.join(u'\n'));
    return edits.and_then([&](const QList<TextEdit> &list) {
        return saveIfValid(tree, {file, yaml::apply(source, list)}, file);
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
