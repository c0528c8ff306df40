// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/catalog.h"
#include "core/statestore/service.h"
#include "core/statestore/statediff.h"

namespace csis::statestore {

/// The operations that the management API and the command line share. Each fails with "state.conflict" if
/// the state's ID belongs to another path.
class Management
{
public:
    explicit Management(Service &service) : m_service(service) {}

    /// Newest first, starting with "current" unless the state is deleted.
    Result<QList<VersionSummary>> versions(const StateCall &call) const;
    /// `version` is a version name, "current", "previous" or a serial. Error: "state.missing".
    Result<QByteArray> contents(const StateCall &call, const QString &version) const;
    Result<QList<StateChange>> diff(const StateCall &call, const QString &from, const QString &to) const;
    /// Makes a version current again. If `expectedAt` is set, the newest version must have that timestamp.
    /// Errors: "state.locked", "state.missing", "state.conflict".
    Result<VersionSummary> rollback(const StateCall &call, const QString &version,
                                    const QString &expectedAt = {});
    Result<VersionSummary> undelete(const StateCall &call);
    /// Releases the lock. If `call.lockId` is set, only that lock is released. Error: "lock.none".
    Result<LockSummary> unlock(const StateCall &call);

    /// Handles an authenticated and authorized request below /api/v1.
    Answer serve(const Admission &request, const AccessRules &rules);

private:
    Result<void> checkOwner(const StateCall &call) const;
    Result<QString> resolve(const StateCall &call, const QString &version) const;
    QList<StateSummary> visibleStates(const QByteArray &user, const AccessRules &rules) const;

    Service &m_service;
};

} // namespace csis::statestore
