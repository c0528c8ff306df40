// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/aliaspool.h"
#include "workers/pipeline/runcontext.h"

namespace csis::runs {

/// The generated files of a run, and the steps that follow from them.
class Generation
{
public:
    explicit Generation(RunContext &run) : m_run(run) {}

    /// Generates the files in memory and announces the steps. Meta-state stays locked until write().
    StageResult prepare();
    StageResult write();
    /// For a run that ended between those two.
    void unlock() { m_records.reset(); }
    StageResult checkTools();
    StageResult validateFiles();
    StageResult regenerate();
    /// Unlocks meta-state, and returns the aliases that no instance has used to the pool.
    void close();
    const QList<PlannedRoot> &roots() const { return m_roots; }

private:
    void drawAliases(lifecycle::RunOptions &options);
    void listSteps();
    void keepUnchangedFiles();

    RunContext &m_run;
    const RunRequest &m_request = m_run.request;
    std::unique_ptr<RecordStore> m_records;
    QList<PlannedRoot> m_roots;
    QList<operations::DrawnAlias> m_drawnAliases;
};

} // namespace csis::runs
