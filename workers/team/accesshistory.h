// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/revocations.h"
#include "workers/runs/tree.h"
#include "workers/team/gitlineofwork.h"

namespace csis::runs {

/// The access that the commits of a checkout give. Every call may block.
class AccessHistory
{
public:
    AccessHistory(const LoadedTree &tree, GitLineOfWork &work) : m_tree(tree), m_work(work) {}

    /// Nothing if the commit's configuration does not load.
    std::optional<bool> gives(const QString &commit, const meta::Grant &grant);
    /// Whether HEAD or one of its ancestors gives it.
    bool onceGave(const meta::Grant &grant);

private:
    const LoadedTree &m_tree;
    GitLineOfWork &m_work;
    QHash<QString, std::optional<lifecycle::DeclaredAccess>> m_access; ///< by configuration
};

} // namespace csis::runs
