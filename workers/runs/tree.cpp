// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/tree.h"

#include "core/config/inactiveoverlays.h"
#include "core/config/sandboxsources.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/undeclaredmounts.h"
#include "core/rules/finish.h"
#include "core/rules/overlayproblems.h"
#include "workers/files/diskfiles.h"
#include "workers/files/moduleupgrade.h"
#include "workers/files/system.h"
#include "workers/tools/tool.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QMap<QString, QString> textsOf(const config::ConfigurationPtr &configuration)
{
    return configuration && configuration->opened ? configuration->opened->texts : QMap<QString, QString>();
}

Result<config::SourceTree> readSource(const TreeOptions &options)
{
    const files::DiskFiles disk;
    Result<config::SourceTree> source = config::readTree(disk, options.root, options.overlays);
    if (!source)
        return source;
    source->files.insert(options.edited);
    if (options.target == Target::Sandbox) {
        const QString folder = QDir(source->root).filePath(targetPath(Target::Sandbox, {}));
        config::useSandboxRecords(*source, config::readTree(disk, folder).value_or(config::SourceTree()));
    }
    return source;
}

Result<config::SourceTree> readWholeSource(const TreeOptions &options)
{
    Result<config::SourceTree> source = readSource(options);
    if (source) {
        config::readInactiveOverlays(files::DiskFiles(), *source, options.overlays);
        source->files.insert(options.edited);
    }
    return source;
}

} // namespace

QString moduleDirectory(const config::Configuration &configuration)
{
    return QDir(configuration.root).absoluteFilePath(configuration.settings.config.moduleSourceBase);
}

Result<LoadedTree> loadTree(const TreeOptions &options, Clock::Instant started)
{
    return readSource(options).transform([&](const config::SourceTree &source) { return loadFiles(source, options, started); });
}

Result<LoadedTree> loadWholeProject(const TreeOptions &options, Clock::Instant started)
{
    return readWholeSource(options).transform([&](const config::SourceTree &source) { return loadFiles(source, options, started); });
}

QList<Diagnostic> validateInactiveOverlays(const TreeOptions &options, Clock::Instant started)
{
    const files::DiskFiles disk;
    const files::SystemEnvironment environment;
    secrets::Opener opener(environment, disk);
    return rules::validateInactiveOverlays(
        readWholeSource(options).value_or(config::SourceTree()),
        {.overlays = options.overlays, .undeclare = {}, .environment = &environment, .started = started, .opener = &opener});
}

LoadedTree loadFiles(const config::SourceTree &source, const TreeOptions &options, Clock::Instant started)
{
    const files::DiskFiles disk;
    const files::SystemEnvironment environment;
    config::LoadOptions load;
    load.overlays = options.overlays;
    load.undeclare = options.undeclare;
    load.environment = &environment;
    load.started = started;
    secrets::Opener opener(environment, disk);
    load.opener = &opener;
    config::Loader loader;
    config::Loaded loaded = loader.load(source, load);
    meta::Read records = meta::read(source.files, textsOf(loaded.configuration));

    LoadedTree tree;
    tree.configuration = loaded.configuration;
    tree.target = options.target;
    tree.meta = loaded.configuration ? lifecycle::withDeclaredMoves(*loaded.configuration, records.state) : records.state;
    tree.stateReport = source.files.value(config::stateReportFile);
    tree.diagnostics = loaded.diagnostics + records.diagnostics;
    if (loaded.configuration && !loaded.loads)
        lifecycle::explainUndeclaredMounts(tree.diagnostics, *loaded.configuration, tree.meta);
    tree.documents = loaded.documents;
    tree.rendered = loaded.rendered;
    tree.texts = source.files;
    tree.loads = loaded.loads && loaded.configuration && !hasErrors(records.diagnostics);
    return tree;
}

Validated validateTree(const LoadedTree &tree, bool dryRun, const QProcessEnvironment &environment, const QStringList &migrating,
                       const live::AccountLook *account)
{
    Validated result;
    QList<Diagnostic> &found = result.found;
    found = tree.diagnostics;
    if (tree.configuration) {
        const live::ExecutableLook executables = tools::askExecutables(*tree.configuration, environment);
        const rules::Subject subject{*tree.configuration, tree.meta, dryRun, tree.stateReport, migrating, &executables, account, nullptr,
                                     files::moduleTexts(moduleDirectory(*tree.configuration)), nullptr, tree.loads,
                                     config::activeDocuments(tree.documents, *tree.configuration)};
        found += rules::validate(subject);
        result.silenced = rules::finish(found, subject, tree.texts, subject.documents);
    }
    return result;
}

meta::Read readRecords(const QString &project, const config::ConfigurationPtr &configuration, Target target)
{
    const QString root = QDir::cleanPath(project + u'/' + targetPath(target, {}));
    const files::DiskFiles disk;
    const QString folder = QDir(root).absoluteFilePath(u"meta-state"_s);
    QMap<QString, QByteArray> files;
    QList<Diagnostic> unreadable;
    const auto tell = [&](const QString &path, const Error &error) {
        unreadable.append({error.id, Severity::Error, error.message, {QDir(root).relativeFilePath(path), {}}, {}, {}});
    };
    if (disk.isFolder(folder)) {
        const Result<QStringList> paths = disk.list(folder, true);
        if (!paths)
            tell(folder, paths.error());
        for (const QString &path : paths.value_or(QStringList())) {
            if (Result<QByteArray> bytes = disk.read(path))
                files.insert(QDir(root).relativeFilePath(path), *bytes);
            else
                tell(path, bytes.error());
        }
    }
    if (target == Target::Sandbox) {
        if (const Result<QByteArray> storages = disk.read(QDir(project).absoluteFilePath(u"meta-state/storage-state.yaml"_s)))
            files.insert(u"meta-state/"_s + config::cloudStorageState, *storages);
    }
    meta::Read read = meta::read(files, textsOf(configuration));
    read.diagnostics += unreadable;
    return read;
}

} // namespace csis::runs
