// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"

#include <QCoreApplication>

namespace csis::operations {

/// The result of a drift check for a person, on a terminal or in Studio.
class DriftText
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::DriftText)
public:
    /// The Overview shows what the notes say, so it needs none.
    static QStringList whole(const StateReport &report, bool hasNotes = true);
    /// Leaves out what stops the run, because its validation reports that.
    static QStringList duringRun(const StateReport &report);
    static QString sentence(const Drift &drift);
    /// What `status` and `cost` print about the resources that are not as they were applied.
    static QStringList inStatus(const DeploymentStatus &status);
};

} // namespace csis::operations
