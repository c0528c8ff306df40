// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/gitsharing.h"

#include "core/base/encoding.h"
#include "core/config/sourcetree.h"
#include "core/lifecycle/publicrules.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"
#include "workers/files/atomic.h"
#include "workers/files/treetemplate.h"
#include "workers/runs/commit.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <map>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

QString withoutUrlCredentials(QString text)
{
    static const QRegularExpression userInfo(uR"((?<=://)[^/\s@]*@)"_s);
    return text.remove(userInfo);
}

// Every run writes these again from the configuration.
bool isRegenerated(const QString &file)
{
    return file.startsWith("generated/"_L1) || file == "meta-state/"_L1 + meta::file::storage ||
           file == "meta-state/"_L1 + meta::file::identity;
}

bool isAlsoInBackends(const QString &file)
{
    using namespace meta::file;
    return std::ranges::any_of(std::array{applied, resources, storageState, launchParams, instanceState},
                               [&](QLatin1StringView name) { return file == "meta-state/"_L1 + name; });
}

// The journal lists runs by their time-ordered IDs, and each side has appended its own.
std::optional<QByteArray> mergedJournal(const MergeConflict &conflict)
{
    std::map<QString, yaml::Record> byRun;
    yaml::Record journal;
    for (const QByteArray &bytes : {conflict.theirs, conflict.mine}) {
        journal = yaml::readRecord(bytes).value_or(yaml::Record());
        if (journal[u"runs"_s].list().empty())
            return std::nullopt;
        for (const yaml::Record &run : journal[u"runs"_s].list())
            byRun[run[u"run"_s].text() + QString::fromUtf8(yaml::writeRecord(run))] = run;
    }
    yaml::Record::List runs;
    for (const auto &[id, run] : byRun)
        runs.push_back(run);
    journal.set(u"runs"_s, runs);
    return yaml::writeRecord(journal);
}

} // namespace

GitSharing::GitSharing(const QString &root, const std::stop_token &stop,
                       const QProcessEnvironment &environment)
    : m_git(runs::gitIn(root, environment))
{
    m_git.stop = stop;
}

QString GitSharing::line(const QStringList &arguments) const
{
    return QString::fromUtf8(m_git.call(arguments).value_or(QByteArray())).trimmed();
}

Result<void> GitSharing::run(const QStringList &arguments) const
{
    const Result<QByteArray> done = m_git.call(arguments);
    return done ? Result<void>() : failure(done.error().id, withoutUrlCredentials(done.error().message));
}

QString GitSharing::remoteName() const
{
    const QString tracked =
        line({u"config"_s, u"branch.%1.remote"_s.arg(line({u"branch"_s, u"--show-current"_s}))});
    const QStringList remotes = line({u"remote"_s}).split(u'\n', Qt::SkipEmptyParts);
    for (const QString &name : {tracked, u"origin"_s}) {
        if (remotes.contains(name))
            return name;
    }
    return remotes.value(0);
}

QString GitSharing::upstream() const
{
    if (QString tracked = line({u"rev-parse"_s, u"--symbolic-full-name"_s, u"@{upstream}"_s});
        !tracked.isEmpty())
        return tracked;
    const QString same = u"refs/remotes/%1/%2"_s.arg(remoteName(), line({u"branch"_s, u"--show-current"_s}));
    return run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, same}) ? same : QString();
}

Result<void> GitSharing::checkIdle() const
{
    const bool isMerging = std::ranges::any_of(
        QStringList{u"MERGE_HEAD"_s, u"CHERRY_PICK_HEAD"_s, u"REVERT_HEAD"_s}, [this](const QString &head) {
            return run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, head}).has_value();
        });
    if (!isMerging && line({u"ls-files"_s, u"--unmerged"_s}).isEmpty() &&
        !line({u"branch"_s, u"--show-current"_s}).isEmpty())
        return {};
    return failure(u"share.busy"_s,
                   tr("The repository is not on a branch, or is in the middle of a merge or a "
                      "rebase that was started outside Studio. Finish or abort that first."));
}

Result<void> GitSharing::fetch() const
{
    return run({u"fetch"_s, u"-q"_s, u"--"_s, remoteName()});
}

SharingStatus GitSharing::status(bool fetches) const
{
    SharingStatus status;
    status.hasIdentity = run({u"var"_s, u"GIT_COMMITTER_IDENT"_s}).has_value();
    // A project in an ignored directory of some repository is not a part of it.
    status.isRepository = line({u"rev-parse"_s, u"--is-inside-work-tree"_s}) == "true"_L1 &&
                          !run({u"check-ignore"_s, u"-q"_s, u"."_s});
    if (!status.isRepository) {
        for (const QFileInfo &entry :
             QDir(m_git.folder).entryInfoList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot)) {
            if (!lifecycle::staysLocal(entry.fileName()) &&
                !QStringList{u".csis"_s, u"state"_s, u"_bootstrap"_s}.contains(entry.fileName()))
                status.uncommitted.append(entry.isDir() ? entry.fileName() + u'/' : entry.fileName());
        }
        return status;
    }
    if (const QString remote = remoteName(); !remote.isEmpty())
        status.remote = withoutUrlCredentials(line({u"remote"_s, u"get-url"_s, u"--"_s, remote}));
    Result<void> usable = checkIdle();
    if (usable && fetches && !status.remote.isEmpty())
        usable = fetch();

    const QString prefix = line({u"rev-parse"_s, u"--show-prefix"_s});
    const Result<QByteArray> changed = m_git.call({u"status"_s, u"--porcelain"_s, u"-z"_s, u"--no-renames"_s,
                                                   u"--untracked-files=all"_s, u"--"_s, u"."_s});
    status.problem = usable ? changed.error_or(Error()).message : usable.error().message;
    constexpr qsizetype codeLength = 3;
    for (const QString &entry : process::namesIn(changed.value_or(QByteArray()))) {
        if (const QString file = entry.mid(codeLength + prefix.size()); !lifecycle::staysLocal(file))
            status.uncommitted.append(file);
    }
    const QString theirs = upstream();
    status.ahead =
        line({u"rev-list"_s, u"--count"_s, theirs.isEmpty() ? u"HEAD"_s : theirs + u"..HEAD"_s}).toInt();
    status.committed = process::namesIn(
        m_git
            .call(theirs.isEmpty() ? QStringList{u"ls-tree"_s, u"-r"_s, u"--name-only"_s, u"-z"_s, u"HEAD"_s}
                                   : QStringList{u"diff"_s, u"--name-only"_s, u"--relative"_s, u"-z"_s,
                                                 theirs + u"...HEAD"_s})
            .value_or(QByteArray()));
    if (!theirs.isEmpty())
        status.behind =
            line({u"rev-list"_s, u"--count"_s,
                  run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, u"HEAD"_s}) ? u"HEAD.."_s + theirs : theirs})
                .toInt();
    return status;
}

bool GitSharing::isUnrelated(const QString &branch) const
{
    return !branch.isEmpty() && !run({u"merge-base"_s, u"HEAD"_s, branch});
}

// A hosting service can start a repository with a README. That is joined, but another project is not.
Result<void> GitSharing::checkJoinable(const QString &branch) const
{
    if (!isUnrelated(branch) ||
        line({u"ls-tree"_s, branch, u"--"_s, u"csis.yaml"_s, u"cfg"_s, u"meta-state"_s}).isEmpty())
        return {};
    return failure(u"share.other-project"_s,
                   tr("That repository has another project already. Use a new repository, or open that "
                      "project with File > Open a shared project."));
}

// An address that cannot be used is not kept.
Result<void> GitSharing::addRemote(const QString &address) const
{
    Result<void> done = run({u"remote"_s, u"add"_s, u"--"_s, u"origin"_s, address});
    if (!done)
        return done;
    done = fetch();
    QStringList branches =
        line({u"for-each-ref"_s, u"--format=%(refname:lstrip=3)"_s, u"refs/remotes/origin"_s})
            .split(u'\n', Qt::SkipEmptyParts);
    branches.removeAll(u"HEAD"_s);
    if (done && branches.size() == 1 && !run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, u"HEAD"_s}))
        done = run({u"symbolic-ref"_s, u"HEAD"_s, u"refs/heads/"_s + branches.first()});
    done = done.and_then([this] { return checkJoinable(upstream()); });
    return done ? done
                : GitSharing(m_git.folder, {}, m_git.environment)
                      .run({u"remote"_s, u"remove"_s, u"origin"_s})
                      .and_then([&] { return done; });
}

Result<void> GitSharing::prepare(const ShareRequest &request) const
{
    const SharingStatus before = status(false);
    Result<void> done =
        before.isRepository ? checkIdle() : run({u"init"_s, u"-q"_s, u"--initial-branch=main"_s});
    // The states and the decrypted working copies must never be committed.
    done = done.and_then([this] { return files::extendGitignore(m_git.folder + u"/.gitignore"_s); });
    if (done && !before.hasIdentity)
        done = run({u"config"_s, u"--"_s, u"user.name"_s, request.authorName}).and_then([&] {
            return run({u"config"_s, u"--"_s, u"user.email"_s, request.authorEmail});
        });
    if (done && before.remote.isEmpty() && !request.remote.isEmpty())
        done = addRemote(request.remote);
    return done;
}

Result<void> GitSharing::commit(const QString &message) const
{
    const QTemporaryDir scratch;
    if (!scratch.isValid())
        return failure(u"files.unwritable"_s, scratch.errorString());
    return runs::commitFolders(
               {m_git.folder, {u"."_s}, scratch.path(), message, m_git.environment, m_git.stop})
        .transform([](const runs::CommitAnswer &) {});
}

Result<void> GitSharing::share(const ShareRequest &request) const
{
    Result<void> done = prepare(request).and_then([&] { return commit(request.message); });
    const QString remote = remoteName();
    if (!done || remote.isEmpty())
        return done;
    done = fetch();
    if (done && isUnrelated(upstream()))
        done = receive({}, false).transform([](const Received &) {});
    if (done && status(false).behind > 0)
        return failure(u"share.behind"_s, tr("Your changes are committed, but not shared yet, because a "
                                             "colleague has shared newer ones. Get those first."));
    const QString branch = line({u"branch"_s, u"--show-current"_s});
    const QString tracked = line({u"config"_s, u"branch.%1.merge"_s.arg(branch)});
    return done
        .and_then([&] {
            return run(
                {u"push"_s, u"-q"_s, u"--set-upstream"_s, u"--"_s, remote,
                 u"refs/heads/%1:%2"_s.arg(branch, tracked.isEmpty() ? u"refs/heads/"_s + branch : tracked)});
        })
        .transform_error([](const Error &error) {
            return Error{error.id, tr("Your changes are committed, but not shared: %1").arg(error.message)};
        });
}

Result<void> GitSharing::resolve(const QList<MergeConflict> &resolved, bool sharesMetaState,
                                 Received &received) const
{
    const QStringList files = process::namesIn(
        m_git.call({u"diff"_s, u"--name-only"_s, u"--diff-filter=U"_s, u"--relative"_s, u"-z"_s})
            .value_or(QByteArray()));
    for (const QString &file : files) {
        const auto stage = [&](int number) {
            const Result<QByteArray> bytes = m_git.call({u"show"_s, u":%1:./%2"_s.arg(number).arg(file)});
            return config::isYaml(file) ? bytes.transform(asUtf8) : bytes;
        };
        const Result<QByteArray> mine = stage(2);
        const Result<QByteArray> theirs = stage(3);
        if ((!mine || !theirs) && !isRegenerated(file))
            return failure(u"share.conflict"_s, tr("One of you deleted %1, and the other changed it. Studio "
                                                   "cannot merge that, so nothing was merged. Use git.")
                                                    .arg(file));
        MergeConflict conflict{file, stage(1).value_or(QByteArray()), mine.value_or(QByteArray()),
                               theirs.value_or(QByteArray())};
        if (isRegenerated(file)) {
            conflict.resolution = mine ? conflict.mine : conflict.theirs;
        } else if (sharesMetaState && isAlsoInBackends(file)) {
            conflict.resolution = conflict.mine;
            received.needsSync = true;
        } else if (file == "meta-state/"_L1 + meta::file::runs) {
            conflict.resolution = mergedJournal(conflict);
        }
        for (const MergeConflict &earlier : resolved) {
            if (earlier.file == file && earlier.mine == conflict.mine && earlier.theirs == conflict.theirs)
                conflict.resolution = earlier.resolution;
        }
        if (!conflict.resolution) {
            received.conflicts.append(conflict);
            continue;
        }
        const Result<QByteArray> added =
            files::replaceFile(m_git.folder + u'/' + file, *conflict.resolution).and_then([&] {
                return m_git.callOn({u"add"_s}, {file});
            });
        if (!added)
            return std::unexpected(added.error());
    }
    return received.conflicts.isEmpty() ? run({u"commit"_s, u"-q"_s, u"--no-edit"_s}) : Result<void>();
}

Result<GitSharing::Received> GitSharing::receive(const QList<MergeConflict> &resolved,
                                                 bool sharesMetaState) const
{
    if (!status(false).isRepository || remoteName().isEmpty())
        return failure(u"share.no-remote"_s,
                       tr("This project has no shared repository yet. Choose Share changes to set one up."));
    if (const Result<void> fetched = checkIdle().and_then([this] { return fetch(); }); !fetched)
        return std::unexpected(fetched.error());
    const SharingStatus before = status(false);
    Received received{before.behind};
    // A merge that is interrupted would leave the repository half changed.
    const GitSharing unstoppable(m_git.folder, {}, m_git.environment);
    const QString theirs = upstream();
    if (before.behind == 0 ||
        unstoppable.run({u"merge"_s, u"-q"_s, u"--ff-only"_s, u"--no-autostash"_s, theirs}))
        return received;

    if (!before.hasIdentity)
        return failure(u"share.identity"_s, tr("Your own changes have to be committed first, and git does "
                                               "not know your name yet. Choose Share changes."));
    Result<void> done =
        checkJoinable(theirs).and_then([this] { return commit(u"Save local changes before a merge"_s); });
    // Aborting a merge can lose uncommitted changes, and the commit covers only the project's directory.
    if (done && !line({u"status"_s, u"--porcelain"_s, u"--untracked-files=no"_s, u"--"_s, u":/"_s}).isEmpty())
        done = failure(u"share.busy"_s,
                       tr("The repository has uncommitted changes outside this project. Commit them first."));
    if (!done)
        return std::unexpected(done.error());
    done = unstoppable.run({u"merge"_s, u"-q"_s, u"--no-edit"_s, u"--ff"_s, u"--no-autostash"_s,
                            u"--allow-unrelated-histories"_s, theirs});
    if (!done && unstoppable.run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, u"MERGE_HEAD"_s})) {
        done = unstoppable.resolve(resolved, sharesMetaState, received);
        if (!done || !received.conflicts.isEmpty()) {
            if (const Result<void> aborted = unstoppable.run({u"merge"_s, u"--abort"_s}); !aborted)
                return std::unexpected(aborted.error());
        }
    }
    return done.transform([&] { return received; });
}

Result<void> GitSharing::clone(const QString &remote) const
{
    const GitSharing outside(QDir::rootPath(), m_git.stop, m_git.environment);
    return outside.run({u"clone"_s, u"-q"_s, u"--"_s, remote, m_git.folder})
        .and_then([this]() -> Result<void> {
            if (run({u"rev-parse"_s, u"--verify"_s, u"-q"_s, u"HEAD"_s}))
                return {};
            // A repository that was created empty may name a default branch that nobody has pushed.
            const QStringList branches =
                line({u"for-each-ref"_s, u"--format=%(refname:short)"_s, u"refs/remotes"_s})
                    .split(u'\n', Qt::SkipEmptyParts);
            if (branches.size() != 1)
                return failure(u"share.branch"_s,
                               tr("The repository has no default branch with a project. Share the project "
                                  "first, or set that branch on the server."));
            return run({u"checkout"_s, u"-q"_s, u"--track"_s, branches.first()});
        });
}

} // namespace csis::desk
