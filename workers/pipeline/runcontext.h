// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/intent.h"
#include "core/live/readiness.h"
#include "core/operations/settingsdrift.h"
#include "core/operations/untracked.h"
#include "core/pending/forecaster.h"
#include "core/pending/runhistory.h"
#include "workers/cloud/awsclient.h"
#include "workers/pipeline/request.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/rootinputs.h"
#include "workers/runs/rootrun.h"
#include "workers/runs/target.h"
#include "workers/team/githistory.h"

#include <QDir>

namespace csis::runs {

class SharedBackend;

/// The steps of one generated root module.
struct PlannedRoot
{
    const lifecycle::Root *root = nullptr;
    QList<PlannedStep> generation;
    RootSteps deferred;
};

/// What the parts of a project's run share.
struct RunContext : RunSession
{
    RunRequest request;
    LoadedTree tree;

    config::ConfigurationPtr emitted; ///< the configuration as it applies to the target
    TargetEnvironment target;
    lifecycle::Emission emission;
    lifecycle::Summary summary;
    QMap<QString, QString> accounts; ///< as STS reported them, by runtime
    /// What an `init` of this run has locked. Without its checksums, the next one would ignore the plugin
    /// cache.
    QByteArray testedLockFile;
    QList<std::shared_ptr<SharedBackend>> backends;
    QString commit;        ///< that holds the configuration of this run; empty if there is none
    QString auditedCommit; ///< the same for the history, which also names it with overlays or local states
    QList<pending::HistoryEntry> applies;
    gate::ReviewedPlans plannedTerms;
    QMap<QString, lifecycle::SharedRecords> sharedRecords; ///< as the backends had them at the start
    QMap<model::ItemRef, QString> proofs;
    QList<lifecycle::RemovalDecision> removals;
    QList<lifecycle::Block> lateBlocks; ///< reported after the plans
    QHash<QString, bool> isStopped;     ///< by instance, as AWS reported it before the plans
    QStringList plannedRoots;           ///< empty until the run begins to plan
    events::Forecast forecast;
    QMap<QString, QString> forecastDigests; ///< by root module
    QSet<QString> changedOutsidePlans;      ///< IDs; what the run itself did to them is no drift
    pending::ApplyProgress progress;
    std::function<void(const lifecycle::Root &)> afterApproval; ///< of each plan, before it changes anything
    QStringList rolesToCreate; ///< by the plan of an account that is yet to be applied
    QList<events::PendingItem> accountForecast;
    std::optional<QMap<QString, QByteArray>> textsOnDisk; ///< set while only `tree` has the first keys
    bool lacksStateBucket = false;                        ///< until this run has created it
    bool needsNewRole = false; ///< a plan that has passed the gate relies on one of `rolesToCreate`
    QMap<model::ItemRef, operations::ValuesInAws> valuesInAws;
    QMap<model::ItemRef, aws::Leftover> leftovers;          ///< those that it takes over
    std::optional<QList<operations::Untracked>> unrecorded; ///< nothing without a state query
    bool followsKilledApply = false;
    bool hasRevoked = false;
    bool hasApplied = false; ///< a plan, so that later plans read what it has changed
    bool isBehind = false; ///< that is why the run was blocked; then no tracked file is changed, so that the
                           ///< user can pull

    /// A run that only reads says what would block it.
    StageResult blockOrWarn(const lifecycle::Block &why);
    /// Whether the run includes the lifecycle of a storage or an instance. Every run includes the account,
    /// and `bootstrap` only that of its runtime.
    bool covers(const model::ItemRef &item) const;
    GitHistory history() const;
    /// Signs in, which may block. Stopping the run stops the client.
    Result<cloud::AwsClient> clientOf(const model::AwsRuntime &runtime) const;
    /// Changes the configuration for the rest of this run only.
    void amend(const std::function<void(config::Configuration &)> &change);

    QString path(const QString &file) const { return QDir(request.root).absoluteFilePath(file); }
    /// The entry of a lifecycle in the summary, which is added if it is missing.
    lifecycle::Summary::Part &part(const QString &lifecycle);
    lifecycle::RunOptions options() const;
    RootInputs inputsOf(const lifecycle::Root &root) const;
    process::Command commandOf(const lifecycle::Root &root, const lifecycle::Step &step) const;
    /// Refreshes the decrypted working copy of a root module and returns its path.
    Result<QString> workingCopy(const lifecycle::Root &root) const;
    /// Fails when a runtime's credentials belong to the wrong account.
    Result<void> checkAccount(const QString &runtime, const QStringList &roots);

    /// Loads the project again, with these contents in place of those on disk.
    Result<void> reload(const QMap<QString, QByteArray> &edited = {});
    /// Goes on as if csis.yaml had the keys of firstkeys.h. The first approval saves them.
    Result<void> assumeFirstKeys(const QString &account);
    Result<void> saveFirstKeys();
    Result<void> saveUuid();
    /// Moves a problem to its place in the csis.yaml that does not have those keys yet.
    Diagnostic locatedOnDisk(Diagnostic problem) const;

    Result<void> checkUnedited(const QString &subject) const;

    /// What follows each approval, because a question can stay open for hours. `check` may add conditions.
    Result<void> confirmApproval(const lifecycle::Root &root,
                                 const std::function<Result<void>()> &check = {});

    Result<RecordStore> takeRecords() const;
    /// Reads meta-state into `tree`. Fails when any of it cannot be read.
    Result<void> reloadRecords();
    /// Reads meta-state under its lock, writes what `contents` then returns, and reads it again.
    Result<void> changeRecord(const QString &file, const std::function<QByteArray()> &contents);
    /// Writes all files that can be written, and returns the first error.
    Result<void> writeRecords(const RecordStore &store, const QMap<QString, QByteArray> &files) const;
};

} // namespace csis::runs
