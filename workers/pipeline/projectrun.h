// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/checkout.h"

namespace csis::runs {

struct RunRecord;

/// One run of a loaded project: its four phases, and what has to follow them even after a failure. It blocks,
/// in event loops of its own.
class ProjectRun
{
public:
    ProjectRun(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels);

    /// Returns the exit code, which is 1 if the run failed, was blocked or was stopped.
    int run();
    /// Interrupts the run. Further calls terminate and then kill its commands.
    void stop();

    /// Why the run failed.
    const QString &error() const { return m_session.error; }
    const lifecycle::Summary &summary() const { return m_summary; }

private:
    int finish(const RunRecord &record, bool ok);
    bool report(const RunRecord &record, bool ok);

    RunSession m_session;
    Checkout m_checkout;
    lifecycle::Summary m_summary;
    QObject m_timerContext;
};

} // namespace csis::runs
