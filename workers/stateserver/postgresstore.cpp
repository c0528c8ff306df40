// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/postgresstore.h"

#include "workers/net/transfer.h"
#include "workers/stateserver/asowner.h"

#include <QDirIterator>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr const char *beginReading = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";

// READ COMMITTED lets each statement see what the previous holder of the advisory lock committed.
QByteArray beginWriting(const QByteArray &id)
{
    const QByteArray lockSpace = QByteArray::number(0x63736973); // "csis"; key -1 in it is the whole store
    const QByteArray opening = "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '60s';"
                               "SELECT set_config('synchronous_commit', 'on', true) "
                               "WHERE current_setting('synchronous_commit') = 'off';";
    if (id.isEmpty())
        return opening + "SELECT pg_advisory_xact_lock(" + lockSpace + ", -1)";
    // The timeout frees the state if this server freezes or loses its network.
    return opening + "SET LOCAL idle_in_transaction_session_timeout = '30s';" +
           "SELECT pg_advisory_xact_lock_shared(" + lockSpace + ", -1);" + "SELECT pg_advisory_xact_lock(" +
           lockSpace + ", " + QByteArray::number(id.left(7).toInt(nullptr, 16)) + ')';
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
    std::unique_ptr<PostgresStore> store(new PostgresStore(settings, user));
    if (const auto created = store->transact(beginWriting({}), createTable); !created)
        return std::unexpected(created.error());
    return store;
}

Result<std::unique_ptr<PostgresSession>> PostgresStore::begin(const QByteArray &opening)
{
    std::unique_lock guard(m_mutex);
    if (!m_idle.empty()) {
        auto session = std::move(m_idle.back());
        m_idle.pop_back();
        guard.unlock();
        const auto begun = session->begin(opening);
        if (begun)
            return session;
        if (session->isConnected())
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
    if (const auto begun = session ? (*session)->begin(opening) : Result<void>(); !begun)
        return std::unexpected(begun.error());
    return session;
}

Result<void> PostgresStore::transact(const QByteArray &opening,
                                     const std::function<Result<void>(PostgresSession &)> &body)
{
    if (!m_freeConnections.tryAcquire(1, std::chrono::seconds(30)))
        return failure(u"store.unavailable"_s,
                       u"all PostgreSQL connections are busy (postgresql.connections)"_s);
    const QSemaphoreReleaser releaser(m_freeConnections);
    auto session = begin(opening);
    if (!session)
        return std::unexpected(session.error());
    if (const auto done = body(**session).and_then([&] { return (*session)->execute("COMMIT"); }); !done)
        return std::unexpected(done.error()); // closing the connection rolls back
    const std::lock_guard guard(m_mutex);
    m_idle.push_back(std::move(*session));
    return {};
}

Result<void> PostgresStore::run(const QByteArray &opening, const Work &work)
{
    return transact(opening, [&](PostgresSession &session) {
        // Another node can migrate the states away while this server runs.
        const auto usable = m_user == StoreUser::Migration ? Result<void>() : checkNotMigrated(session);
        return usable.transform([&] { work(session); });
    });
}

Result<void> PostgresStore::read(const Work &work)
{
    return run(beginReading, work);
}

Result<void> PostgresStore::write(const QByteArray &id, const Work &work)
{
    return run(beginWriting(id), work);
}

bool PostgresStore::isHealthy()
{
    return read([](statestore::Storage &) {}).has_value();
}

Result<void> PostgresStore::exportTo(const QString &directory)
{
    return transact(beginReading, [&](PostgresSession &session) { return exportRows(session, directory); });
}

Result<QString> PostgresStore::replaceWith(ArchiveFolder &snapshot)
{
    auto saved = ArchiveFolder::make(m_data);
    if (!saved)
        return std::unexpected(saved.error());
    QString previous;
    const auto done = transact(beginWriting({}), [&](PostgresSession &session) {
        if (auto kept = exportRows(session, saved->path()).and_then([&] { return saved->handOver(); }); !kept)
            return kept;
        if (!QDir(saved->path()).isEmpty())
            previous = saved->keepAs(previousStoreFolder(m_data));
        return importRows(session, snapshot.path());
    });
    return done.transform([&] { return previous; });
}

} // namespace csis::stateserver
