// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/projectcopy.h"

#include "core/model/statelessbackend.h"
#include "workers/runs/say.h"
#include "workers/runs/targetkind.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto copyFolder = "/copy"_L1;

QStringList entriesOf(const QString &folder)
{
    return QDir(folder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
}

std::unexpected<Error> notCopied(const QString &from, const QString &to)
{
    return failure(u"copy.unwritable"_s,
                   tr("Cannot copy %1 to %2. Check the permissions and the free space.").arg(from, to));
}

// The relative paths in the settings that a run reads. They can lead out of the project.
QStringList referencedPaths(const config::Configuration &configuration)
{
    QStringList paths{configuration.settings.config.moduleSourceBase};
    for (const config::BuilderPtr &backend : configuration.builders[config::BuilderClass::StateBackend]) {
        if (const auto *local = dynamic_cast<const model::LocalBackend *>(backend.get()))
            paths.append(local->path);
        else if (const auto *stateless = dynamic_cast<const model::StatelessBackend *>(backend.get()))
            paths.append(stateless->leaseStore);
    }
    paths.removeIf([](const QString &path) { return path.isEmpty() || path.startsWith(u'/'); });
    return paths;
}

// A stateless plan adds arguments to the modules, and cannot do so behind a link.
QStringList copiedPaths(const config::Configuration &configuration)
{
    QStringList paths{u"meta-state"_s, targetPath(Target::Sandbox, u"meta-state"_s)};
    if (const QString &base = configuration.settings.config.moduleSourceBase; !base.startsWith(u'/')) {
        for (const QString &module :
             QDir(configuration.root + u'/' + base).entryList({u"aws_*"_s}, QDir::Dirs))
            paths.append(u"./%1/%2"_s.arg(base, module));
    }
    return paths;
}

// Makes `from` visible at `to`, except for the paths in `own`.
Result<void> linkEntry(const QString &from, const QString &to, const QStringList &own)
{
    const QFileInfo source(from);
    const QFileInfo target(to);
    if (own.contains(to) || !source.exists() || target.canonicalFilePath() == source.canonicalFilePath())
        return {};
    if (!target.exists())
        return QDir().mkpath(target.path()) && QFile::link(from, to) ? Result<void>() : notCopied(from, to);
    for (const QString &name : entriesOf(from)) {
        if (Result<void> linked = linkEntry(QDir(from).filePath(name), to + u'/' + name, own); !linked)
            return linked;
    }
    return {};
}

} // namespace

Result<void> copyEntry(const QString &from, const QString &to, const QStringList &skipped)
{
    if (!QFileInfo(from).isDir()) {
        // A run in the original can remove or replace a file at any time.
        const bool isDone = !QFile::exists(from) || QFile::exists(to) ||
                            (QDir().mkpath(QFileInfo(to).path()) && QFile::copy(from, to)) ||
                            !QFile::exists(from);
        return isDone ? Result<void>() : notCopied(from, to);
    }
    for (const QString &name : entriesOf(from)) {
        if (skipped.contains(name))
            continue;
        if (Result<void> copied = copyEntry(from + u'/' + name, to + u'/' + name, skipped); !copied)
            return copied;
    }
    return {};
}

ProjectCopy::ProjectCopy(providers::SocketFolder scratch, QString root)
    : m_scratch(std::move(scratch)), m_root(std::move(root))
{
}

ProjectCopy::ProjectCopy(ProjectCopy &&other) noexcept
    : m_scratch(std::move(other.m_scratch)), m_root(std::exchange(other.m_root, {}))
{
}

// Once the lock file beside the copy is gone, other runs start to remove the directory, too.
ProjectCopy::~ProjectCopy()
{
    if (!m_root.isEmpty())
        QDir(m_scratch.path() + copyFolder).removeRecursively();
}

Result<ProjectCopy> ProjectCopy::create(const config::Configuration &configuration)
{
    Result<providers::SocketFolder> scratch = providers::SocketFolder::create();
    if (!scratch)
        return failure(u"copy.unwritable"_s, tr("Cannot create a private temporary directory. Set "
                                                "XDG_RUNTIME_DIR or TMPDIR to one that you can write."));
    // The copy repeats the whole path, so that ".." has the same meaning in both.
    const QString original = QDir(configuration.root).canonicalPath();
    const QString base = QDir(scratch->path()).canonicalPath() + copyFolder;
    const QString root = QDir::cleanPath(base + original);
    const auto inCopy = [&](const QString &path) {
        return QDir::cleanPath(original + u'/' + path).prepend(base);
    };

    // With .git, a run would edit .gitignore.
    QStringList own{inCopy(u".git"_s), inCopy(u".gitignore"_s)};
    for (const QString &folder : {u".csis"_s, u"_private"_s, u"meta-state"_s, u"generated"_s,
                                  configuration.settings.generationDirectory}) {
        if (inCopy(folder).startsWith(root + u'/') && !folder.startsWith(u'/'))
            own.append(inCopy(folder));
    }
    for (const QString &path : std::as_const(own)) {
        if (!QDir().mkpath(QFileInfo(path).path()))
            return notCopied(original, root);
    }
    for (const QString &path : copiedPaths(configuration)) {
        if (const Result<void> copied = copyEntry(original + u'/' + path, inCopy(path), {u".terraform"_s});
            !copied)
            return std::unexpected(copied.error());
    }
    for (const QString &path : QStringList{u"."_s} + referencedPaths(configuration)) {
        if (const Result<void> linked = linkEntry(QDir::cleanPath(original + u'/' + path), inCopy(path), own);
            !linked)
            return std::unexpected(linked.error());
    }
    return ProjectCopy(std::move(*scratch), root);
}

} // namespace csis::runs
