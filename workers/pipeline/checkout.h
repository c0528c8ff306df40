// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/intent.h"
#include "core/meta/applied.h"
#include "workers/cloud/awsclient.h"
#include "workers/pipeline/request.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/rootinputs.h"
#include "workers/team/checkoutevidence.h"

#include <QDir>

namespace csis::runs {

/// The project that a run works on: its configuration, its meta-state and the way to its target. It holds
/// nothing that a phase finds out. A function that takes it as const changes none of the three.
class Checkout
{
public:
    /// Gives the session its ID and the project's decrypted values.
    Checkout(RunSession &runSession, RunRequest runRequest, LoadedTree tree, Clock::Instant started);
    Q_DISABLE_COPY_MOVE(Checkout)

    RunSession &session;
    const RunRequest request;

    const LoadedTree &tree() const { return m_tree; }
    const meta::MetaState &meta() const { return m_tree.meta; }
    /// The configuration as it applies to the target. amend() and reload() replace it.
    const config::Configuration &emitted() const { return *m_emitted; }
    config::ConfigurationPtr sharedEmitted() const { return m_emitted; }
    const QProcessEnvironment &environment() const { return m_environment; }
    QString path(const QString &file) const { return QDir(request.root).absoluteFilePath(file); }
    GitHistory history() const;
    /// What the request asks of generation, before any decision.
    lifecycle::RunOptions requestedOptions() const;
    RootInputs inputsOf(const lifecycle::Root &root) const;
    process::Command commandOf(const lifecycle::Root &root, const lifecycle::Step &step) const;
    /// Refreshes the decrypted working copy of a root module and returns its path.
    Result<QString> workingCopy(const lifecycle::Root &root) const;
    /// Signs in, which may block. Stopping the run stops the client.
    Result<cloud::AwsClient> clientOf(const model::AwsRuntime &runtime) const;
    /// A run that only reads says what would block it.
    StageResult blockOrWarn(const lifecycle::Block &why) const;
    /// Moves a problem to its place in the csis.yaml that does not have the first keys yet.
    Diagnostic locatedOnDisk(Diagnostic problem) const;
    Result<void> checkUnedited(const QString &subject) const;

    /// Makes the run's folder, and sends `run-started`.
    Result<void> start(events::RunKind kind);
    /// Makes the environment of the run's commands, and returns a line that describes the target.
    Result<QString> connect();
    CheckoutEvidence &evidence() { return m_evidence; }
    /// For the functions of other modules that record something, and update the tree that they are given.
    LoadedTree &treeToUpdate() { return m_tree; }
    /// Changes the configuration for the rest of this run only.
    void amend(const std::function<void(config::Configuration &)> &change);
    /// Loads the project again, with these contents in place of those on disk.
    Result<void> reload(const QMap<QString, QByteArray> &edited = {});
    /// Goes on as if csis.yaml had the keys of firstkeys.h. The first approval saves them.
    Result<void> assumeFirstKeys(const QString &account);
    Result<void> saveFirstKeys();

    Result<RecordStore> takeRecords() const;
    /// Reads meta-state again. Fails when any of it cannot be read.
    Result<void> reloadRecords();
    /// Reads meta-state under its lock, writes what `contents` then returns, and reads it again.
    Result<void> changeRecord(const QString &file, const std::function<QByteArray()> &contents);
    /// Writes all files that can be written, and returns the first error.
    Result<void> writeRecords(const RecordStore &store, const QMap<QString, QByteArray> &files) const;

private:
    LoadedTree m_tree;
    config::ConfigurationPtr m_emitted;
    CheckoutEvidence m_evidence;
    QProcessEnvironment m_environment;
    std::optional<QMap<QString, QByteArray>> m_textsOnDisk; ///< set while only m_tree has the first keys
};

} // namespace csis::runs
