// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/preparedaccount.h"
#include "workers/team/accesshistory.h"
#include "workers/team/githistory.h"

namespace csis::runs {

/// Tells a new entry of `access` from one that was in effect and was withdrawn without a record, by version
/// 0.5 or in the AWS console. An entry is new if this checkout added it after the last recorded apply. Every
/// call may block.
class GrantEvidence
{
public:
    /// `account` is the record, in plaintext. `backends` are the shared records by root module.
    GrantEvidence(const LoadedTree &tree, GitHistory history, const meta::PreparedAccount &account,
                  const QMap<QString, lifecycle::SharedRecords> &backends);

    /// Those of `grants` that nothing shows to be new.
    QList<meta::Grant> unproven(QList<meta::Grant> grants);

private:
    bool isNew(const meta::Grant &grant, GitLineOfWork &work, AccessHistory &access);
    bool wasEditedSinceApply() const;

    const LoadedTree &m_tree;
    GitHistory m_history;
    QList<meta::Grant> m_recorded;
    lifecycle::SharedRecords m_lastApply; ///< only its run and its commit
    std::optional<qint64> m_changedAt;    ///< when a run last changed the account, in seconds
};

} // namespace csis::runs
