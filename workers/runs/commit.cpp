// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/commit.h"

#include "core/lifecycle/publicrules.h"
#include "workers/files/atomic.h"
#include "workers/process/git.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QFile>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// A hook of the repository may take its time.
constexpr int gitTimeout = 600000;

Result<bool> isInWorkTree(const process::Git &git)
{
    return git.ask({u"rev-parse"_s, u"--is-inside-work-tree"_s}).transform([](const process::Captured &done) { return done.out.trimmed() == "true"; });
}

Result<void> checkFile(const QString &root, const QString &path)
{
    QFile file(root + u'/' + path);
    if (!file.open(QIODevice::ReadOnly))
        return {}; // it is gone, and goes from the repository
    if (const auto found = lifecycle::notPublic(file.readAll()))
        return failure(u"commit.secret"_s, u"Refusing the run's meta-state commit: material that must not be public -- %1: %2"_s.arg(path, *found));
    return {};
}

} // namespace

process::Git gitIn(const QString &root, QProcessEnvironment environment)
{
    for (const char *name : {"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_OBJECT_DIRECTORY"})
        environment.remove(QString::fromLatin1(name));
    return {root, {}, environment, gitTimeout};
}

Result<bool> canCommit(const QString &root, const QProcessEnvironment &environment)
{
    const process::Git git = gitIn(root, environment);
    if (const Result<bool> inside = isInWorkTree(git); !inside.value_or(false))
        return inside;
    if (const auto identity = git.call({u"var"_s, u"GIT_COMMITTER_IDENT"_s}); !identity)
        return failure(u"commit.identity"_s, tr("--commit: git has no author identity; set user.name and user.email (git config)"));
    return true;
}

Result<CommitAnswer> commitFolders(const CommitRequest &request)
{
    CommitAnswer answer;
    process::Git git = gitIn(request.root, request.environment);
    git.stop = request.stop;
    const Result<bool> inside = isInWorkTree(git);
    if (!inside)
        return std::unexpected(inside.error());
    if (!*inside)
        return CommitAnswer{{}, {tr("%1 is not in a git repository; nothing is committed").arg(request.root)}};
    QStringList folders;
    for (const QString &folder : request.folders) {
        if (!QFile::exists(request.root + u'/' + folder))
            continue;
        const Result<process::Captured> ignored = git.ask({u"check-ignore"_s, u"-q"_s, u"--"_s, folder});
        if (!ignored)
            return std::unexpected(ignored.error());
        if (ignored->exitCode == 0) // 1: it is not
            answer.notes.append(tr("%1 is ignored by its repository and not committed").arg(folder));
        else
            folders.append(folder);
    }
    if (folders.isEmpty())
        return answer;

    // An index of the commit's own, so that what people have staged stays as it is.
    const QString index = request.scratch + u"/commit.index"_s;
    QFile::remove(index);
    git.environment.insert(u"GIT_INDEX_FILE"_s, index);
    const bool unborn = git.ask({u"rev-parse"_s, u"-q"_s, u"--verify"_s, u"HEAD"_s}).transform([](const process::Captured &head) { return head.exitCode != 0; }).value_or(true);
    if (!unborn) {
        if (const auto read = git.call({u"read-tree"_s, u"HEAD"_s}); !read)
            return std::unexpected(read.error());
    }
    if (const auto added = git.callOn({u"add"_s, u"-A"_s}, folders); !added)
        return std::unexpected(added.error());
    const Result<QByteArray> held = git.callOn({u"ls-files"_s, u"-z"_s}, folders);
    if (!held)
        return std::unexpected(held.error());
    QStringList local;
    for (const QString &path : process::namesIn(*held)) {
        if (lifecycle::staysLocal(path))
            local.append(path);
    }
    if (!local.isEmpty()) {
        if (const auto removed = git.callOn({u"rm"_s, u"-q"_s, u"--cached"_s}, local); !removed)
            return std::unexpected(removed.error());
    }
    // The empty tree stands for a repository without a commit.
    const Result<QByteArray> changed = unborn ? git.callOn({u"ls-files"_s, u"-z"_s}, folders)
                                              : git.callOn({u"diff"_s, u"--cached"_s, u"--name-only"_s, u"--relative"_s, u"-z"_s, u"HEAD"_s}, folders);
    if (!changed)
        return std::unexpected(changed.error());
    const QStringList paths = process::namesIn(*changed);
    if (paths.isEmpty())
        return answer;
    for (const QString &path : paths) {
        if (local.contains(path))
            continue;
        if (const auto fine = checkFile(request.root, path); !fine)
            return std::unexpected(fine.error());
    }
    const QString message = request.scratch + u"/commit.message"_s;
    if (const auto written = files::replaceFile(message, request.message.toUtf8(), {.root = {}, .mode = 0600}); !written)
        return std::unexpected(written.error());
    if (const auto made = git.call({u"commit"_s, u"-q"_s, u"-F"_s, message}); !made)
        return std::unexpected(made.error());
    const Result<QByteArray> head = git.call({u"rev-parse"_s, u"HEAD"_s});
    if (!head)
        return std::unexpected(head.error());
    answer.commit = QString::fromLatin1(head->trimmed());
    // The people's index learns of these files alone.
    git.environment.remove(u"GIT_INDEX_FILE"_s);
    if (const auto told = git.callOn({u"reset"_s, u"-q"_s, u"HEAD"_s}, folders); !told)
        answer.notes.append(told.error().message);
    QFile::remove(index);
    answer.notes.append(u"Meta-state committed as %1"_s.arg(answer.commit));
    return answer;
}

QString commitMessage(const QString &runId, const QStringList &lifecycles, bool dryRun, const QStringList &body)
{
    const QString title = (dryRun ? u"cs-image-system dry-run generation %1: %2"_s : u"cs-image-system run %1: %2"_s).arg(runId, lifecycles.join(u", "_s));
    return title + u"\n\n"_s + body.join(u'\n') + (body.isEmpty() ? u""_s : u"\n\n"_s) + u"Run id: "_s + runId + u'\n';
}

} // namespace csis::runs
