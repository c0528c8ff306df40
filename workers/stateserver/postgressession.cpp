// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/postgressession.h"

#include <libpq-fe.h>

#include <array>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

using QueryResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

bool succeeded(const QueryResult &result)
{
    const ExecStatusType status = PQresultStatus(result.get());
    return status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
}

Result<QByteArray> onlyRow(const Result<QByteArrayList> &rows, const QString &name)
{
    if (!rows)
        return std::unexpected(rows.error());
    if (rows->isEmpty())
        return failure(u"storage.missing"_s, u"%1 does not exist"_s.arg(name));
    return rows->front();
}

Result<void> changedRow(const Result<QByteArrayList> &rows, const QString &name)
{
    return onlyRow(rows, name).transform([](const QByteArray &) {});
}

QStringList sortedNames(const Result<QByteArrayList> &rows)
{
    QStringList names;
    for (const QByteArray &row : rows.value_or(QByteArrayList()))
        names.append(QString::fromUtf8(row));
    names.sort();
    return names;
}

} // namespace

Result<std::unique_ptr<PostgresSession>> PostgresSession::connect(const QString &connection,
                                                                  const QByteArray &password)
{
    const QByteArray text = connection.toUtf8();
    // libpq's own syntax errors quote the string, which can contain a password.
    PQconninfoOption *parsed = PQconninfoParse(text.constData(), nullptr);
    if (!parsed)
        return failure(u"store.unavailable"_s,
                       u"postgresql.connection is not a valid connection string or URI"_s);
    PQconninfoFree(parsed);
    // The connection string overrides the values before it.
    const auto keys = std::to_array<const char *>({"application_name", "connect_timeout", "keepalives_idle",
                                                   "tcp_user_timeout", "dbname", "password",
                                                   "target_session_attrs", nullptr});
    const auto values =
        std::to_array<const char *>({"csis-state-server", "5", "10", "30000", text.constData(),
                                     password.constData(), "read-write", nullptr});
    std::unique_ptr<PostgresSession> session(
        new PostgresSession(PQconnectdbParams(keys.data(), values.data(), 1)));
    if (!session->isConnected())
        return session->fail();
    return session;
}

PostgresSession::~PostgresSession()
{
    PQfinish(m_connection);
}

bool PostgresSession::isConnected() const
{
    return PQstatus(m_connection) == CONNECTION_OK;
}

std::unexpected<Error> PostgresSession::fail() const
{
    m_error =
        Error{.id = u"store.unavailable"_s,
              .message = u"PostgreSQL: "_s + QString::fromUtf8(PQerrorMessage(m_connection)).simplified()};
    return std::unexpected(*m_error);
}

Result<void> PostgresSession::begin(const QByteArray &statements)
{
    m_error.reset();
    if (!succeeded(QueryResult(PQexec(m_connection, statements.constData()), PQclear)))
        return fail();
    return {};
}

Result<QByteArrayList> PostgresSession::execute(const char *statement,
                                                std::initializer_list<QByteArrayView> parameters) const
{
    if (m_error)
        return std::unexpected(*m_error);
    constexpr int binary = 1;
    std::vector<const char *> values;
    std::vector<int> lengths;
    const std::vector<int> formats(parameters.size(), binary);
    for (const QByteArrayView parameter : parameters) {
        values.push_back(parameter.isEmpty() ? "" : parameter.data()); // a null pointer would be SQL NULL
        lengths.push_back(int(parameter.size()));
    }
    const QueryResult result(PQexecParams(m_connection, statement, int(values.size()), nullptr, values.data(),
                                          lengths.data(), formats.data(), binary),
                             PQclear);
    if (!succeeded(result))
        return fail();
    QByteArrayList rows;
    for (int row = 0; row < PQntuples(result.get()); ++row)
        rows.append(QByteArray(PQgetvalue(result.get(), row, 0), PQgetlength(result.get(), row, 0)));
    return rows;
}

Result<QByteArray> PostgresSession::read(const QString &name, qint64 most) const
{
    if (most < 0)
        return onlyRow(execute("SELECT bytes FROM csis_state_files WHERE name = $1", {name.toUtf8()}), name);
    return onlyRow(execute("SELECT substr(bytes, 1, $2::text::int) FROM csis_state_files WHERE name = $1",
                           {name.toUtf8(), QByteArray::number(most)}),
                   name);
}

Result<void> PostgresSession::replace(const QString &name, QByteArrayView bytes)
{
    return changedRow(execute("INSERT INTO csis_state_files VALUES ($1, $2, now()) ON CONFLICT (name) "
                              "DO UPDATE SET bytes = excluded.bytes, written_at = now() RETURNING name",
                              {name.toUtf8(), bytes}),
                      name);
}

Result<bool> PostgresSession::create(const QString &name, QByteArrayView bytes)
{
    return execute(
               "INSERT INTO csis_state_files VALUES ($1, $2, now()) ON CONFLICT DO NOTHING RETURNING name",
               {name.toUtf8(), bytes})
        .transform([](const QByteArrayList &rows) { return !rows.isEmpty(); });
}

Result<void> PostgresSession::keep(const QString &name, const QString &as)
{
    return changedRow(
        execute("INSERT INTO csis_state_files SELECT $2, bytes, written_at FROM csis_state_files "
                "WHERE name = $1 RETURNING name",
                {name.toUtf8(), as.toUtf8()}),
        name);
}

Result<void> PostgresSession::rename(const QString &name, const QString &as)
{
    return changedRow(execute("WITH moved AS (DELETE FROM csis_state_files WHERE name = $1 RETURNING *) "
                              "INSERT INTO csis_state_files SELECT $2, bytes, written_at FROM moved "
                              "ON CONFLICT (name) DO UPDATE SET bytes = excluded.bytes, "
                              "written_at = excluded.written_at RETURNING name",
                              {name.toUtf8(), as.toUtf8()}),
                      name);
}

Result<void> PostgresSession::remove(const QString &name)
{
    return changedRow(execute("DELETE FROM csis_state_files WHERE name = $1 RETURNING name", {name.toUtf8()}),
                      name);
}

Result<void> PostgresSession::settle(const QString &)
{
    return {}; // whatever a transaction sees is committed, or commits with it
}

// '0' follows '/', so the range covers exactly the names below the folder and can use the primary key.
QStringList PostgresSession::list(const QString &folder) const
{
    return sortedNames(
        execute("SELECT substr(name, length($1::text) + 1) FROM csis_state_files WHERE name > $1 "
                "AND name < $2 AND strpos(substr(name, length($1) + 1), '/') = 0",
                {folder.toUtf8() + '/', folder.toUtf8() + '0'}));
}

QStringList PostgresSession::folders(const QString &folder) const
{
    return sortedNames(execute("SELECT DISTINCT split_part(substr(name, length($1::text) + 1), '/', 1) "
                               "FROM csis_state_files WHERE name > $1 AND name < $2 "
                               "AND strpos(substr(name, length($1) + 1), '/') > 0",
                               {folder.toUtf8() + '/', folder.toUtf8() + '0'}));
}

Clock::Instant PostgresSession::writtenAt(const QString &name) const
{
    const auto rows = execute("SELECT (extract(epoch FROM written_at) * 1000000)::bigint::text "
                              "FROM csis_state_files WHERE name = $1",
                              {name.toUtf8()});
    return {.sinceEpoch = std::chrono::microseconds(onlyRow(rows, name).value_or(QByteArray()).toLongLong())};
}

} // namespace csis::stateserver
