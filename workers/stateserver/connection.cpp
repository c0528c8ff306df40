// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/connection.h"

#include "workers/stateserver/server.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSslSocket>

#include <sys/mman.h>
#include <sys/socket.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

constexpr qint64 readBuffer = 256 << 10;
constexpr qint64 slowestBytes = 16384; // a second; who is slower for long only keeps memory
constexpr qint64 checkedBody = 2 << 20;
constexpr int drainMs = 5000;
constexpr qsizetype smallAnswer = 4096; // a refusal gets through whatever the memory

QByteArrayView reasonOf(int status)
{
    switch (status) {
    case 200: return "OK";
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 409: return "Conflict";
    case 413: return "Content Too Large";
    case 414: return "URI Too Long";
    case 423: return "Locked";
    case 431: return "Request Header Fields Too Large";
    case 503: return "Service Unavailable";
    case 507: return "Insufficient Storage";
    default: return "Internal Server Error";
    }
}

QByteArray headOf(const statestore::Answer &answer, bool isLast)
{
    QByteArray head;
    head.reserve(256);
    head.append("HTTP/1.1 ").append(QByteArray::number(answer.status)).append(' ').append(reasonOf(answer.status));
    head.append("\r\nContent-Type: ").append(answer.contentType);
    head.append("\r\nCache-Control: no-store\r\nContent-Length: ").append(QByteArray::number(answer.body.size()));
    if (answer.status == 401)
        head.append("\r\nWWW-Authenticate: Basic realm=\"state\", charset=\"UTF-8\"");
    if (answer.status == 405)
        head.append("\r\nAllow: ").append(answer.allow);
    if (answer.retryAfter > 0)
        head.append("\r\nRetry-After: ").append(QByteArray::number(answer.retryAfter));
    if (isLast)
        head.append("\r\nConnection: close");
    return head.append("\r\n\r\n");
}

qint64 unsent(QTcpSocket *socket)
{
    const auto *secure = qobject_cast<QSslSocket *>(socket);
    return socket->bytesToWrite() + (secure ? secure->encryptedBytesToWrite() : 0);
}

// Qt's sockets cannot survive a failed allocation, so no body may take the last of the system's memory.
bool hasHeadroom()
{
    constexpr size_t headroom = 16 << 20;
    void *const spare = ::mmap(nullptr, headroom, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return spare != MAP_FAILED && ::munmap(spare, headroom) == 0;
}

statestore::Answer later(QString why)
{
    return {.status = 503, .retryAfter = 2, .note = std::move(why)};
}

} // namespace

Connection::Connection(QTcpSocket *socket, Server &server)
    : m_server(server), m_socket(socket), m_reader(server.settings().limits.largestState), m_deadline(server.settings().limits.idle)
{
    m_socket->setParent(this);
    m_socket->setReadBufferSize(readBuffer);
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    connect(m_socket, &QTcpSocket::readyRead, this, &Connection::advance);
    connect(m_socket, &QTcpSocket::bytesWritten, this, &Connection::written);
    if (auto *secure = qobject_cast<QSslSocket *>(m_socket))
        connect(secure, &QSslSocket::encryptedBytesWritten, this, &Connection::written);
    connect(m_socket, &QTcpSocket::disconnected, this, &Connection::gone);
    QMetaObject::invokeMethod(this, &Connection::advance, Qt::QueuedConnection); // for what came before we listened
}

void Connection::advance()
{
    try {
        readRequest();
    } catch (const std::bad_alloc &) {
        m_input.clear();
        m_reader.dropBody();
        m_isLast = true;
        if (m_phase == Phase::Reading)
            answer(statestore::outOfMemory());
        else
            end();
    }
}

void Connection::readRequest()
{
    if (m_phase == Phase::Draining) {
        m_socket->skip(m_socket->bytesAvailable());
        return;
    }
    if (m_phase != Phase::Reading)
        return; // what comes now waits in the socket
    QByteArray more = m_socket->readAll();
    const qsizetype received = more.size();
    if (m_input.isEmpty()) // as it is throughout a body, which is then not copied once more
        m_input = std::move(more);
    else
        m_input += more;
    while (m_phase == Phase::Reading) {
        const bool wasIdle = !m_reader.hasBegun();
        const RequestReader::Step step = m_reader.read(m_input);
        if (wasIdle && m_reader.hasBegun()) {
            m_clock.start();
            m_deadline = QDeadlineTimer(m_server.settings().limits.head);
            m_entry = m_server.logEntry(*m_socket);
        }
        if (const qint64 allocated = m_reader.bodyCapacity(); allocated > std::max(m_headroomAt, checkedBody)) {
            m_headroomAt = allocated;
            if (!hasHeadroom())
                throw std::bad_alloc();
        }
        switch (step) {
        case RequestReader::Step::NeedsMore:
            if (!m_entry.by.isEmpty())
                extend(received);
            if (!holdBody())
                answer(later(u"not enough memory for the request (limits.bodies_mb)"_s));
            return;
        case RequestReader::Step::HasHead: admit(); break;
        case RequestReader::Step::Refused: answer(m_reader.fault()); break;
        case RequestReader::Step::Done:
            m_entry.received = m_reader.body().size();
            dispatch();
            break;
        }
    }
}

void Connection::dispatch()
{
    if (m_admission.endpoint == statestore::Endpoint::Metrics)
        return answer(m_server.metrics());
    if (const auto known = m_server.remembered(m_admission)) {
        if (reserve(bytesToSend(*known), &Connection::dispatch))
            answer(*known);
        return;
    }
    if (!m_server.serve(m_admission, m_reader.body(), m_reserved, this))
        return answer(later(u"too many pending requests"_s));
    m_phase = Phase::Serving;
}

void Connection::needsMemory(qint64 bytes)
{
    if (m_isAway)
        return gone();
    if (reserve(bytes, &Connection::dispatch))
        dispatch();
}

// True if the bytes are reserved. Otherwise the request waits for them and then continues with `next`.
bool Connection::reserve(qint64 bytes, void (Connection::*next)())
{
    if (bytes <= std::max<qint64>(m_reserved, smallAnswer))
        return true;
    MemoryBudget &memory = m_server.memory();
    memory.release(std::exchange(m_reserved, 0));
    const auto resume = [this, bytes, next](bool isGranted) {
        m_reserved = isGranted ? bytes : 0;
        QMetaObject::invokeMethod(this, [this, isGranted, next] {
            if (m_phase != Phase::Queued)
                return; // the client disconnected
            if (!isGranted)
                return answer(later(u"timed out waiting for memory (limits.bodies_mb)"_s));
            m_phase = Phase::Reading;
            (this->*next)();
            advance();
        }, Qt::QueuedConnection);
    };
    if (!memory.takeOrWait({.owner = this, .bytes = bytes, .isWrite = m_admission.method != statestore::Method::Get, .resume = resume})) {
        m_phase = Phase::Queued;
        return false;
    }
    m_reserved = bytes;
    return true;
}

void Connection::releaseMemory()
{
    m_server.memory().leave(this);
    m_server.memory().release(std::exchange(m_held, 0) + std::exchange(m_reserved, 0));
}

// With TLS, an encrypted copy waits to be sent.
qint64 Connection::bytesToSend(const statestore::Answer &answer) const
{
    const int copies = qobject_cast<QSslSocket *>(m_socket) ? 2 : 1;
    return answer.body.size() <= smallAnswer ? 0 : std::min<qint64>(copies * answer.body.size(), m_server.memory().limit());
}

void Connection::admit()
{
    const statestore::RequestHead &head = m_reader.head();
    const auto match = statestore::matchRoute(head.method, head.target, m_server.settings().upperCase);
    if (!match)
        return answer(match.error());
    m_entry.route = match->route->name.toByteArray();
    if (match->route->endpoint == statestore::Endpoint::Health)
        return answer(m_server.health());
    m_entry.method = head.method;
    m_entry.path = match->path ? match->path->text() : QByteArray();
    m_entry.lockId = match->query.value("ID");
    auto admission = m_server.admit(head);
    if (!admission)
        return answer(std::move(admission.error()));
    m_admission = std::move(*admission);
    switch (m_server.check(m_admission, m_socket->peerAddress(), this)) {
    case Verdict::Right: return judge(true);
    case Verdict::Wrong: return judge(false);
    case Verdict::Busy: return answer(later(u"too many pending password checks"_s));
    case Verdict::Pending: m_phase = Phase::Checking;
    }
}

void Connection::judge(bool isRight)
{
    m_phase = Phase::Reading;
    if (!isRight)
        return answer(statestore::unauthorized(u"incorrect user name or password"_s));
    m_entry.by = m_admission.call.by;
    const auto resume = [this] { QMetaObject::invokeMethod(this, &Connection::leaveQueue, Qt::QueuedConnection); };
    if (m_server.uploads().enter(this, m_reader.bodySize(), resume))
        beginBody();
    else
        m_phase = Phase::Queued;
}

void Connection::leaveQueue()
{
    if (m_phase != Phase::Queued)
        return; // the client disconnected
    m_phase = Phase::Reading;
    beginBody();
    advance();
}

void Connection::beginBody()
{
    if (!reserve(m_reader.bodySize(), &Connection::beginBody))
        return;
    m_held = std::exchange(m_reserved, 0);
    m_moved = 0;
    m_moving.start();
    extend(0);
    if (m_reader.expectsContinue() && !m_reader.isWhole())
        m_socket->write("HTTP/1.1 100 Continue\r\n\r\n");
}

void Connection::checked(bool isRight)
{
    if (m_isAway)
        return gone();
    judge(isRight);
    advance();
}

void Connection::served(const statestore::Answer &given)
{
    answer(given);
    if (m_isAway)
        gone();
}

void Connection::answer(statestore::Answer given)
{
    m_server.uploads().leave(this);
    m_isLast = m_isLast || m_server.isStopping() || !m_reader.keepsConnection() || !m_reader.isWhole();
    if (given.body.isEmpty() && (given.status == 400 || given.status == 409 || given.status == 413))
        given.body = QJsonDocument(QJsonObject{{u"error"_s, given.note}}).toJson(QJsonDocument::Compact);
    // A state waits in memory until its reader has taken it, and he may be slow.
    const qint64 needed = m_isAway ? 0 : bytesToSend(given);
    if (needed <= m_reserved)
        m_server.memory().release(std::exchange(m_reserved, needed) - needed);
    else if (m_server.memory().take(needed - m_reserved))
        m_reserved = needed;
    else
        given = later(u"not enough memory for the response (limits.bodies_mb)"_s);
    if (!m_reader.isWhole()) { // the rest is drained, which takes time
        m_reader.dropBody();
        m_server.memory().release(std::exchange(m_held, 0));
    }
    if (m_entry.by.isEmpty())
        m_entry.user = m_server.claimedUser(m_reader.head());
    m_entry.took = std::chrono::microseconds(m_clock.nsecsElapsed() / 1000);
    if (m_reader.head().target != "/health")
        m_server.record(m_entry, given);
    if (m_isAway)
        return;
    m_phase = Phase::Answering;
    m_moved = 0;
    m_moving.start();
    extend(0);
    try {
        m_socket->write(headOf(given, m_isLast));
        if (m_reader.head().method != "HEAD") // the next answer would follow a body that nobody expects
            m_socket->write(given.body);
        m_socket->flush();
    } catch (const std::bad_alloc &) {
        end();
    }
}

void Connection::written(qint64 bytes)
{
    extend(bytes);
    if (m_phase != Phase::Answering || unsent(m_socket) > 0)
        return;
    if (!m_isLast)
        return beginNext();
    if (m_reader.isWhole())
        return m_socket->disconnectFromHost();
    // The client may still be sending. If we closed now, its system would throw away our answer.
    m_phase = Phase::Draining;
    if (!qobject_cast<QSslSocket *>(m_socket)) // TLS has its own goodbye
        ::shutdown(int(m_socket->socketDescriptor()), SHUT_WR);
    m_deadline = QDeadlineTimer(drainMs);
    m_input.clear();
    m_socket->skip(m_socket->bytesAvailable());
}

void Connection::beginNext()
{
    releaseMemory();
    m_reader.reset();
    m_headroomAt = 0;
    m_admission = {};
    m_entry = {};
    m_phase = Phase::Reading;
    m_deadline = QDeadlineTimer(m_server.settings().limits.idle);
    if (!m_input.isEmpty() || m_socket->bytesAvailable() > 0)
        QMetaObject::invokeMethod(this, &Connection::advance, Qt::QueuedConnection);
}

bool Connection::holdBody()
{
    const qint64 more = m_phase == Phase::Reading && !m_entry.by.isEmpty() ? m_reader.bodySize() - m_held : 0;
    if (more <= 0 || m_reader.bodySize() <= smallAnswer)
        return true;
    if (!m_server.memory().take(more))
        return false;
    m_held += more;
    return true;
}

// Bytes moved: that gives more time, but not for ever to who sends one now and then.
void Connection::extend(qint64 bytes)
{
    m_moved += bytes;
    const std::chrono::milliseconds stalled = m_server.settings().limits.stalled;
    const std::chrono::milliseconds all = stalled + std::chrono::milliseconds(m_moved * 1000 / slowestBytes - (m_moving.isValid() ? m_moving.elapsed() : 0));
    m_deadline = QDeadlineTimer(std::min(stalled, all));
}

void Connection::checkTime()
{
    const bool waitsForUs = m_phase == Phase::Checking || m_phase == Phase::Queued || m_phase == Phase::Serving;
    if (!waitsForUs && m_deadline.hasExpired())
        end();
}

void Connection::endSoon()
{
    m_isLast = true;
    if (isIdle())
        end();
}

void Connection::end()
{
    m_socket->abort();
    gone();
}

void Connection::gone()
{
    const bool isWaitedFor = !m_isAway && (m_phase == Phase::Checking || m_phase == Phase::Serving);
    m_isAway = true;
    if (isWaitedFor || m_phase == Phase::Ended)
        return; // who works for it comes back here
    m_phase = Phase::Ended;
    m_server.uploads().leave(this);
    releaseMemory();
    Q_EMIT ended();
}

} // namespace csis::stateserver
