// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// Fills `run.leftovers` with the resources of a killed apply that --adopt or --discard names. On a terminal,
/// it asks about the others. Any that remain block their plan as duplicates.
StageResult takeOverLeftovers(RunContext &run);
/// Adds the backup policies that exist although meta-state lacks them, as parts of a leftover without an ID.
void takeOverBackupPolicies(RunContext &run);

/// Imports the parameters of the published program that a killed apply has left.
void takeOverProgram(RunContext &run);

/// Imports the schedules that an interrupted apply has created for a deployed instance.
void takeOverSchedules(RunContext &run);

} // namespace csis::runs
