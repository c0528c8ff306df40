// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/lifecycle/catchup.h"
#include "workers/runs/machines.h"
#include "workers/team/githistory.h"
#include "workers/team/sharedbackend.h"

#include <QCoreApplication>

namespace csis::runs {

/// Works out the new meta-state for all backends of a project, without writing it.
class MetaStateUpdate
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::MetaStateUpdate)

public:
    enum class Purpose {
        Run,  ///< a root module that calls for a pull is listed in `blocks` instead
        Read, ///< a checkout that is current keeps what it has recorded since, such as a verification
        Sync, ///< the backend's copy replaces the checkout's
    };

    /// Reads the backends.
    MetaStateUpdate(QList<std::shared_ptr<SharedBackend>> backends, GitHistory history);
    void compute(const LoadedTree &tree, const QString &run, Purpose purpose);
    /// applied.yaml says that the other files are up to date, so it is written last.
    Result<void> write(const std::function<Result<void>(const lifecycle::RecordFiles &)> &writeFiles) const;
    /// Computes the update of the project's files, and writes it if `isWanted` then returns true. No other
    /// program can change meta-state in between.
    Result<void> computeAndWrite(LoadedTree tree, Purpose purpose, const std::function<bool()> &isWanted);
    /// What the backends hold, by root module.
    QMap<QString, lifecycle::SharedRecords> records() const;
    /// The files of meta-state that change, and all of it afterward.
    const lifecycle::RecordFiles &files() const { return m_files; }
    const meta::MetaState &meta() const { return m_tree.meta; }

    QStringList reports;                        ///< one for each root module that is updated
    QStringList missed;                         ///< the changes that meta-state is behind by
    QMap<model::ItemRef, QString> changedItems; ///< the recorded ones among them, each with its sentence
    QStringList blocks;
    QStringList problems;
    /// A backend has the state of another project, or one that was migrated. That is a problem too.
    std::optional<gate::Block> wrongState;
    bool hasUnseen = false;
    bool isDenied = false;    ///< every problem is that the user may not read a backend
    bool lacksBucket = false; ///< S3 has answered that it does not exist

private:
    bool isRequested() const { return m_purpose != Purpose::Run; }
    static QString listed(const QString &heading, const QStringList &lines);
    Result<void> update(const lifecycle::Root &root, const lifecycle::BackendView &view);
    std::optional<gate::Block> namesakeIn(const lifecycle::Root &root, const lifecycle::BackendView &view);
    void updateAccount(const model::AwsRuntime &runtime);
    void take(const lifecycle::RecordFiles &changed);
    QList<std::shared_ptr<SharedBackend>> m_backends;
    GitHistory m_history;
    QList<Result<lifecycle::BackendView>> m_views;
    LoadedTree m_tree;
    lifecycle::Occasion m_occasion;
    Purpose m_purpose = Purpose::Run;
    lifecycle::RecordFiles m_files;
};

/// `state sync`: updates meta-state from the backends. With `dryRun` it only says what has changed.
CommandAnswer syncMetaState(const TreeOptions &options, bool dryRun);

/// Whether validation finds the backend settings wrong or unsafe. They must not be used then.
bool hasBackendErrors(const LoadedTree &tree);

} // namespace csis::runs
