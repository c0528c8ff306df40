// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accessrevoker.h"
#include "workers/pipeline/accountreview.h"
#include "workers/pipeline/generation.h"
#include "workers/pipeline/removalreview.h"
#include "workers/pipeline/stages.h"

namespace csis::runs {

/// One run of a loaded project, from validation to the summary. It blocks, in event loops of its own.
class ProjectRun
{
public:
    ProjectRun(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels);

    /// Returns the exit code, which is 1 if the run failed, was blocked or was stopped. A blocked `bootstrap`
    /// has 3.
    int run();
    /// Interrupts the run. Further calls terminate and then kill its commands.
    void stop();
    /// Why the run failed.
    const QString &error() const { return m_run.error; }
    const lifecycle::Summary &summary() const { return m_run.summary; }
    /// The closing lines of `bootstrap`, also after a failure.
    QString conclusion() const;
    QString folder() const { return m_run.folder ? m_run.folder->path() : QString(); }

private:
    QList<Stage> stages();
    StageResult connectTarget();
    void queryState();
    StageResult validate();
    StageResult runRoots();
    void listCommands(const QString &lifecycle) const;
    StageResult runAccount();
    StageResult concludeBootstrap();
    StageResult saveReview();
    bool report(bool ok);

    RunContext m_run;
    const RunRequest &m_request = m_run.request;
    Generation m_generation{m_run};
    RemovalReview m_removals{m_run};
    AccessRevoker m_access{m_run};
    AccountReview m_accounts{m_run};
    QString m_conclusion;
    QObject m_timerContext;
};

} // namespace csis::runs
