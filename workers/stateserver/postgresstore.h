// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/postgressession.h"
#include "workers/stateserver/store.h"

#include <QSemaphore>

#include <mutex>
#include <vector>

namespace csis::stateserver {

/// A store that several servers share. Each request is one transaction, and an advisory lock per state
/// serializes writers across servers. The database sees states only in encrypted form.
class PostgresStore : public Store
{
public:
    /// Connects, and creates the table if it is missing.
    static Result<std::unique_ptr<Store>> open(const statestore::ServerSettings &settings, StoreUser user);

    Result<void> read(const Work &work) override;
    Result<void> write(const QByteArray &id, const Work &work) override;
    Result<void> exportTo(const QString &directory) override;
    Result<QString> replaceWith(ArchiveFolder &snapshot) override;
    FileStamp stampOf(const QByteArray &) const override { return {}; }
    bool isHealthy() override;

private:
    PostgresStore(const statestore::ServerSettings &settings, StoreUser user);
    Result<std::unique_ptr<PostgresSession>> begin(const QByteArray &opening);
    /// Commits if `body` succeeds, and rolls back otherwise.
    Result<void> transact(const QByteArray &opening,
                          const std::function<Result<void>(PostgresSession &)> &body);
    Result<void> run(const QByteArray &opening, const Work &work);

    statestore::PostgreSqlSettings m_settings;
    QString m_data;
    StoreUser m_user;
    QSemaphore m_freeConnections;
    std::mutex m_mutex;
    std::vector<std::unique_ptr<PostgresSession>> m_idle;
};

} // namespace csis::stateserver
