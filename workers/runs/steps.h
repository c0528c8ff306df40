// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emission.h"
#include "workers/process/process.h"
#include "workers/providers/reuse.h"
#include "workers/runs/concealer.h"
#include "workers/runs/events.h"
#include "workers/runs/runfolder.h"

#include <functional>

namespace csis::runs {

/// One step of the plan of a run.
struct PlannedStep : events::Step {
    process::Command process = {};
    /// Done in this process instead of a command. Returns the exit code; an error counts as 1.
    std::function<Result<int>()> work = {};
    bool isKilledOnStop = false; ///< it gets no chance to save anything
    bool onlyUpdates = false;    ///< it applies a plan that creates and deletes nothing
    /// Called with the step's log when the command has ended. If it returns true, the command runs again.
    std::function<bool(const QString &log, bool hasFailed)> repeats = {};
};

/// Where a run talks to people.
struct Console {
    std::function<void(const QString &line)> say;
    std::function<void(const QString &text)> output; ///< what a command prints, as it comes
    /// Takes the reasons of a failure, for a view that ends with them. Without it, they are said at once.
    std::function<void(const QString &reason)> keepReason = {};

    void sayReason(const QString &reason) const { (keepReason ? keepReason : say)(reason); }
    /// A line that only --verbose shows, like the output of commands.
    void detail(const QString &line) const { output(line + u'\n'); }
};

/// Runs commands; each gives its events and its log.
class StepRunner : public QObject
{
    Q_OBJECT
public:
    StepRunner(Events &events, const RunFolder &folder, Console console, QObject *parent = nullptr);

    /// What no log, event or console may show of the tree's encrypted values.
    void setOpened(std::shared_ptr<const secrets::Opened> opened) { m_opened = std::move(opened); }

    providers::ProviderReuse &providers() { return m_providers; }

    /// Runs one step to its end. What did not start counts as exit 127.
    process::Outcome run(const PlannedStep &step);
    /// Runs independent commands, up to four at a time, and returns their outcomes in the same order.
    QList<process::Outcome> runAll(const QList<PlannedStep> &steps);
    /// After how long without output a command is said to be silent, in milliseconds; the next time after twice that.
    /// Default: one minute. Nothing is done to the command.
    void setQuiet(int milliseconds) { m_quiet = milliseconds; }
    /// Tells that a step is not run, and why.
    void skip(const PlannedStep &step, const QString &reason);
    /// For what the run does by itself.
    void begin(const PlannedStep &step);
    void end(const PlannedStep &step, int exit, qint64 milliseconds, const QString &reason = {}, const Advice &advice = {});

    /// Ends the command that runs, one degree less politely each time; nothing is started any more.
    void stop();
    bool isStopped() const { return m_stopped; }

Q_SIGNALS:
    void stopRequested();

private:
    Events &m_events;
    const RunFolder &m_folder;
    Console m_console;
    std::shared_ptr<const secrets::Opened> m_opened;
    providers::ProviderReuse m_providers;
    int m_quiet = 60000;
    bool m_stopped = false;
};

} // namespace csis::runs
