// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/aliaspool.h"
#include "workers/pipeline/runcontext.h"

#include <memory>

namespace csis::runs {

/// One run of lifecycles on a loaded tree, from the emission to the summary. Blocks in event loops of its own.
class Engine : public QObject
{
    Q_OBJECT
public:
    Engine(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels);

    /// Runs and returns the exit code: 0, or 1 when anything failed, was refused or stopped.
    int run();
    /// Ends the run politely; called again less so.
    void stop();

    const lifecycle::Summary &summary() const { return m_run.summary; }
    const QByteArray &summaryText() const { return m_summaryText; }
    QString runId() const { return m_run.summary.runId; }

private:
    // engine.cpp: the sequence
    bool sequence();
    bool connectTarget();
    void openBackends();
    bool validate();
    bool prepare();
    void tellBakes(const lifecycle::RunOptions &options);
    bool generate();
    void keepUnchangedFiles();
    bool applyAll();
    bool saveReview();
    bool regenerate();
    bool isEmptyPlan(bool ok) const;
    bool finish(bool ok);
    bool writeSummary(bool ok);
    Result<void> writeJournal(bool ok);
    bool commit();
    bool fail(const QString &error) { return m_run.fail(error); }
    lifecycle::Summary::Part &part(const QString &lifecycleName);
    bool stopped() const { return m_run.stopped(); }

    // machinework.cpp: what a run does with accounts and machines beside its steps
    void queryState();
    void drawAliases(lifecycle::RunOptions &options);
    void returnAliases();

    // planning.cpp: what will be done, in order
    void plan();
    QStringList missingTools() const;
    bool startsToolAtGeneration() const;

    RunContext m_run;
    std::unique_ptr<RecordStore> m_records; ///< from the emission until it is written
    QList<PlannedRoot> m_roots;
    QByteArray m_summaryText;
    bool m_isBehind = false; ///< then no tracked file is changed, so that the user can pull
    QList<operations::DrawnAlias> m_drawnAliases;
};

} // namespace csis::runs
