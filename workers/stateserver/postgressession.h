// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/storage.h"

#include <QByteArrayList>

#include <memory>
#include <optional>

struct pg_conn;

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

    /// Runs statements without parameters, the first of which starts a transaction.
    Result<void> begin(const QByteArray &statements);
    /// Runs one statement and returns its first column. Parameters and results are text or bytea.
    Result<QByteArrayList> execute(const char *statement,
                                   std::initializer_list<QByteArrayView> parameters = {}) const;
    bool isConnected() const;

    Result<QByteArray> read(const QString &name, qint64 most = -1) const override;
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
    std::unexpected<Error> fail() const;

    pg_conn *m_connection;
    mutable std::optional<Error> m_error;
};

} // namespace csis::stateserver
