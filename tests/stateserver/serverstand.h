// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A state server of its own for a test: the program, a folder, users, and a client that says what it means byte by byte.
#pragma once

#include "core/statestore/address.h"
#include "core/statestore/passwords.h"
#include "tests/statestore/lockrecords.h"
#include "tests/support/countingrandom.h"
#include "tests/support/program.h"

#include <QElapsedTimer>
#include <QSslSocket>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QUrl>

#include <csignal>

#include <unistd.h>

namespace csis::test {

using namespace Qt::StringLiterals;

struct Reply {
    int status = 0; ///< 0: the connection ended without an answer
    QByteArray head;
    QByteArray body;
    QByteArray field(const QByteArray &name) const
    {
        for (const QByteArray &line : head.split('\n')) {
            if (line.toLower().startsWith(name.toLower() + ':'))
                return line.sliced(name.size() + 1).trimmed();
        }
        return {};
    }
};

/// Waits for one whole answer and takes no byte of the next.
inline Reply readReply(QTcpSocket &socket, int timeoutMs = 20000)
{
    QElapsedTimer clock;
    clock.start();
    const auto more = [&] { return !clock.hasExpired(timeoutMs) && (socket.waitForReadyRead(100) || socket.state() == QAbstractSocket::ConnectedState); };
    Reply reply;
    while (true) {
        const qsizetype end = socket.peek(16384).indexOf("\r\n\r\n");
        if (end < 0 && !more())
            return {};
        if (end < 0)
            continue;
        reply.head = socket.read(end + 4);
        if (!reply.head.startsWith("HTTP/1.1 100"))
            break;
    }
    const qint64 size = reply.field("Content-Length").toLongLong();
    while (reply.body.size() < size) {
        reply.body += socket.read(size - reply.body.size());
        if (reply.body.size() < size && !more() && socket.bytesAvailable() == 0)
            return {};
    }
    reply.status = reply.head.sliced(9, 3).toInt();
    return reply;
}

inline QByteArray basic(const QByteArray &user, const QByteArray &password)
{
    return "Authorization: Basic " + (user + ':' + password).toBase64() + "\r\n";
}

/// The bytes of a request.
inline QByteArray request(const QByteArray &method, const QByteArray &target, const QByteArray &fields, const QByteArray &body = {})
{
    QByteArray text = method + ' ' + target + " HTTP/1.1\r\nHost: state\r\n" + fields;
    if (!body.isEmpty() || method == "POST")
        text += "Content-Length: " + QByteArray::number(body.size()) + "\r\n";
    return text + "\r\n" + body;
}

inline QByteArray stateText(qint64 serial, const QByteArray &content = "a")
{
    return R"({
  "version":4,"terraform_version":"1.11.4","serial":)" + QByteArray::number(serial)
        + R"(,"lineage":"3f1c8a52-0000-4000-8000-000000000001","outputs":{"x":{"value":")" + content + R"(","type":"string"}},
  "resources":[]
}
)";
}

class ServerStand
{
public:
    ServerStand()
    {
        CountingRandom random;
        QByteArray users;
        for (const char *user : {"cd", "workstation-ada"})
            users += QByteArray(user) + ':' + *statestore::hashPassword(QByteArray("pass of ") + user, 10, random) + '\n';
        writeBytes(file(u"users"_s), users);
        writeBytes(file(u"operator"_s), "pass of operator\n");
        configure();
    }
    ~ServerStand()
    {
        if (m_process.state() != QProcess::NotRunning)
            kill();
    }

    QString file(const QString &name) const { return m_folder.filePath(name); }
    /// Writes the configuration; `more` are further lines, `listen` the ports.
    void configure(const QByteArray &more = {}, const QByteArray &listen = "  - {port: 0}\n")
    {
        writeBytes(file(u"config.yaml"_s), "data: data\ncreate_store: true\npasswords: users\nown_passwords: {operator: operator}\nlog: access.log\nlisten:\n" + listen + more);
    }
    /// Runs one of the program's commands.
    Printed run(const QStringList &arguments, const QByteArray &input = {}, const QMap<QString, QString> &variables = {}) const
    {
        return runCommand(program(), QStringList{u"--config"_s, file(u"config.yaml"_s)} + arguments, m_folder.path(), variables, input);
    }
    /// Starts the server; true when it says where it listens.
    bool start(const QStringList &before = {})
    {
        const QStringList all = before + QStringList{program(), u"--config"_s, file(u"config.yaml"_s), u"serve"_s};
        m_said.clear();
        m_process.start(all.front(), all.sliced(1));
        QElapsedTimer clock;
        clock.start();
        while (!clock.hasExpired(20000) && !m_said.contains("serving")) {
            if (!m_process.waitForReadyRead(200) && m_process.state() == QProcess::NotRunning)
                break;
            m_said += m_process.readAllStandardError();
        }
        m_said += m_process.readAllStandardError();
        const qsizetype at = m_said.indexOf("serving states at ");
        if (at < 0)
            return false;
        m_url = QUrl(QString::fromUtf8(m_said.sliced(at + 18).split('\n').front().split('/').first(3).join('/')));
        return true;
    }
    /// A listening socket that the next servers are given as file 3, as a service manager does it.
    void giveSocket(int handle)
    {
        m_process.setChildProcessModifier([handle] { ::dup2(handle, 3); });
    }
    /// As a machine that fails does.
    void kill()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    void signal(int number)
    {
        if (m_process.processId() > 0) // 0 would be ourselves
            ::kill(pid_t(m_process.processId()), number);
    }
    /// Tells it to stop; the exit code, -1 when it does not.
    int stop()
    {
        signal(SIGTERM);
        return end();
    }
    /// Waits for its end.
    int end()
    {
        const bool isOver = m_process.state() == QProcess::NotRunning || m_process.waitForFinished(40000) || m_process.state() == QProcess::NotRunning;
        return isOver && m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    /// Keeps the port for the next start.
    void keepPort() { configure({}, "  - {port: " + QByteArray::number(m_url.port()) + "}\n"); }

    const QUrl &url() const { return m_url; }
    qint64 processId() const { return m_process.processId(); }
    QByteArray said()
    {
        m_process.waitForReadyRead(50);
        return m_said += m_process.readAllStandardError();
    }
    QByteArray log() const { return fileBytes(file(u"access.log"_s)); }
    static QString program() { return environment("CSIS_STATE_SERVER"); }

    bool connectTo(QTcpSocket &socket) const
    {
        socket.connectToHost(u"127.0.0.1"_s, quint16(m_url.port()));
        return socket.waitForConnected(10000);
    }
    /// Sends bytes on a connection of their own.
    Reply raw(const QByteArray &bytes) const
    {
        QTcpSocket socket;
        if (!connectTo(socket))
            return {};
        socket.write(bytes);
        return readReply(socket);
    }
    /// A request of a user with his right password.
    Reply as(const QByteArray &user, const QByteArray &method, const QByteArray &path, const QByteArray &body = {}, const QByteArray &fields = {}) const
    {
        return raw(request(method, "/state/" + path, basic(user, "pass of " + user) + fields, body));
    }
    Reply cd(const QByteArray &method, const QByteArray &path, const QByteArray &body = {}, const QByteArray &fields = {}) const { return as("cd", method, path, body, fields); }

    /// The file of a state.
    QString stateFile(const QByteArray &path) const
    {
        return file(u"data/store/states/%1.tfstate"_s.arg(QString::fromLatin1(statestore::stateId(*statestore::readPath(path), "fake-secret"))));
    }

private:
    QTemporaryDir m_folder;
    QProcess m_process;
    QByteArray m_said;
    QUrl m_url;
};

} // namespace csis::test
