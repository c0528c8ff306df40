// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"
#include "workers/pipeline/decisions.h"
#include "workers/team/backendguard.h"

namespace csis::runs {

/// Brings meta-state, and the backend's copy of it, up to date with the state of one root module. A marker
/// file exists from the start of an apply until its result is recorded, so that the next run can finish the
/// job after a crash.
class ApplyRecorder
{
public:
    enum class Outcome {
        Unchanged, ///< the plan was empty and was not applied
        Applied,
        Incomplete, ///< the apply succeeded and a later step failed
        Partial,    ///< the apply failed or was killed
    };

    ApplyRecorder(Checkout &checkout, const Observation &seen, const Decisions &decisions,
                  const lifecycle::Root &root);

    BackendGuard &backend() { return m_backend; }
    const BackendGuard &backend() const { return m_backend; }
    /// Whether an earlier apply in this checkout has not recorded its result.
    bool isUnfinished() const;
    /// Waits for the other applies of this checkout, and keeps them out until close().
    Result<void> lock();
    /// Keeps other applies out, in this checkout and in others, until close().
    Result<void> acquire();
    /// Call before the apply starts, with operations::PlanChecks::emptyVolumes().
    Result<void> begin(const QStringList &emptyVolumes);
    /// `beforeSharing` runs when this checkout has the result, and may add to it.
    Result<void> record(Outcome outcome, const std::function<void()> &beforeSharing = [] {});

    /// record() does this by itself.
    void announceResources(const lifecycle::RootState &state) const;

    /// As record() has read it.
    const std::optional<lifecycle::RootState> &state() const { return m_state; }
    /// Records a pass that another will follow, in this checkout only.
    Result<void> recordPass();
    /// Adds the revocations and the account to the backend's records, for a root module that was not applied.
    Result<void> shareBetweenApplies();
    /// For an account that STS did not confirm until after the approval.
    void setAccount(const QString &account) { m_account = account; }
    /// The items that a partial apply has finished.
    void setFinished(const QSet<model::ItemRef> &items) { m_finished = items; }
    /// Records the result of an apply that an earlier run did not finish, after saving a state that it could
    /// not write.
    Result<void> recover();
    /// Lets other applies in. Removes the state that stateless mode built for this run, unless an apply has
    /// yet to be recorded from it.
    void close();

private:
    Result<QByteArray> stateCommand(const QStringList &arguments) const;
    std::optional<lifecycle::RootState> readState(Outcome outcome) const;
    lifecycle::AppliedRun describe(Outcome outcome) const;
    Result<void> recordLocally(const lifecycle::AppliedRun &applied);
    Result<void> share(const std::optional<lifecycle::RootState> &state);
    Result<void> recordPosition();
    Result<void> writeReadModel(const RecordStore &store);

    Checkout &m_checkout;
    const Decisions &m_decisions;
    const lifecycle::Root &m_root;
    QString m_folder; ///< the working copy
    std::optional<process::FileLock> m_lock;
    BackendGuard m_backend;
    QSet<model::ItemRef> m_finished;
    std::optional<lifecycle::RootState> m_state;
    QString m_account;
    QString m_commit; ///< of the configuration that was applied
};

} // namespace csis::runs
