// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateless/estaterequest.h"
#include "workers/stateless/pendingapply.h"
#include "workers/stateless/recordfile.h"
#include "workers/stateless/scratch.h"
#include "workers/store/lease.h"

#include <QObject>

namespace csis::stateless {

/// One run's hold on an estate: the record store with its lease, the lock on this computer, and AWS. Every
/// stateless apply is enclosed by beforeApply() and afterApply().
class EstateAccess : public QObject
{
    Q_OBJECT
public:
    /// `request` must outlive this object.
    EstateAccess(const EstateRequest &request, Reporter reporter);

    /// Opens the store, if there is one, and takes the lease. Does nothing while the provider configuration
    /// that gives access to it is unknown.
    Result<void> openStore(const QList<ProviderPlace> &places);
    /// Waits for other runs on this computer. Returns a private directory in memory.
    Result<QString> lock();
    Result<void> signIn(const QList<ProviderPlace> &places);

    /// Fails if the estate changed after the plan was made, or if the lease was lost.
    Result<void> beforeApply(const PendingApply &pending);
    /// Call after a successful apply.
    Result<void> afterApply(const PendingApply &pending);
    /// Call after a failed apply that keeps no records, with the state that it left. Returns applyError()
    /// with what became of the unfinished resources.
    Error afterFailedApply(const QByteArray &state);
    /// The error for an apply that did not succeed.
    Error applyError() const;
    std::stop_token stopToken() const { return m_stop.get_token(); }

    void stop() { m_stop.request_stop(); }
    /// `error`, unless the cause was a stop.
    Error orStopped(const Error &error) const;
    const std::shared_ptr<FileStore> &store() const { return m_store; }
    /// Requires a store.
    RecordFile recordFile() const { return {*m_store, m_request.estate, m_request.recipients}; }
    CloudReader &reader() { return *m_reader; }

Q_SIGNALS:
    /// The run must stop.
    void leaseLost();

private:
    const EstateRequest &m_request;
    Reporter m_reporter;
    std::stop_source m_stop;
    std::shared_ptr<FileStore> m_store;
    std::unique_ptr<Lease> m_lease;
    std::optional<Scratch> m_scratch;
    QList<ProviderPlace> m_places;
    std::optional<CloudReader> m_reader;
};

} // namespace csis::stateless
