// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/projectcommands.h"

#include "core/base/names.h"
#include "core/config/projectids.h"
#include "core/lifecycle/projectchanges.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QRegularExpression>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

struct IdChange
{
    QString former;
    QString id;
};

Result<IdChange> idChangeOf(const LoadedTree &tree, const QString &given)
{
    static const QRegularExpression plainId(uR"(\A[a-z][a-z0-9-]{0,23}\z)"_s);
    const QString current = tree.configuration->forEmission().settings.id;
    IdChange change{current, given.isEmpty() ? current : given};
    for (const lifecycle::ProjectChange &found : lifecycle::projectChanges(*tree.configuration, tree.meta)) {
        if (found.key == "id"_L1)
            change.former = found.applied;
    }
    if (change.id == change.former)
        return failure(u"project.id"_s, tr("The project's ID is %1 already. Pass a new one.").arg(change.id));
    if (change.id != current && !plainId.match(change.id).hasMatch())
        return failure(u"project.id"_s, tr("'%1' cannot be an ID. Use up to 24 lowercase letters, digits and "
                                           "hyphens, starting with a letter.")
                                            .arg(given));
    return change;
}

// Meta-state goes last, because it stops every run for as long as it is there.
Result<void> moveAside(const QDir &project, const QStringList &paths, const QString &folder)
{
    QStringList moved;
    const QDir aside(project.filePath(folder));
    for (const QString &path : paths) {
        if (!project.exists(path))
            continue;
        if (QDir().mkpath(QFileInfo(aside, path).path()) &&
            QDir().rename(project.filePath(path), aside.filePath(path))) {
            moved.prepend(path);
            continue;
        }
        for (const QString &back : std::as_const(moved))
            QDir().rename(aside.filePath(back), project.filePath(back));
        return failure(u"files.unwritable"_s,
                       tr("Cannot move %1 to %2. Check the permissions.").arg(path, folder));
    }
    return {};
}

} // namespace

CommandAnswer renameProject(const TreeOptions &options, const QString &id)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<IdChange> change = idChangeOf(*tree, id);
    const Result<void> saved =
        change
            .and_then([&](const IdChange &ids) {
                return config::renameProject(tree->loaded(), tree->texts, ids.former, ids.id);
            })
            .and_then([&](const config::EditedFiles &edited) {
                return saveFiles(*tree, edited, [] { return Result<void>(); });
            });
    if (!saved)
        return refusal(saved.error());
    return {
        0,
        {tr("Project '%1' is now '%2'. Roles and states keep their names. The next apply updates the tags.")
             .arg(change->former, change->id)},
        {}};
}

CommandAnswer startNewProject(const TreeOptions &options, const QString &id)
{
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, now);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<IdChange> change = idChangeOf(*tree, id);
    if (!change)
        return refusal(change.error());
    const config::Configuration &configuration = *tree->configuration;
    if (superSafeName(change->id) == superSafeName(change->former) ||
        configuration.settings.formerIds.contains(change->id))
        return refusal(
            tr("Project '%1' uses the name '%2', too. Choose another ID.").arg(change->former, change->id));
    const QDir project(QDir(configuration.root).canonicalPath());
    const auto isInside = [&](const QString &path) {
        const QFileInfo info(project, path);
        return QString((info.exists() ? info.canonicalFilePath() : QDir::cleanPath(info.filePath())) + u'/')
            .startsWith(project.path() + u'/');
    };
    QStringList paths{u"_private"_s,   u"_bootstrap"_s,    u".csis/backends"_s,
                      u".csis/runs"_s, u".csis/sandbox"_s, config::stateReportFile};
    for (const lifecycle::Lifecycle one : lifecycle::allLifecycles()) {
        if (const QString path =
                configuration.settings.generationDirectory + u'/' + lifecycle::lifecycleName(one);
            isInside(path))
            paths.append(project.relativeFilePath(project.filePath(path)));
    }
    QStringList ownStates;
    for (const config::BuilderPtr &backend :
         configuration.builders.value(config::BuilderClass::StateBackend)) {
        const auto *local = dynamic_cast<const model::LocalBackend *>(backend.get());
        if (!local || local->path.startsWith(u'/') || !isInside(local->path))
            continue;
        ownStates.append(local->name);
        for (const QString &file :
             QDir(project.filePath(local->path)).entryList({u"*.tfstate*"_s}, QDir::Files))
            paths.append(project.relativeFilePath(project.filePath(local->path + u'/' + file)));
    }
    const QString folder = u".csis/former/"_s + runId(now);
    const Result<RecordStore> lock = RecordStore::take(options.root, options.target);
    const auto edited = lock.and_then([&](const RecordStore &) {
        return config::separateProject(tree->loaded(), tree->texts, change->former, change->id,
                                       QUuid::createUuid().toString(QUuid::WithoutBraces), ownStates);
    });
    const Result<void> done = edited.and_then([&](const config::EditedFiles &files) {
        return saveFiles(*tree, files, [&] { return moveAside(project, paths << u"meta-state"_s, folder); });
    });
    if (!done)
        return refusal(done.error());
    QStringList lines{
        tr("This directory is now the project '%1', which has no resources yet. Nothing in AWS was changed.")
            .arg(change->id),
        tr("The meta-state and local states of '%1' are in %2. Keep them if no other directory has them.")
            .arg(change->former, folder)};
    if (!edited->isEmpty())
        lines.append(tr("Edited: %1").arg(edited->keys().join(u", "_s)));
    return {0, lines, {}};
}

} // namespace csis::runs
