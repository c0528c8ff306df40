// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/applyprogress.h"
#include "workers/runs/stepadvice.h"
#include "workers/runs/steps.h"

#include <QElapsedTimer>
#include <QTimer>

namespace csis::runs {

/// The process of one step, with its log file and its events.
class RunningStep : public QObject
{
    Q_OBJECT

public:
    /// With `buffered`, the console gets the output in one piece at the end, so that parallel steps do not
    /// interleave.
    RunningStep(PlannedStep step, Events &events, Console console,
                const std::shared_ptr<const secrets::Opened> &opened, bool buffered);

    void start(const QString &logPath, int quietMs, providers::ProviderReuse &reuse);
    void stop();

Q_SIGNALS:
    /// `reason` is empty when the command exited by itself.
    void finished(const csis::process::Outcome &outcome, const QString &reason);

private:
    void show(process::Stream stream, const QString &text);
    void reportSilence();
    process::Command reusingProvider(providers::ProviderReuse &reuse);
    bool restartWithoutReuse(const process::Outcome &outcome);
    void finish(process::Outcome outcome);

    PlannedStep m_step;
    Events &m_events;
    Console m_console;
    Concealer m_out;
    Concealer m_err;
    StepAdvice m_advice;
    events::ApplyProgress m_progress;
    bool m_buffered;
    QString m_buffer;
    QFile m_log;
    QTimer m_quiet;
    QElapsedTimer m_silence;
    std::optional<providers::Attachment> m_attachment;
    bool m_isStopping = false;
    process::Process m_process;
};

} // namespace csis::runs
