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
    if (then)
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

Result<QList<Diagnostic>> errorsCausedBy(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                                         config::ConfigurationPtr *project)
{
    const config::Configuration &before = *tree.configuration;
    const auto problemsOf = [](const LoadedTree &one) {
        return validateTree(one, true, tools::toolEnvironment()).found;
    };
    return loadTree({before.root, before.overlays, before.undeclared, tree.target, edited},
                    files::SystemClock().now())
        .transform([&](const LoadedTree &after) {
            if (project)
                *project = after.configuration;
            return config::newErrors(problemsOf(tree), problemsOf(after));
        });
}

Result<void> requireValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited)
{
    return errorsCausedBy(tree, edited).and_then([&](const QList<Diagnostic> &errors) {
        return errors.isEmpty()
                   ? Result<void>()
                   : failure(errors.first().id,
                             tr("Nothing was changed, because the project would not be valid: %1")
                                 .arg(errors.first().message));
    });
}

Result<void> saveIfValid(const LoadedTree &tree, const QMap<QString, QByteArray> &edited,
                         const std::function<Result<void>()> &then)
{
    return requireValid(tree, edited).and_then([&] { return saveFiles(tree, edited, then); });
}

Result<void> saveEdit(const LoadedTree &tree, const config::ProjectEdit &edit,
                      const std::function<Result<void>()> &then)
{
    return edit.files().and_then([&](const QMap<QString, QByteArray> &edited) {
        return edited.isEmpty() ? saveFiles(tree, {}, then) : saveIfValid(tree, edited, then);
    });
}

config::Place listForEntry(const LoadedTree &tree, const model::ItemRef &item)
{
    QString file = meta::Resources(tree.meta).find(item.kind, item.name).file;
    if (tree.configuration->isSingleFile)
        file = model::singleFile;
    else if (!file.startsWith(item.kind + u'/') || file.contains(".."_L1))
        file = u"%1/%1.yaml"_s.arg(item.kind);
    return config::Place{file} / item.kind;
}

Result<void> setStorageKeys(const LoadedTree &tree, const model::Storage &storage,
                            const operations::EntryKeys &keys)
{
    config::ProjectEdit edit(tree.loaded(), tree.texts);
    for (const auto &[key, value] : keys)
        edit.setYaml(edit.entry(storage.ref()) / key, value);
    return saveEdit(tree, edit);
}

} // namespace csis::runs
