// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/answers.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/request.h"
#include "workers/runs/steps.h"
#include "workers/runs/target.h"

namespace csis::runs {

/// The steps of one root module. The lists parallel those of `root`.
struct PlannedRoot
{
    const lifecycle::Root *root = nullptr;
    PlannedStep parent;
    QList<PlannedStep> generation;
    QList<PlannedStep> deferred;
};

/// What the parts of one run share.
struct RunContext
{
    RunRequest request;
    LoadedTree tree;
    Clock::Instant started;
    Events &events;
    Console console;
    AnswerReader *answers = nullptr;

    config::ConfigurationPtr emitted; ///< the configuration as it applies to the target
    std::unique_ptr<RunFolder> folder;
    std::unique_ptr<StepRunner> runner;
    TargetEnvironment target;
    lifecycle::Emission emission;
    lifecycle::Summary summary;
    QMap<QString, QString> accounts; ///< as STS reported them, by runtime
    int stopsAsked = 0;

    bool stopped() const { return stopsAsked > 0; }
    /// Whether the run plans, as opposed to only generating files.
    bool plans() const { return !request.dryRun && (request.apply || request.untilGate); }
    /// Keeps the first error for the summary. Always returns false.
    bool fail(const QString &error);
    /// Prints the error, too.
    bool report(const QString &error);

    lifecycle::RunOptions options() const;
    process::Command commandOf(const lifecycle::Root &root, const lifecycle::Step &step) const;
    /// Refreshes the decrypted working copy of a root module and returns its path.
    Result<QString> workingCopy(const lifecycle::Root &root) const;
    /// Fails the run when a runtime's credentials belong to the wrong account.
    bool checkAccount(const QString &runtime, const QStringList &roots);

    Result<RecordStore> takeRecords() const;
    /// Reads meta-state into `tree`. Fails when any of it cannot be read.
    Result<void> reloadRecords();
    /// Writes all files that can be written, and returns the first error.
    Result<void> writeRecords(const RecordStore &store, const QMap<QString, QByteArray> &files) const;
};

} // namespace csis::runs
