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
    /// Connections are made on first use.
    static Result<std::unique_ptr<Store>> open(const statestore::ServerSettings &settings, StoreUser user);

    Result<void> read(const Work &work) override;
    Result<void> write(const QByteArray &id, const Work &work) override;
    Result<void> exportTo(const QString &directory) override;
    Result<QString> replaceWith(ArchiveFolder &snapshot, const Merge &merge) override;
    FileStamp stampOf(const QByteArray &) const override { return {}; }
    Result<void> probe(const Work &work) override;
    Result<bool> exists() override;
    Result<void> create() override;

private:
    using Body = std::function<Result<void>(PostgresSession &)>;
    struct Opening
    {
        QByteArray statements;
        std::chrono::seconds timeout;
    };

    PostgresStore(const statestore::ServerSettings &settings, StoreUser user);
    Opening reading() const;
    /// An empty `id` locks the whole store.
    Opening writing(const QByteArray &id) const;
    Result<std::unique_ptr<PostgresSession>> begin(const Opening &opening);
    /// Commits if `body` succeeds, and rolls back otherwise.
    Result<void> transactNow(const Opening &opening, const Body &body);
    /// The same, once a connection of the pool is free.
    Result<void> transact(const Opening &opening, const Body &body);
    Result<void> runChecked(PostgresSession &session, const Work &work) const;

    statestore::PostgreSqlSettings m_settings;
    QString m_data;
    StoreUser m_user;
    QSemaphore m_freeConnections;
    std::mutex m_mutex;
    std::vector<std::unique_ptr<PostgresSession>> m_idle;
    std::atomic<std::chrono::steady_clock::time_point> m_fullUntil;
};

} // namespace csis::stateserver
