// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"

#include <QSet>

namespace csis::operations {

/// Meta-state divided by the target of the run that wrote each entry. Only files with sandbox entries appear.
struct SplitRecords
{
    lifecycle::RecordFiles real;
    lifecycle::RecordFiles sandbox;
    QStringList roots; ///< root modules that hold sandbox resources only
};

/// Version 0.1 recorded sandbox runs in the project's own meta-state. `sandboxRuns` are the IDs of those
/// runs.
SplitRecords splitSandboxRecords(const meta::MetaState &meta, const QSet<QString> &sandboxRuns);

} // namespace csis::operations
