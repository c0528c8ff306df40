// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/postgresstore.h"

#include "workers/net/transfer.h"
#include "workers/stateserver/asowner.h"

#include <QDirIterator>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

// A restore replaces every row with one statement.
constexpr int restoreTimeoutFactor = 30;

Result<void> checkWritable(const PostgresSession &session)
{
    const auto problem = session.execute(R"(SELECT CASE
        WHEN pg_is_in_recovery() OR current_setting('default_transaction_read_only')::boolean
            THEN 'the database is read-only'
        WHEN EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = current_database()
                     AND clock_timestamp() - query_start > interval '5 seconds')
            THEN 'commits are waiting for a synchronous standby'
        ELSE '' END)");
    if (!problem)
        return std::unexpected(problem.error());
    if (!problem->value(0).isEmpty())
        return failure(u"store.unavailable"_s, u"PostgreSQL: "_s + QString::fromUtf8(problem->front()));
    return {};
}

Result<void> createTable(PostgresSession &session)
{
    // Ciphertext does not compress, and uncompressed values let substr() fetch only a header.
    return session
        .execute(R"(DO $$ BEGIN
        IF to_regclass('csis_state_files') IS NULL THEN
            CREATE TABLE csis_state_files (
                name text COLLATE "C" PRIMARY KEY, bytes bytea NOT NULL, written_at timestamptz NOT NULL);
            ALTER TABLE csis_state_files ALTER bytes SET STORAGE EXTERNAL;
        END IF;
    END $$)")
        .transform([](const auto &) {});
}

Result<void> exportRows(const PostgresSession &session, const QString &directory)
{
    const auto names = session.execute("SELECT name FROM csis_state_files");
    if (!names)
        return std::unexpected(names.error());
    for (const QByteArray &row : *names) {
        const QString name = QString::fromUtf8(row);
        if (!belongsInSnapshot(name))
            continue;
        const auto bytes = session.read(name);
        if (!bytes)
            return std::unexpected(bytes.error());
        QFile file(directory + u'/' + name);
        QDir().mkpath(QFileInfo(file).path());
        if (!file.open(QIODevice::WriteOnly) || file.write(*bytes) != bytes->size() || !file.flush())
            return failure(u"backup.folder"_s,
                           u"cannot write %1: %2"_s.arg(file.fileName(), file.errorString()));
    }
    return {};
}

Result<void> importRows(PostgresSession &session, const QString &directory)
{
    Result<void> done = session.execute("DELETE FROM csis_state_files").transform([](const auto &) {});
    QDirIterator entries(directory, QDir::Files, QDirIterator::Subdirectories);
    while (done && entries.hasNext()) {
        const QString path = entries.next();
        done = net::readWholeFile(path).and_then([&](const QByteArray &bytes) {
            return session.replace(path.sliced(directory.size() + 1), bytes);
        });
    }
    return done;
}

} // namespace

PostgresStore::PostgresStore(const statestore::ServerSettings &settings, StoreUser user)
    : m_settings(settings.postgreSql), m_data(settings.data), m_user(user),
      m_freeConnections(m_settings.connections)
{
}

Result<std::unique_ptr<Store>> PostgresStore::open(const statestore::ServerSettings &settings, StoreUser user)
{
    if (settings.postgreSql.connection.isEmpty())
        return failure(u"store.unavailable"_s, u"no database is configured; set postgresql.connection"_s);
    return std::unique_ptr<Store>(new PostgresStore(settings, user));
}

PostgresStore::Opening PostgresStore::reading() const
{
    const std::chrono::seconds timeout(m_settings.timeoutSeconds);
    return {.statements = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL lock_timeout = " +
                          QByteArray::number(std::chrono::milliseconds(timeout).count()),
            .timeout = timeout};
}

// READ COMMITTED lets each statement see what the previous holder of the advisory lock committed.
PostgresStore::Opening PostgresStore::writing(const QByteArray &id) const
{
    const std::chrono::seconds timeout(m_settings.timeoutSeconds);
    const QByteArray lockSpace = QByteArray::number(0x63736973); // "csis"; key -1 in it is the whole store
    QByteArray statements = "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = " +
                            QByteArray::number(std::chrono::milliseconds(timeout).count()) +
                            "; SET LOCAL client_min_messages = warning;"
                            "SELECT set_config('synchronous_commit', 'on', true) "
                            "WHERE current_setting('synchronous_commit') IN ('off', 'local');";
    if (id.isEmpty()) {
        statements += "SELECT pg_advisory_xact_lock(" + lockSpace + ", -1)";
    } else {
        // The timeout frees the state if this server freezes or loses its network.
        statements += "SET LOCAL idle_in_transaction_session_timeout = '30s';"
                      "SELECT pg_advisory_xact_lock_shared(" +
                      lockSpace + ", -1); SELECT pg_advisory_xact_lock(" + lockSpace + ", " +
                      QByteArray::number(id.left(7).toInt(nullptr, 16)) + ')';
    }
    return {.statements = statements, .timeout = timeout};
}

Result<bool> PostgresStore::exists()
{
    bool found = false;
    const auto done = transact(reading(), [&found](PostgresSession &session) {
        return session.execute("SELECT 'yes' WHERE to_regclass('csis_state_files') IS NOT NULL")
            .transform([&found](const QByteArrayList &rows) { found = !rows.isEmpty(); });
    });
    return done.transform([&found] { return found; });
}

Result<void> PostgresStore::create()
{
    return transact(writing({}), createTable);
}

Result<std::unique_ptr<PostgresSession>> PostgresStore::begin(const Opening &opening)
{
    std::unique_lock guard(m_mutex);
    if (!m_idle.empty()) {
        auto session = std::move(m_idle.back());
        m_idle.pop_back();
        guard.unlock();
        const auto begun = session->begin(opening.statements, opening.timeout);
        if (begun)
            return session;
        if (session->isConnected() || session->hasTimedOut())
            return std::unexpected(begun.error());
        guard.lock();
        m_idle.clear(); // the database restarted, so the other connections are dead too
    }
    guard.unlock();
    const auto password =
        m_settings.passwordFile.isEmpty() ? QByteArray() : net::readWholeFile(m_settings.passwordFile);
    if (!password)
        return std::unexpected(password.error());
    const AsOwner owner(m_user == StoreUser::Server ? QString() : m_data); // for peer authentication
    auto session = PostgresSession::connect(m_settings.connection, password->trimmed());
    if (const auto begun = session ? (*session)->begin(opening.statements, opening.timeout) : Result<void>();
        !begun)
        return std::unexpected(begun.error());
    return session;
}

Result<void> PostgresStore::transactNow(const Opening &opening, const Body &body)
{
    auto session = begin(opening);
    if (!session)
        return std::unexpected(session.error());
    if (auto done = body(**session).and_then([&] { return (*session)->commit(); }); !done) {
        if (done.error().id == "storage.full"_L1)
            m_fullUntil = std::chrono::steady_clock::now() + std::chrono::minutes(1);
        return done; // closing the connection rolls back
    }
    const std::lock_guard guard(m_mutex);
    m_idle.push_back(std::move(*session));
    return {};
}

Result<void> PostgresStore::transact(const Opening &opening, const Body &body)
{
    if (!m_freeConnections.tryAcquire(1, opening.timeout))
        return failure(u"store.unavailable"_s,
                       u"all PostgreSQL connections are busy (postgresql.connections)"_s);
    const QSemaphoreReleaser releaser(m_freeConnections);
    return transactNow(opening, body);
}

Result<void> PostgresStore::runChecked(PostgresSession &session, const Work &work) const
{
    // Another node can migrate the states away while this server runs.
    const auto usable = m_user == StoreUser::Migration ? Result<void>() : checkNotMigrated(session);
    return usable.and_then([&] { return checkId(session); }).transform([&] { work(session); });
}

Result<void> PostgresStore::read(const Work &work)
{
    return transact(reading(), [&](PostgresSession &session) { return runChecked(session, work); });
}

Result<void> PostgresStore::write(const QByteArray &id, const Work &work)
{
    return transact(writing(id), [&](PostgresSession &session) { return runChecked(session, work); });
}

Result<void> PostgresStore::probe(const Work &work)
{
    if (std::chrono::steady_clock::now() < m_fullUntil.load())
        return failure(u"storage.full"_s, u"PostgreSQL: the disk is full"_s);
    // Outside the pool, because a server that is merely busy is healthy.
    return transactNow(reading(), [&](PostgresSession &session) {
        return runChecked(session, work).and_then([&] { return checkWritable(session); });
    });
}

Result<void> PostgresStore::exportTo(const QString &directory)
{
    return transact(reading(), [&](PostgresSession &session) {
        return checkId(session).and_then([&] { return exportRows(session, directory); });
    });
}

Result<QString> PostgresStore::replaceWith(ArchiveFolder &snapshot, const Merge &merge)
{
    auto saved = ArchiveFolder::make(m_data);
    if (!saved)
        return std::unexpected(saved.error());
    QString previous;
    Opening opening = writing({});
    opening.timeout *= restoreTimeoutFactor;
    const auto done = transact(opening, [&](PostgresSession &session) {
        auto kept = createTable(session)
                        .and_then([&] { return merge ? merge(session) : Result<void>(); })
                        .and_then([&] { return exportRows(session, saved->path()); })
                        .and_then([&] { return saved->handOver(); });
        if (!kept)
            return kept;
        if (!QDir(saved->path()).isEmpty())
            previous = saved->keepAs(previousStoreFolder(m_data));
        return importRows(session, snapshot.path());
    });
    return done.transform([&] { return previous; });
}

} // namespace csis::stateserver
