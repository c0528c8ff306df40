// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/globaloptions.h"
#include "app/cli/streams.h"
#include "workers/process/signals.h"
#include "workers/runs/runsession.h"

namespace csis::cli {

inline constexpr const char *eventsHelp =
    "Write JSON events, one per line, to this file or to standard output (-)";

/// The usage error for --events - with --json; empty if there is none.
QString eventsConflict(const QString &destination, const GlobalOptions &global);

/// The prompt for a question that is answered with y or n. A run reads the answer itself.
QString yesNoPrompt(const QString &question);
/// Asks such a question outside a run. The end of the input is a no.
bool confirm(const QString &question);

/// Connects a run to this process: its events, its answers on standard input, and the stop signals.
class RunConsole
{
public:
    ~RunConsole();

    /// `destination` is the value of --events. Prints the error and returns false if it cannot be written.
    bool open(const QString &destination);
    /// Whether standard output is reserved for events.
    bool printsEvents() const { return m_printsEvents; }
    /// Messages and the output of commands go to standard error.
    runs::Channels channels();
    /// From now on, a signal calls `stop` instead of ending the process.
    void onStop(const std::function<void()> &stop);

    runs::Events events;
    runs::AnswerReader answers{Streams::current().input};

private:
    bool m_printsEvents = false;
    std::optional<process::StopSignals> m_signals;
};

} // namespace csis::cli
