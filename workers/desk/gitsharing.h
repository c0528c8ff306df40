// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/sharingstatus.h"
#include "workers/process/git.h"

#include <QCoreApplication>

namespace csis::desk {

/// Shares a project through the user's git. It never forces, resets or stashes: local changes are committed
/// before a merge, and a merge that cannot be completed is aborted. Every function blocks.
class GitSharing
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::GitSharing)

public:
    struct Received
    {
        int commits = 0;
        QList<MergeConflict> conflicts = {}; ///< if there are any, nothing was merged
        bool needsSync = false;              ///< both sides changed meta-state that the backends have too
    };

    GitSharing(const QString &root, const std::stop_token &stop,
               const QProcessEnvironment &environment = QProcessEnvironment::systemEnvironment());

    SharingStatus status(bool fetches) const;
    /// Commits the configuration, the generated files and meta-state together, and pushes.
    /// Error "share.behind" after the commit, if the remote has commits that this clone lacks.
    Result<void> share(const ShareRequest &request) const;
    /// A resolution counts only for the versions that it was made from. `sharesMetaState` says that the state
    /// backends are remote, so that `state sync` can complete the records of a conflict.
    Result<Received> receive(const QList<MergeConflict> &resolved, bool sharesMetaState) const;
    /// Clones into the root directory.
    Result<void> clone(const QString &remote) const;

private:
    QString line(const QStringList &arguments) const;
    Result<void> run(const QStringList &arguments) const;
    QString remoteName() const;
    /// The remote-tracking branch; empty if the remote does not have the branch.
    QString upstream() const;
    Result<void> checkIdle() const;
    Result<void> fetch() const;
    bool isUnrelated(const QString &branch) const;
    Result<void> checkJoinable(const QString &branch) const;
    Result<void> addRemote(const QString &address) const;
    Result<void> prepare(const ShareRequest &request) const;
    Result<void> commit(const QString &message) const;
    Result<void> resolve(const QList<MergeConflict> &resolved, bool sharesMetaState,
                         Received &received) const;

    process::Git m_git;
};

} // namespace csis::desk
