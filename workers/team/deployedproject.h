// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// A project with the meta-state that its shared backends have now, for commands that write no meta-state.
struct DeployedProject
{
    enum class Scope { Everything, Instances };

    TreeOptions options;    ///< they load the project with that meta-state
    QStringList missed;     ///< what was applied since the checkout's own was updated, one sentence each
    QStringList problems;   ///< why a backend could not be read
    QString age;            ///< after a problem, a sentence on how old the knowledge is
    bool hasUnseen = false; ///< the checkout's history lacks some of what was applied

    /// Takes no lock, and writes nothing in the project. A project that does not load is left as it is.
    static DeployedProject read(const TreeOptions &options, Scope scope = Scope::Everything);
};

} // namespace csis::runs
