// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/sharedrecords.h"
#include "workers/runs/tree.h"
#include "workers/team/statestore.h"

namespace csis::runs {

/// The backend of one builder, as far as all clones share it: the state, the records in it, and the place of
/// the lease. A stateless builder has the last two in its `lease_store`. Every call may block.
class SharedBackend
{
public:
    struct Options
    {
        QProcessEnvironment environment;
        QString runtime; ///< limits the builders; empty for all
        int lockTimeoutSeconds = 0;
        QString project = {}; ///< a copy of the project for OpenTofu to work in, in place of the original
    };

    /// Storage builders come first. A builder counts even if this checkout declares nothing for it. The
    /// sandbox has no shared backends.
    static QList<std::shared_ptr<SharedBackend>> ofProject(const LoadedTree &tree, const Options &options);

    SharedBackend(config::ConfigurationPtr configuration, const model::Builder &builder, lifecycle::Root root,
                  Options options);

    /// Only its lifecycle, name, runtime and location are set.
    const lifecycle::Root &root() const { return m_root; }
    bool isStateless() const;
    /// Whether the backend makes a write wait for the one before it.
    bool hasLocking() const;

    Result<lifecycle::BackendView> read(const std::stop_token &stop = {});
    /// For the next read(). A stateless builder ignores it.
    void expectState(StateStore::Expected expected);
    /// Identifies what read() last returned. Nothing before the first.
    const std::optional<QString> &version() const { return m_version; }
    const std::optional<lifecycle::BackendView> &lastView() const { return m_view; }
    /// The OpenTofu state of that time. Nothing for a stateless builder.
    std::optional<QByteArray> lastState() const;
    /// Fails if anything was written after the last read(). Returns the backend's new contents.
    Result<lifecycle::BackendView> write(const lifecycle::SharedRecords &records);
    Result<void> waitForLock(const std::stop_token &stop);

    Result<std::shared_ptr<stateless::RecordStore>> leaseStore();
    enum class Part { State, Lease };
    /// Each of them is a state with a lock of its own. Not for a stateless builder.
    Result<BackendClient> clientOf(Part part, const std::stop_token &stop) const;
    /// The prefix of this builder's keys in that store.
    QString keyPrefix() const;

private:
    QString workspaceOf(Part part) const;
    std::shared_ptr<StateStore> storeOf(Part part) const;
    Result<void> open();
    Result<lifecycle::BackendView> viewOf(const stateless::RecordStore::Value &stored);

    config::ConfigurationPtr m_configuration;
    const model::Builder &m_builder;
    lifecycle::Root m_root;
    Options m_options;
    terraform::Binding m_binding;
    std::shared_ptr<StateStore> m_state;
    std::shared_ptr<stateless::RecordStore> m_records;
    std::shared_ptr<stateless::RecordStore> m_leases;
    std::optional<QString> m_version;
    std::optional<lifecycle::BackendView> m_view;
};

} // namespace csis::runs
