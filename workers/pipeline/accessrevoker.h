// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/revocations.h"
#include "workers/pipeline/decisions.h"

namespace csis::runs {

/// Takes access away before anything else that a run changes, and also if the run is blocked or fails.
class AccessRevoker
{
public:
    AccessRevoker(Checkout &checkout, const Observation &seen, const Decisions &decisions)
        : m_checkout(checkout), m_seen(seen), m_decisions(decisions), m_losses(decisions.losses)
    {
    }

    /// Tells the review what the first approval revokes, and returns that.
    QList<lifecycle::AccessLoss> announce();
    /// Adds it to the file of `plan --out`.
    void addForecast(gate::ReviewedPlans &plans) const;
    /// Call after each approval.
    void revokeBefore(const lifecycle::Root &root);
    bool hasRevoked() const { return m_hasRevoked; }
    /// If the run ended before any approval, revokes with an approval of its own. Then shares the records.
    void finish(const QStringList &appliedRoots);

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

    Checkout &m_checkout;
    const Observation &m_seen;
    const Decisions &m_decisions;
    QList<lifecycle::AccessLoss> m_losses;
    bool m_hasRevoked = false;
};

} // namespace csis::runs
