// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/sharedrecords.h"
#include "workers/process/git.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// HEAD, if it holds exactly the configuration that was loaded. Empty otherwise, and outside a repository.
QString committedConfiguration(const LoadedTree &tree);

bool isCommitId(const QString &text);

/// The history of a checkout, which a shallow clone has only in part. Every call may block.
class GitHistory
{
public:
    enum class Fetching { Never, IfNeeded };

    explicit GitHistory(process::Git git, Fetching fetching = Fetching::Never)
        : m_git(std::move(git)), m_fetching(fetching)
    {
    }

    const process::Git &git() const { return m_git; }
    /// Whether `commit` descends from the configuration that wrote `records`: from its commit, or from one
    /// that has its run in meta-state/runs.yaml.
    bool contains(const lifecycle::SharedRecords &records, const QString &commit = QStringLiteral("HEAD"));
    bool isShallow() const;
    /// The newest common ancestor; empty if there is none.
    QString mergeBaseOf(const QStringList &commits) const;
    /// Fetches more of a shallow clone's history until `isEnough` holds, and returns whether it does.
    bool deepenUntil(const std::function<bool()> &isEnough);
    /// What to tell the user if history was needed and is still missing; otherwise empty.
    const QString &problem() const { return m_problem; }

private:
    process::Git m_git;
    Fetching m_fetching;
    QString m_problem;
};

} // namespace csis::runs
