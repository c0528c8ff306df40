// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/storage.h"

#include <QByteArrayList>
#include <QDeadlineTimer>

#include <memory>
#include <optional>

struct pg_conn;
struct pg_result;

namespace csis::stateserver {

/// One database connection, which presents the table csis_state_files as a Storage. After an error every
/// call fails until the next begin(), so a failed query can never pass for a missing state or lock.
class PostgresSession : public statestore::Storage
{
public:
    /// Error: "store.unavailable".
    static Result<std::unique_ptr<PostgresSession>> connect(const QString &connection,
                                                            const QByteArray &password);
    ~PostgresSession() override;
    Q_DISABLE_COPY_MOVE(PostgresSession)

    /// Runs statements without parameters, the first of which starts a transaction. Each query of that
    /// transaction fails after `timeout`, and the session is then unusable.
    Result<void> begin(const QByteArray &statements, std::chrono::seconds timeout);
    /// Succeeds only if the synchronous standbys, if there are any, have the transaction.
    Result<void> commit();
    /// Runs one statement and returns its first column. Parameters and results are text or bytea.
    Result<QByteArrayList> execute(const char *statement,
                                   std::initializer_list<QByteArrayView> parameters = {}) const;
    bool isConnected() const;
    bool hasTimedOut() const { return m_hasTimedOut; }

    Result<QByteArray> read(const QString &name, qint64 most = -1) const override;
    Result<qint64> sizeOf(const QString &name) const override;
    Result<void> replace(const QString &name, QByteArrayView bytes) override;
    Result<bool> create(const QString &name, QByteArrayView bytes) override;
    Result<void> keep(const QString &name, const QString &as) override;
    Result<void> rename(const QString &name, const QString &as) override;
    Result<void> remove(const QString &name) override;
    Result<void> settle(const QString &name) override;
    QStringList list(const QString &folder) const override;
    QStringList folders(const QString &folder) const override;
    Clock::Instant writtenAt(const QString &name) const override;

private:
    explicit PostgresSession(pg_conn *connection) : m_connection(connection) {}
    std::unexpected<Error> fail(const pg_result *result = nullptr) const;
    bool waitForSocket(short events, const QDeadlineTimer &deadline) const;
    Result<QByteArrayList> collectRows(bool isSent) const;

    pg_conn *m_connection;
    mutable std::optional<Error> m_error;
    std::chrono::seconds m_timeout{0};
    mutable bool m_hasTimedOut = false;
    bool m_hasWarning = false;
};

} // namespace csis::stateserver
