// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/revocations.h"
#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Takes access away before anything else that a run changes, and also if the run is blocked or fails.
class AccessRevoker
{
public:
    explicit AccessRevoker(RunContext &run) : m_run(run) {}

    /// Tells the review what the first approval revokes.
    void announce();
    /// If the run ended before any approval, revokes with an approval of its own. Then shares the records.
    void finish();

private:
    void findLosses();
    QString digest() const;
    QString describe() const;
    bool isReviewed() const;
    const model::AwsRuntime *runtimeOf(const lifecycle::AccessLoss &loss) const;
    QString profileOf(const lifecycle::AccessLoss &loss) const;
    bool isReachable(const lifecycle::AccessLoss &loss) const;
    bool isApprovedAlone();
    bool hasUnseenChanges() const;
    bool isOwnUncommittedWork() const;
    void dropUnknownGrants();
    void revoke();
    QByteArray withRevocations() const;
    QList<lifecycle::AccessLoss> deliver(QList<lifecycle::AccessLoss> losses, bool awaitsAgent);
    void reportKept(const lifecycle::AccessLoss &loss, const QString &cause) const;

    RunContext &m_run;
    QList<lifecycle::AccessLoss> m_losses;
};

} // namespace csis::runs
