// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/terminalreview.h"
#include "workers/pipeline/projectrun.h"
#include "workers/pipeline/speculativeproject.h"

namespace csis::cli {

/// Connects a project's run to its console, carries it out, and prints its result.
class RunDriver
{
public:
    struct Options
    {
        bool isPlanOrApply = true;  ///< their JSON has the review
        bool printsSummary = false; ///< as JSON, which the specifications ask of `run`
        bool hasDetailedExit = false;
        QStringList applyArguments = {}; ///< the command that applies what this run plans
    };

    /// `console` must be open.
    RunDriver(RunConsole &console, const GlobalOptions &global, const Options &options);

    /// Returns the exit code.
    int run(runs::RunRequest request, runs::LoadedTree tree, Clock::Instant started);
    /// From the run's first event on.
    runs::ProjectRun &engine() { return *m_engine; }
    runreview::Review review() const { return m_review.review(); }

private:
    void printSummary(int exitCode) const;

    RunConsole &m_console;
    Options m_options;
    bool m_printsJson;
    TerminalReview m_review;
    std::stop_source m_stop;
    std::optional<runs::SpeculativeProject> m_copy;
    std::optional<runs::ProjectRun> m_engine;
};

} // namespace csis::cli
