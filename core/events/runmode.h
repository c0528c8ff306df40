// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace csis::events {

/// How far a run goes. The order matters: the dry runs come first, and the runs that plan last.
enum class RunMode {
    PreviewFiles,    ///< `generate --dry-run`: as Generate, but meta-state changes only in memory
    PreviewCommands, ///< `plan`, `apply` or `run` with `--dry-run`: the same for ListCommands
    Generate,        ///< writes the generated files and records renames
    ListCommands,    ///< `run`: also lists the commands that an apply would execute
    Prepare,         ///< `generate --no-dry-run`: also looks up and pins images, for the runner scripts
    Speculate,       ///< as Plan, in a temporary copy of the project
    Plan,            ///< stops after the gate
    Apply,
};

/// Whether the user is asked before a gated plan is applied.
enum class Approval { Unattended, Ask };

struct RunSettings
{
    RunMode mode = RunMode::Prepare;
    Approval approval = Approval::Unattended;
    bool noTool = false; ///< a run that does not plan also skips fmt, init and validate
    bool commit = false; ///< the generated files and meta-state, after a successful run

    static RunSettings planOrApply(bool planOnly, bool ask)
    {
        return {planOnly ? RunMode::Plan : RunMode::Apply,
                ask && !planOnly ? Approval::Ask : Approval::Unattended};
    }
    bool keepsMetaState() const { return mode <= RunMode::PreviewCommands; }
    /// A dry run contacts nothing.
    bool isDryRun() const { return mode <= RunMode::ListCommands; }
    bool listsCommands() const { return mode == RunMode::PreviewCommands || mode == RunMode::ListCommands; }
    bool plans() const { return mode >= RunMode::Speculate; }
    bool isSpeculative() const { return mode == RunMode::Speculate; }
    bool applies() const { return mode == RunMode::Apply; }
    bool stopsAtGate() const { return plans() && !applies(); }
    bool asks() const { return approval == Approval::Ask; }
};

} // namespace csis::events
