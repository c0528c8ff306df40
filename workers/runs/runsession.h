// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/notices.h"
#include "workers/runs/answers.h"
#include "workers/runs/steps.h"
#include "workers/runs/tree.h"

#include <QElapsedTimer>

namespace csis::runs {

using events::Notice;

/// How a run talks to whoever started it.
struct Channels
{
    Events &events;
    Console console;
    AnswerReader *answers = nullptr; ///< without one, every question is declined
};

/// How a stage of a run ended. Blocked means that the run needs a decision from the user.
enum class StageResult { Done, Blocked, Failed, Stopped };

/// What every run has, whether of a project or of a stateless root module: its folder, its
/// events, its processes and its result.
struct RunSession : Channels
{
    QString id;
    events::RunSettings settings;
    std::shared_ptr<const secrets::Opened> opened; ///< the decrypted values, which no log or event may show
    std::unique_ptr<RunFolder> folder;
    std::unique_ptr<StepRunner> runner;
    std::stop_source stopSource;    ///< interrupts what the run does outside `runner`
    std::function<void()> stopWork; ///< called for every stop request, not only the first

    QString errorPrefix;       ///< what report() prints first
    QString error;             ///< the first one
    bool returnsError = false; ///< the caller prints it, so report() does not
    int stopsAsked = 0;
    bool blocked = false;
    bool declined = false;
    bool stepFailed = false;
    QElapsedTimer clock;
    Advice advice; ///< for `error`
    mutable QList<events::Note>
        notes; ///< those that were sent; they decide whether the run is a full success

    /// Sends `run-started`. `id` and `opened` must be set.
    void start(RunFolder runFolder, events::RunStarted started);
    /// Sends `run-finished` and returns `exitCode`. A project run adds its summary's error and path.
    int finish(int exitCode, const QString &summaryError = {}, const QString &summaryPath = {});
    /// Ends the run politely; called again, less so.
    void stop();
    bool stopped() const { return stopsAsked > 0; }
    /// Whether the run continues after a step with this result.
    bool goesOn(StageResult result = StageResult::Done) const
    {
        return result == StageResult::Done && !stopped();
    }

    /// Keeps the first error.
    StageResult fail(const QString &message);
    StageResult fail(const Error &cause);
    /// Prints the error, too.
    StageResult report(const QString &message);
    StageResult report(const Error &cause);
    /// Reports the error, if there is one.
    StageResult require(const Result<void> &result)
    {
        return result ? StageResult::Done : report(result.error());
    }
    /// Reports that the run needs a decision from the user.
    StageResult block(const gate::Block &reason);
    /// Waits for the user's answer. No earlier answer counts, even for the same plan.
    bool ask(const events::Ask &question) const;
    /// Shows `prompt`, and returns whether the user types `name`.
    bool askForName(const QString &question, const QString &prompt, const QString &name) const;
    /// Prints a line that the review also shows, without decrypted values.
    void note(Notice kind, const QString &text, const events::NoticeFacts &facts = {}) const
    {
        sendNote(events::makeNote(kind, text, facts));
    }
    void warn(Notice kind, const QString &text, const events::NoticeFacts &facts = {}) const
    {
        sendNote(events::makeWarning(kind, text, facts));
    }
    /// The same for what the summary says in short.
    void noteDetail(Notice kind, const QString &text, const events::NoticeFacts &facts = {}) const;
    void sendNote(events::Note note) const;
    Advice concealAdvice(Advice clear) const;
    QString conceal(const QString &text) const { return opened ? opened->conceal(text) : text; }
};

/// Fails if the project's files differ from those that `tree` was loaded from, and that `root` was planned
/// from.
Result<void> checkUnedited(const LoadedTree &tree, const QStringList &overlays, const QString &root);
/// The command of a step. This program is called by its path, so that a run never uses another installation.
process::Command stepCommand(const lifecycle::Step &step, const QString &folder,
                             const QProcessEnvironment &environment);

} // namespace csis::runs
