// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/accesslog.h"
#include "workers/stateserver/requestreader.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTcpSocket>

namespace csis::stateserver {

class Server;

/// One client. It is asked for one request after the other; whoever is slow loses the connection, nobody waits for him.
class Connection : public QObject
{
    Q_OBJECT
public:
    /// Takes the socket.
    Connection(QTcpSocket *socket, Server &server);

    /// True between two requests.
    bool isIdle() const { return m_phase == Phase::Reading && !m_reader.hasBegun(); }
    /// Ends the connection when its time is over.
    void checkTime();
    /// Ends it after the request that is being served; at once when there is none.
    void endSoon();
    /// Ends it now.
    void end();

    /// The password of the request turned out right or wrong.
    void checked(bool isRight);
    /// The request was served.
    void served(const statestore::Answer &answer);
    /// The request can be served once this much memory is reserved for it.
    void needsMemory(qint64 bytes);

Q_SIGNALS:
    /// Nothing of it is needed any more.
    void ended();

private:
    enum class Phase { Reading, Checking, Queued, Serving, Answering, Draining, Ended };

    void advance();
    void readRequest();
    void dispatch();
    bool reserve(qint64 bytes, void (Connection::*next)());
    void releaseMemory();
    qint64 bytesToSend(const statestore::Answer &answer) const;
    void admit();
    void judge(bool isRight);
    void beginBody();
    void leaveQueue();
    void answer(statestore::Answer answer);
    void written(qint64 bytes);
    void gone();
    void extend(qint64 bytes);
    bool holdBody();
    void beginNext();

    Server &m_server;
    QTcpSocket *m_socket;
    RequestReader m_reader;
    QByteArray m_input;
    Phase m_phase = Phase::Reading;
    bool m_isLast = false;  ///< no further request is read
    bool m_isAway = false;  ///< the client is gone, but something still works for it
    qint64 m_held = 0;      ///< bytes that the server counts for the body
    qint64 m_reserved = 0;  ///< and for reading a state and sending it
    qint64 m_headroomAt = 0; ///< size of the body when the system last had memory to spare
    qint64 m_moved = 0;     ///< bytes of the body or the answer that went over the wire
    QElapsedTimer m_moving; ///< since when
    QElapsedTimer m_clock;  ///< since the request began
    QDeadlineTimer m_deadline;
    statestore::Admission m_admission;
    statestore::LogEntry m_entry;
};

} // namespace csis::stateserver
