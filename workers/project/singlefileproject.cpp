// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/singlefileproject.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/config/projectsplitter.h"
#include "core/config/singlefileloader.h"
#include "core/lifecycle/emit.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/project/projectcopy.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto impliedModuleFolder = "tfmodules"_L1;

Result<QMap<QString, QByteArray>> generatedFrom(const config::SourceTree &source, const meta::MetaState &meta,
                                                Clock::Instant now)
{
    const files::DiskFiles disk;
    const files::SystemEnvironment environment;
    secrets::Opener opener(environment, disk);
    const config::Loaded loaded = config::Loader().load(
        source,
        {.overlays = {}, .undeclare = {}, .environment = &environment, .started = now, .opener = &opener});
    if (const auto error = std::ranges::find(loaded.diagnostics, Severity::Error, &Diagnostic::severity);
        error != loaded.diagnostics.end())
        return failure(error->id,
                       tr("The separate files would not be valid: %1").arg(formatDiagnostic(*error)));
    lifecycle::RunOptions options;
    options.lifecycles = lifecycle::allLifecycles();
    const lifecycle::Emission emission = lifecycle::emitTree(*loaded.configuration, meta, options);
    QMap<QString, QByteArray> generated;
    for (const lifecycle::EmittedFile &file : emission.files)
        generated.insert(file.path, file.bytes);
    return generated;
}

} // namespace

Result<QMap<QString, QByteArray>> filesWithDefaults(const LoadedTree &tree)
{
    if (!tree.configuration->isSingleFile)
        return failure(u"project.layout"_s,
                       tr("This is not a single-file project, so it has no implied values to write."));
    Result<QMap<QString, QByteArray>> split = config::splitSingleFile(
        tree.texts.value(model::singleFile), config::VolumeZoneReader().read(tree.texts));
    if (!split)
        return split;
    const Clock::Instant now = files::SystemClock().now();
    config::SourceTree source{tree.configuration->root, tree.texts, {}};
    const auto before = generatedFrom(source, tree.meta, now);
    source.files.remove(model::singleFile);
    source.files.insert(*split);
    const auto after = generatedFrom(source, tree.meta, now);
    if (!before || !after)
        return before ? after : before;
    for (const QString &path : before->keys() + after->keys()) {
        if (before->value(path) != after->value(path))
            return failure(
                u"project.layout"_s,
                tr("The separate files would change %1, so nothing was written. Check for templates "
                   "and anchors that reach across the top-level keys.")
                    .arg(path));
    }
    return split;
}

Result<void> replaceSingleFile(const LoadedTree &tree, const QMap<QString, QByteArray> &replacements)
{
    const QDir project(tree.configuration->root);
    const QString single = project.filePath(model::singleFile);
    QStringList written;
    Result<void> status;
    for (const auto &[path, bytes] : replacements.asKeyValueRange()) {
        status = files::saveDocument(project.filePath(path), bytes, {}, project.path())
                     .transform([&](const QString &) { written.append(path); });
        if (!status)
            break;
    }
    if (status &&
        files::DiskFiles().read(single).value_or(QByteArray()) != tree.texts.value(model::singleFile))
        status = failure(u"files.changed-on-disk"_s, tr("%1 has just changed. Try again.").arg(single));
    if (status && !QFile::remove(single))
        status = failure(u"files.unwritable"_s,
                         tr("Cannot remove %1. Check its directory's permissions.").arg(single));
    for (const QString &path : status ? QStringList() : written) {
        QFile::remove(project.filePath(path));
        std::ignore = project.rmdir(QFileInfo(path).path());
    }
    return status;
}

bool lacksImpliedModules(const config::Configuration &configuration)
{
    return configuration.isSingleFile &&
           QDir::cleanPath(configuration.settings.config.moduleSourceBase) == impliedModuleFolder &&
           !QDir(configuration.root).exists(impliedModuleFolder);
}

bool hasRunBefore(const config::Configuration &configuration)
{
    const QDir project(configuration.root);
    // `bootstrap` records the account in one file, and does not use the project's modules.
    const QStringList records =
        QDir(project.filePath(u"meta-state"_s)).entryList(QDir::AllEntries | QDir::NoDotAndDotDot);
    return project.exists(u"meta-state"_s) && records != QStringList{meta::file::applied};
}

Result<void> copyImpliedModules(const config::Configuration &configuration, bool isDryRun)
{
    const QDir project(configuration.root);
    if (hasRunBefore(configuration))
        return failureWith(
            u"modules.missing"_s,
            tr("tfmodules/ is missing, but this project has run before. Restore the directory, or use "
               "this version's modules with `%1`.")
                .arg(mention(Remedies::upgradeModules())),
            {{}, {Remedies::upgradeModules()}});
    if (isDryRun)
        return failureWith(u"modules.missing"_s,
                           tr("A dry run does not create tfmodules/. Create it with `%1`.")
                               .arg(mention(Remedies::upgradeModules())),
                           {{}, {Remedies::upgradeModules()}});
    // The directory appears whole or not at all.
    const QTemporaryDir draft(project.filePath(u".tfmodules-XXXXXX"_s));
    const QString copy = draft.filePath(impliedModuleFolder);
    const auto unwritable =
        failure(u"files.unwritable"_s, tr("Cannot create %1. Check the permissions and the free space.")
                                           .arg(project.filePath(impliedModuleFolder)));
    if (!draft.isValid())
        return unwritable;
    return files::extendGitignore(project.filePath(u".gitignore"_s))
        .and_then(files::dataFolder)
        .and_then([&](const QString &data) {
            return copyEntry(data + u'/' + impliedModuleFolder, copy, {u".terraform"_s});
        })
        .and_then([&]() -> Result<void> {
            if (QDir().rename(copy, project.filePath(impliedModuleFolder)) ||
                project.exists(impliedModuleFolder))
                return {};
            return unwritable;
        });
}

} // namespace csis::runs
