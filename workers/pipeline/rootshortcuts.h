// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"
#include "core/gate/detailedplan.h"
#include "core/lifecycle/appliedstate.h"
#include "core/lifecycle/emit.h"
#include "workers/pipeline/syncstamp.h"
#include "workers/runs/rootinputs.h"

namespace csis::runs {

/// Finds out whether a root module needs its plan, or the refresh of that plan. The caller vouches that AWS
/// matches meta-state. This class proves the rest, and any doubt means a full plan.
class RootShortcuts
{
public:
    using Shortcut = std::optional<events::Skipped::What>;

    /// `emission` is the one of this run.
    RootShortcuts(const RootInputs &inputs, const lifecycle::Emission &emission, QString account);

    /// Whether the root module has only our files and modules, and nothing to delete, move or import.
    bool isRoutine() const;
    /// Call it before the first plan. `outputs` are those of the root modules that it reads.
    void noteInputs(const process::Command &plan, const QByteArrayList &outputs);
    /// The most that may be left out. `mayChange` says that the root module has something to apply or to
    /// share.
    Shortcut find(const QByteArray &state, bool mayChange);
    /// What a refresh would have read, once find() has returned a shortcut.
    const lifecycle::RootState &state() const { return m_state; }
    /// The plan that changes nothing in that state.
    gate::DetailedPlan emptyPlan() const;

    /// Call it after a complete apply, or after an empty plan, has been recorded.
    void noteInSync(const QByteArray &state, bool wasApplied) const;

private:
    /// Takes what changes without drift from EC2. Returns whether the state had the same.
    Result<bool> refreshPower(lifecycle::RootState &state);
    bool isRecorded(const lifecycle::RootState &state) const;
    bool hasSideEffects() const;

    RootInputs m_inputs;
    const lifecycle::Root &m_root = m_inputs.root;
    const lifecycle::Emission &m_emission;
    QString m_account;
    QString m_folder;
    QString m_digest; ///< of the plan's inputs; empty if they are not all known
    lifecycle::RootState m_state;
};

} // namespace csis::runs
