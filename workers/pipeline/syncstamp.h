// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/tofustate.h"
#include "workers/process/command.h"

namespace csis::runs {

/// Notes in a working copy that its files and its state agreed, after a complete apply or an empty plan. It
/// holds for this checkout only, because another one may have other programs, providers and variables.
struct SyncStamp
{
    QString state;  ///< from digestOfState()
    QString inputs; ///< from digestOfInputs()
    /// The state has all that meta-state has recorded. An empty plan records what its refresh has read, but
    /// does not save the state.
    bool isStateCurrent = false;

    static std::optional<SyncStamp> read(const QString &folder);
    /// A stamp that cannot be written only costs the next run a plan.
    void write(const QString &folder) const;
    static void remove(const QString &folder);

    /// Sharing meta-state does not change it.
    static QString digestOfState(const QByteArray &state, const QString &account);
    static QByteArray digestOfOutputs(const QByteArray &state);
    /// Covers the program, its arguments and variables, the files, the lock file, and the `other` facts.
    static QString digestOfInputs(const process::Command &plan, const QByteArrayList &other);
};

} // namespace csis::runs
