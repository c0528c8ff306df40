// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/server.h"

#include "core/statestore/management.h"
#include "workers/stateserver/connection.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/listener.h"
#include "workers/stateserver/startup.h"

#include <QCryptographicHash>
#include <QFile>
#include <QThread>

#include <algorithm>
#include <cstdio>
#include <latch>
#include <memory>

#include <fcntl.h>
#include <malloc.h>
#include <sys/resource.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr int mostServing = 1024;
constexpr int mostChecking = 64;
constexpr int mostCheckingOfOne = 8; // who guesses leaves room for others
constexpr qsizetype readStatesBytes = 64 << 20; // in memory
constexpr int workerThreads = 32; // they wait for the disk most of the time
constexpr int otherFiles = 64 + 3 * workerThreads; // descriptors beside those of clients: a thread has up to three open
constexpr rlim_t mostFiles = 1 << 24;
constexpr int sweepMs = 1000;
constexpr qint64 unreservedBytes = 512 << 10; // that a worker may use without asking

secrets::SecretBytes randomKey(Random &random)
{
    secrets::SecretBytes key(32);
    random.fill(key);
    return key;
}

// By default, glibc returns medium buffers to the kernel after each request and keeps large ones in every thread's arena.
void tuneAllocator()
{
#ifdef __GLIBC__
    ::mallopt(M_ARENA_MAX, 4);
    ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
    ::mallopt(M_TRIM_THRESHOLD, 16 << 20);
#endif
}

// How many files clients may keep open. The system allows more when asked, and the disk needs some whatever clients do.
int filesForClients()
{
    rlimit limit = {};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    limit.rlim_cur = limit.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &limit);
    ::getrlimit(RLIMIT_NOFILE, &limit);
    return std::max(1, int(std::min(limit.rlim_cur, mostFiles)) - otherFiles);
}

// A thread needs a file to start, and where there is none Qt ends the program. So all of them start now, and stay.
void startThreads(QThreadPool &pool)
{
    pool.setExpiryTimeout(-1);
    const auto all = std::make_shared<std::latch>(pool.maxThreadCount() + 1);
    for (int i = 0; i < pool.maxThreadCount(); ++i)
        pool.start([all] { all->arrive_and_wait(); });
    all->arrive_and_wait();
}

} // namespace

Result<process::FileLock> takeStore(const statestore::ServerSettings &settings)
{
    auto lock = process::FileLock::take(settings.data + u"/server.lock"_s, 0);
    if (!lock && lock.error().id == "lock.timeout"_L1)
        return failure(u"server.running"_s, u"a running state server uses %1; stop it first"_s.arg(settings.data));
    return lock;
}

Server::Server(statestore::ServerSettings settings, statestore::KeyRing keys, process::FileLock lock, std::unique_ptr<Store> store)
    : m_settings(std::move(settings)), m_keys(std::move(keys)), m_lock(std::move(lock)), m_store(std::move(store)),
      m_front(m_settings.access, m_settings.idSecret, m_settings.upperCase),
      m_passwords(m_settings, m_random, &Server::say), m_verdicts(randomKey(m_random)), m_memory(m_settings.limits.bodiesAtOnce),
      m_commandLog(m_settings), m_health([this] { return probe(); })
{
    tuneAllocator();
    if (m_settings.vault.managesPassword())
        m_vaultPassword.emplace(m_settings.vault, &Server::say);
    // Handshakes get at most half of what there is.
    const int files = filesForClients();
    const int securePorts = int(std::ranges::count_if(m_settings.listen, [](const auto &one) { return !one.isPlain(); }));
    m_handshakes = securePorts > 0 ? std::min(Listener::mostWaiting, files / 2 / securePorts) : 0;
    m_settings.limits.connections = std::min(m_settings.limits.connections, files - securePorts * m_handshakes);
    m_read.setMaxCost(std::min<qint64>(readStatesBytes, m_settings.limits.bodiesAtOnce / 2));
    m_workers.setMaxThreadCount(workerThreads);
    // Guessed passwords cost time; they must not take it from those who are known.
    m_checkers.setMaxThreadCount(std::max(1, QThread::idealThreadCount() / 2));
    m_checkers.setThreadPriority(QThread::LowestPriority);
    startThreads(m_workers);
    startThreads(m_checkers);
    connect(&m_sweeper, &QTimer::timeout, this, &Server::sweep);
    m_sweeper.start(sweepMs);
}

Server::~Server()
{
    m_listeners.clear();
    m_workers.waitForDone();
    m_checkers.waitForDone();
    const QSet<Connection *> left = std::exchange(m_connections, {});
    for (Connection *connection : left) {
        connection->disconnect(this);
        delete connection;
    }
}

Result<std::unique_ptr<Server>> Server::start(statestore::ServerSettings settings)
{
    for (const statestore::ListenSettings &one : std::as_const(settings.listen)) {
        if (const auto fit = Listener::check(one); !fit)
            return std::unexpected(fit.error());
    }
    auto lock = takeStore(settings);
    if (!lock)
        return std::unexpected(lock.error());
    auto store = openStore(settings, StoreUser::Server);
    if (!store)
        return std::unexpected(store.error());
    auto keys = prepareStore(settings, **store);
    if (!keys)
        return std::unexpected(keys.error());
    std::ignore = (*store)->read([&settings](statestore::Storage &storage) {
        for (const QString &problem : statestore::lostStates(storage).values() + statestore::unreachableStates(storage, settings.access, settings.upperCase))
            say(problem);
    });
    (*store)->startServing();
    std::unique_ptr<Server> server(new Server(std::move(settings), std::move(*keys), std::move(*lock), std::move(*store)));
    const QByteArrayList users = server->m_passwords.current().users();
    for (const QByteArray &user : users) {
        if (!server->m_front.rules().knows(user))
            say(u"user %1 is in no access rule and cannot sign in"_s.arg(QString::fromUtf8(user)));
    }
    const auto isGiven = [&server](const QByteArray &user) { return !server->m_settings.ownPasswords.contains(QString::fromUtf8(user)); };
    if (!server->m_settings.passwords.isEmpty() && std::ranges::none_of(users, isGiven))
        return failure(u"server.no-users"_s, u"%1 contains no valid user; add one with 'password'"_s.arg(server->m_settings.passwords));
    server->openLog();
    for (const statestore::ListenSettings &one : std::as_const(server->m_settings.listen)) {
        auto listener = Listener::open(one, server->m_handshakes);
        if (!listener)
            return std::unexpected(listener.error());
        connect(listener->get(), &Listener::connected, server.get(), &Server::accept);
        connect(listener->get(), &Listener::rejected, server.get(), &Server::recordRejection);
        server->m_listeners.push_back(std::move(*listener));
    }
    return server;
}

void Server::say(const QString &message)
{
    std::fputs((message + u'\n').toUtf8().constData(), stderr);
}

QStringList Server::addresses() const
{
    QStringList addresses;
    for (const auto &listener : m_listeners)
        addresses.append(listener->address());
    return addresses;
}

void Server::openLog()
{
    if (m_settings.log.isEmpty())
        return;
    Descriptor file(::open(QFile::encodeName(m_settings.log).constData(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0640));
    if (file)
        m_log = std::move(file);
    else
        say(u"the log %1 cannot be opened: %2"_s.arg(m_settings.log, qt_error_string(errno)));
}

void Server::reload()
{
    openLog();
    m_passwords.reload();
    for (const auto &listener : m_listeners) {
        if (const auto loaded = listener->reload(); !loaded)
            say(loaded.error().message);
    }
}

void Server::accept(QTcpSocket *socket)
{
    if (m_connections.size() >= m_settings.limits.connections) {
        const auto idle = std::ranges::find_if(m_connections, &Connection::isIdle);
        if (idle == m_connections.end()) {
            recordRejection(socket->peerAddress(), {}, u"too many connections (limits.connections)"_s);
            socket->abort();
            socket->deleteLater();
            return;
        }
        (*idle)->end(); // it has nothing under way, and its client connects anew by itself
    }
    auto *connection = new Connection(socket, *this);
    m_connections.insert(connection);
    connect(connection, &Connection::ended, this, [this, connection] {
        m_connections.remove(connection);
        connection->deleteLater();
        if (m_isStopping && m_connections.isEmpty())
            Q_EMIT stopped();
    });
}

void Server::sweep()
{
    const QSet<Connection *> all = m_connections;
    for (Connection *connection : all)
        connection->checkTime();
    m_uploads.relieve();
    for (const auto &listener : m_listeners) {
        if (const auto loaded = listener->reloadIfChanged(); !loaded)
            say(loaded.error().message);
    }
    m_memory.expire(2 * m_settings.limits.stalled); // after which every stalled client has been dropped
    writeLog(m_commandLog.takeNewLines());
    const Result<void> now = status();
    if (const QString problem = now ? QString() : now.error().id; std::exchange(m_reportedProblem, problem) != problem)
        say(now ? u"the server is healthy again"_s : u"the server is unhealthy: "_s + now.error().message);
    if (m_isStopping && m_stopBy.hasExpired())
        Q_EMIT stopped();
}

void Server::stop()
{
    m_isStopping = true;
    m_stopBy = QDeadlineTimer(m_settings.limits.stop);
    for (const auto &listener : m_listeners)
        listener->close();
    const QSet<Connection *> all = m_connections;
    for (Connection *connection : all)
        connection->endSoon();
    if (all.isEmpty())
        Q_EMIT stopped();
}

std::expected<statestore::Admission, statestore::Answer> Server::admit(const statestore::RequestHead &head)
{
    if (m_vaultPassword)
        m_passwords.setVaultHash(m_vaultPassword->hash());
    return m_front.admit(head, m_passwords.current());
}

Verdict Server::check(const statestore::Admission &admission, const QHostAddress &peer, Connection *connection)
{
    const auto now = std::chrono::steady_clock::now();
    if (const auto known = m_verdicts.find(admission.credential, admission.hash, now))
        return *known ? Verdict::Right : Verdict::Wrong;
    // Parallel jobs that start together with the same password share one check.
    const QByteArray key = QCryptographicHash::hash(admission.hash + admission.credential.user + ':' + admission.credential.password, QCryptographicHash::Sha256);
    if (const auto running = m_awaitingCheck.find(key); running != m_awaitingCheck.end()) {
        running->append(connection);
        return Verdict::Pending;
    }
    if (m_checking >= mostChecking || m_checkingOf.value(peer) >= mostCheckingOfOne)
        return Verdict::Busy;
    ++m_checking;
    ++m_checkingOf[peer];
    m_awaitingCheck.insert(key, {connection});
    m_checkers.start([this, key, peer, credential = admission.credential, hash = admission.hash] {
        const bool isRight = statestore::isPassword(credential, hash);
        QMetaObject::invokeMethod(this, [=, this] {
            --m_checking;
            if (--m_checkingOf[peer] == 0)
                m_checkingOf.remove(peer);
            m_verdicts.insert(credential, hash, isRight, std::chrono::steady_clock::now());
            for (Connection *waiting : m_awaitingCheck.take(key))
                waiting->checked(isRight);
        }, Qt::QueuedConnection);
    });
    return Verdict::Pending;
}

std::optional<statestore::Answer> Server::remembered(const statestore::Admission &admission) const
{
    const ReadState *read = admission.readsState() ? m_read.object(admission.call.id) : nullptr;
    if (!read || read->path != admission.call.path.text() || read->stamp != m_store->stampOf(admission.call.id))
        return std::nullopt;
    return statestore::Answer{.body = read->body};
}

// The peak while a state is read: the file, its plaintext, and for a diff or rollback what they are parsed into.
qint64 Server::bytesToRead(const statestore::Admission &admission, const statestore::Storage &storage) const
{
    int copies = 0;
    if (admission.readsState())
        copies = m_settings.store == statestore::StoreKind::Directory ? 2 : 3;
    else if (admission.endpoint == statestore::Endpoint::Diff || admission.endpoint == statestore::Endpoint::Rollback)
        copies = 10;
    return copies == 0 ? 0 : std::min(copies * storage.sizeOf(statestore::States::fileOf(admission.call.id)).value_or(0), m_memory.limit());
}

// Runs on a worker thread.
Server::Outcome Server::execute(const statestore::Admission &admission, QByteArrayView body, qint64 reserved)
{
    statestore::Answer answer;
    qint64 neededBytes = 0;
    const auto work = [&](statestore::Storage &storage) {
        if (const qint64 bytes = bytesToRead(admission, storage); bytes > std::max(reserved, unreservedBytes)) {
            neededBytes = bytes;
            return;
        }
        const auto key = admission.method == statestore::Method::Post ? sharedKey(m_settings, storage, m_keys) : nullptr;
        if (!key) {
            answer = {.status = 503, .retryAfter = 5, .note = key.error().message};
            return;
        }
        statestore::Service service(storage, m_keys, m_random, m_clock, {m_settings.versions, m_settings.writeWithoutLock, m_settings.writesNeverLocked, *key},
                                    m_settings.forceUnlock);
        answer = admission.endpoint == statestore::Endpoint::Backend ? service.serve(admission, body)
                                                                     : statestore::Management(service).serve(admission, m_settings.access);
    };
    const auto done = admission.method == statestore::Method::Get ? m_store->read(work) : m_store->write(admission.call.id, work);
    if (answer.status == 500)
        m_keyProbe.requestScan();
    if (done)
        return {answer, neededBytes};
    if (done.error().id.startsWith("store."_L1))
        return {{.status = 503, .retryAfter = 5, .note = done.error().message}};
    return {statestore::trouble(done.error())};
}

// Runs on the monitor's thread. The keys are in memory, but without their file no restart or backup would work.
Result<void> Server::probe()
{
    Result<void> shared;
    const auto usable = m_store->probe([&](statestore::Storage &storage) { shared = m_keyProbe.check(m_settings, storage, m_keys); });
    if (!usable && usable.error().id == "store.unavailable"_L1)
        m_keyProbe.requestScan(); // a scan may have been cut short
    return usable.and_then([&] { return shared; }).and_then([this]() -> Result<void> {
        const auto keys = readKeys(m_settings);
        if (keys && keys->find(m_keys.active().id))
            return {};
        return failure(u"server.key"_s, keys ? u"the key in use is no longer in %1; put it back before a restart"_s.arg(m_settings.keyFile) : keys.error().message);
    });
}

QDateTime Server::certificateExpiry() const
{
    QDateTime earliest;
    for (const auto &listener : m_listeners) {
        if (listener->expiry().isValid() && (!earliest.isValid() || listener->expiry() < earliest))
            earliest = listener->expiry();
    }
    return earliest;
}

Result<void> Server::status() const
{
    return m_health.status().and_then([this]() -> Result<void> {
        if (const QDateTime expiry = certificateExpiry(); expiry.isValid() && expiry < QDateTime::currentDateTimeUtc())
            return failure(u"listen.certificate"_s, u"a certificate expired at %1; renew it"_s.arg(expiry.toString(Qt::ISODate)));
        return {};
    });
}

statestore::Answer Server::health() const
{
    const Result<void> now = status();
    if (now)
        return {.body = R"({"status":"ok"})"};
    // Anyone can ask, so the details are only in the server's messages.
    static const QHash<QString, QByteArray> causes{{u"storage.full"_s, "the disk is full"}, {u"store.lost"_s, "the store is missing"},
                                                   {u"server.key"_s, "a key is missing"}, {u"server.memory"_s, "out of memory"},
                                                   {u"listen.certificate"_s, "a certificate has expired"}};
    const bool isDisk = m_settings.store == statestore::StoreKind::Directory;
    return {.status = 503, .body = R"({"status":")" + causes.value(now.error().id, isDisk ? "the disk fails" : "the database is unavailable") + R"("})"};
}

statestore::Answer Server::metrics() const
{
    const Result<void> probed = m_health.status();
    const bool lacksKey = !probed && probed.error().id == "server.key"_L1;
    QList<statestore::Metrics::Gauge> gauges{{"store_up", "Whether the store accepts writes.", probed || lacksKey ? 1 : 0},
                                             {"healthy", "Whether /health returns 200.", status() ? 1 : 0},
                                             {"connections", "Open client connections.", m_connections.size()},
                                             {"buffered_bytes", "Bytes reserved for request and response bodies.", m_memory.used()},
                                             {"requests_waiting", "Requests that are waiting for limits.bodies_mb.", m_memory.waiting()},
                                             {"uploads_waiting", "Uploads that are waiting for memory.", m_uploads.waiting()}};
    if (const QDateTime expiry = certificateExpiry(); expiry.isValid())
        gauges.append({"certificate_expiry_timestamp_seconds", "When the first certificate in use expires.", expiry.toSecsSinceEpoch()});
    if (m_vaultPassword)
        gauges.append({"vault_up", "Whether the last password refresh succeeded.", m_vaultPassword->isReachable() ? 1 : 0});
    return {.body = m_metrics.render(gauges), .contentType = "text/plain; version=0.0.4; charset=utf-8"};
}

bool Server::serve(const statestore::Admission &admission, QByteArrayView body, qint64 reserved, Connection *connection)
{
    if (m_serving >= mostServing)
        return false;
    ++m_serving;
    m_workers.start([this, connection, admission, body, reserved] {
        Outcome outcome;
        FileStamp stamp; // from before the read: a state that is written meanwhile has another
        try {
            if (admission.readsState())
                stamp = m_store->stampOf(admission.call.id);
            outcome = execute(admission, body, reserved);
        } catch (const std::bad_alloc &) {
            outcome.answer = statestore::outOfMemory();
        } catch (const std::exception &error) {
            outcome.answer = statestore::refusal(500, QString::fromUtf8(error.what()));
        }
        QMetaObject::invokeMethod(connection, [this, connection, outcome = std::move(outcome), stamp, call = admission.call, method = admission.method] {
            --m_serving;
            if (outcome.neededBytes > 0)
                return connection->needsMemory(outcome.neededBytes);
            const statestore::Answer &answer = outcome.answer;
            if (stamp.node != 0 && answer.status == 200)
                m_read.insert(call.id, new ReadState{stamp, call.path.text(), answer.body}, answer.body.size() + 1);
            if (method != statestore::Method::Get)
                m_read.remove(call.id);
            connection->served(answer);
        }, Qt::QueuedConnection);
    });
    return true;
}

QByteArray Server::claimedUser(const statestore::RequestHead &head) const
{
    const auto credential = statestore::readCredential(head.authorization);
    if (!credential)
        return {};
    return m_front.rules().knows(credential->user) || m_passwords.has(credential->user) ? credential->user.left(128) : "(unknown)"_ba;
}

void Server::recordRejection(const QHostAddress &peer, const QString &certificate, const QString &reason)
{
    record({.at = statestore::timeText(m_clock.now()), .peer = peer.toString().toLatin1(), .route = "connect", .certificate = certificate},
           statestore::refusal(403, reason));
}

statestore::LogEntry Server::logEntry(const QTcpSocket &socket) const
{
    return {.at = statestore::timeText(m_clock.now()), .peer = socket.peerAddress().toString().toLatin1()};
}

void Server::record(const statestore::LogEntry &entry, const statestore::Answer &answer)
{
    m_metrics.count(entry.route.isEmpty() ? "invalid"_ba : entry.route, answer.status, entry.took);
    writeLog(statestore::logLine(entry, answer) + '\n');
}

void Server::writeLog(const QByteArray &lines)
{
    // The log's disk may be full.
    if (!lines.isEmpty() && ::write(m_log ? m_log.get() : STDOUT_FILENO, lines.constData(), size_t(lines.size())) != lines.size())
        std::fputs(lines.constData(), stderr);
}

} // namespace csis::stateserver
