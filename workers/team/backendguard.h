// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/rootname.h"
#include "workers/runs/rootinputs.h"
#include "workers/store/lease.h"
#include "workers/team/sharedbackend.h"

namespace csis::runs {

/// This user and computer, now.
lifecycle::Author authorOf(const QString &run, const QString &commit);

/// One run's hold on the shared backend of a root module. The lease keeps other applies out from the first
/// check until the result is in the backend, because OpenTofu's lock covers only `tofu apply` itself. Without
/// a shared backend, every call succeeds and does nothing.
class BackendGuard
{
public:
    /// Stops `session` if the lease is lost.
    BackendGuard(RunSession &session, const RootInputs &inputs,
                 const QList<std::shared_ptr<SharedBackend>> &backends, int lockTimeoutSeconds,
                 bool isMigrating);

    const std::shared_ptr<SharedBackend> &backend() const { return m_backend; }
    /// Lets acquire() wait until the lease of a killed run has expired, unless it is not to wait at all.
    void outlastLease();
    bool isShared() const { return m_backend != nullptr; }

    /// Why no lease will protect the side effects; empty if one will. A run that will ask tries a write.
    QString leaseProblem();
    /// Waits for the lease. The caller must hold the checkout's apply lock: a lease that a killed run of this
    /// checkout left is taken over.
    Result<void> acquire();
    /// Whether another checkout has held the lease since the unfinished apply of this one.
    bool followsAnotherCheckout() const { return m_lease && m_lease->followsAnotherHolder(); }
    void release(bool isApplyUnfinished);

    /// Fails if the backend was written to after it was last read.
    Result<void> checkUnchanged();
    /// Also waits until nobody holds the state lock.
    Result<void> checkIdle();
    /// Reads what the backend holds now. checkUnchanged() compares with that from then on.
    Result<void> refresh();
    /// As last read or written. Nothing if that failed.
    const std::optional<lifecycle::BackendView> &view() const { return m_view; }
    /// Whether another checkout has recorded an apply that meta-state does not have.
    bool isOvertaken() const;

    /// The shared records that meta-state calls for, if the backend does not have them yet. `state` is that
    /// of a stateless apply. `commit` is the configuration's.
    std::optional<lifecycle::SharedRecords> pendingRecords(const std::optional<lifecycle::RootState> &state,
                                                           const QString &commit) const;
    /// The same question about what the run has read last, so it takes no request.
    bool hasPendingRecords(const QString &commit);
    Result<void> publish(const lifecycle::SharedRecords &records);

private:
    Result<void> tryLease();
    QString tokenFile() const;
    Error concealed(const Error &error) const;

    RunSession &m_session;
    RootInputs m_inputs;
    const lifecycle::Root &m_root = m_inputs.root;
    int m_lockTimeoutSeconds;
    bool m_isMigrating;
    std::shared_ptr<SharedBackend> m_backend;
    std::optional<lifecycle::BackendView> m_view;
    std::unique_ptr<stateless::Lease> m_lease;
    bool m_isLeasePromised = false; ///< the review did not say that there is none
    bool m_hasSpareAttempt = false;
    bool m_hasNoLease = false;
    QString m_name = lifecycle::shownName(*m_inputs.tree.configuration, m_root.name);
};

} // namespace csis::runs
