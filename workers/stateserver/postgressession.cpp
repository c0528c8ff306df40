// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/postgressession.h"

#include <libpq-fe.h>

#include <array>
#include <vector>

#include <poll.h>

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
    // In blocking mode, libpq waits forever for a database that has stopped responding.
    if (!session->isConnected() || PQsetnonblocking(session->m_connection, 1) != 0)
        return session->fail();
    const auto noteWarning = [](void *hasWarning, const PGresult *notice) {
        if (qstrcmp(PQresultErrorField(notice, PG_DIAG_SEVERITY_NONLOCALIZED), "WARNING") == 0)
            *static_cast<bool *>(hasWarning) = true;
    };
    PQsetNoticeReceiver(session->m_connection, noteWarning, &session->m_hasWarning);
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

std::unexpected<Error> PostgresSession::fail(const PGresult *result) const
{
    const QByteArrayView state(PQresultErrorField(result, PG_DIAG_SQLSTATE));
    const QString message =
        m_hasTimedOut
            ? u"no response within %1 seconds; check the database and its synchronous standby, or raise "
              "postgresql.timeout_seconds"_s.arg(m_timeout.count())
            : QString::fromUtf8(result ? PQresultErrorMessage(result) : PQerrorMessage(m_connection));
    const bool isDiskFull = state == "53100";
    const bool isTableMissing = state == "42P01";
    m_error = Error{isDiskFull       ? u"storage.full"_s
                    : isTableMissing ? u"store.lost"_s
                                     : u"store.unavailable"_s,
                    u"PostgreSQL: "_s + message.simplified()};
    return std::unexpected(*m_error);
}

bool PostgresSession::waitForSocket(short events, const QDeadlineTimer &deadline) const
{
    pollfd socket{.fd = PQsocket(m_connection), .events = events, .revents = 0};
    m_hasTimedOut = ::poll(&socket, 1, int(deadline.remainingTime())) == 0;
    return !m_hasTimedOut && PQconsumeInput(m_connection) == 1;
}

// Waits for the query that was just sent, and returns the rows of its last statement.
Result<QByteArrayList> PostgresSession::collectRows(bool isSent) const
{
    if (!isSent)
        return fail();
    const QDeadlineTimer deadline(m_timeout);
    while (const int unsent = PQflush(m_connection)) {
        if (unsent < 0 || !waitForSocket(POLLIN | POLLOUT, deadline))
            return fail();
    }
    Result<QByteArrayList> rows;
    while (true) {
        while (PQisBusy(m_connection) == 1) {
            if (!waitForSocket(POLLIN, deadline))
                return rows ? fail() : rows;
        }
        const QueryResult result(PQgetResult(m_connection), PQclear);
        if (!result)
            return rows;
        if (!rows)
            continue;
        if (!succeeded(result)) {
            rows = fail(result.get());
            continue;
        }
        rows->clear();
        for (int row = 0; row < PQntuples(result.get()); ++row)
            rows->append(QByteArray(PQgetvalue(result.get(), row, 0), PQgetlength(result.get(), row, 0)));
    }
}

Result<void> PostgresSession::begin(const QByteArray &statements, std::chrono::seconds timeout)
{
    m_error.reset();
    m_timeout = timeout;
    return collectRows(PQsendQuery(m_connection, statements.constData()) == 1).transform([](const auto &) {});
}

Result<void> PostgresSession::commit()
{
    m_hasWarning = false;
    if (const auto done = execute("COMMIT"); !done)
        return std::unexpected(done.error());
    // If someone cancels the wait for the standby, PostgreSQL reports success with a warning.
    if (m_hasWarning)
        return failure(u"store.unavailable"_s,
                       u"PostgreSQL: the commit may not have reached the synchronous standby"_s);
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
    return collectRows(PQsendQueryParams(m_connection, statement, int(values.size()), nullptr, values.data(),
                                         lengths.data(), formats.data(), binary) == 1);
}

Result<qint64> PostgresSession::sizeOf(const QString &name) const
{
    return onlyRow(
               execute("SELECT length(bytes)::text FROM csis_state_files WHERE name = $1", {name.toUtf8()}),
               name)
        .transform([](const QByteArray &size) { return size.toLongLong(); });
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

// What a transaction sees may not be on the standby yet, and only a transaction that writes waits for it.
Result<void> PostgresSession::settle(const QString &name)
{
    const QString scratch = u"meta/settle/"_s + name;
    return replace(scratch, {}).and_then([&] { return remove(scratch); });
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
