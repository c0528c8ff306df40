// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// What comes over the wire and is no good request: ambiguous, endless, slow, too many, guessed.
#include "tests/stateserver/serverstand.h"
#include "tests/support/benchmark.h"

#include <QTest>

#include <algorithm>

#include <arpa/inet.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace csis::test;

namespace {

const QByteArray one = "11111111-1111-4111-8111-111111111111";
const QByteArray who = basic("cd", "pass of cd");

} // namespace

class StateTransport : public QObject
{
    Q_OBJECT
private:
    ServerStand m_stand;

    // A client that is served at once while others do what they do.
    void isServed()
    {
        const auto timeOf = [](ServerStand &server) { return bestTime([&] { QCOMPARE(server.cd("GET", "team/none").status, 404); }, 1); };
        if (const double busy = timeOf(m_stand); isBenchmark()) {
            ServerStand idle;
            idle.configure();
            QVERIFY(idle.start());
            checkRatio("to an idle server", busy, timeOf(idle), 5);
        }
    }

private Q_SLOTS:
    void init()
    {
        m_stand.configure("limits: {head_seconds: 2, idle_seconds: 5, stalled_seconds: 2, connections: 600, stop_seconds: 5}\n");
        QVERIFY2(m_stand.start(), m_stand.said().constData());
        QCOMPARE(m_stand.cd("GET", "team/none").status, 404); // the password is known from here on
    }
    void cleanup() { QCOMPARE(m_stand.stop(), 0); }

    void ambiguous()
    {
        const QByteArray start = "POST /state/team/x HTTP/1.1\r\n" + who;
        const QByteArray host = "Host: state\r\n";
        const QList<std::pair<const char *, QByteArray>> requests{
            {"a length and chunks", start + host + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"},
            {"two lengths", start + host + "Content-Length: 5\r\nContent-Length: 6\r\n\r\nhello"},
            {"the same length twice", start + host + "Content-Length: 5\r\nContent-Length: 5\r\n\r\nhello"},
            {"a length below zero", start + host + "Content-Length: -1\r\n\r\n"},
            {"a length of words", start + host + "Content-Length: five\r\n\r\n"},
            {"another coding", start + host + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n"},
            {"no host", start + "Content-Length: 0\r\n\r\n"},
            {"two hosts", start + host + host + "Content-Length: 0\r\n\r\n"},
            {"a folded line", start + host + "X: a\r\n b\r\nContent-Length: 0\r\n\r\n"},
            {"a line without CR", start + "Host: state\nContent-Length: 0\r\n\r\n"},
            {"a blank before the colon", start + "Host : state\r\nContent-Length: 0\r\n\r\n"},
            {"two credentials", start + host + who + "Content-Length: 0\r\n\r\n"},
            {"HTTP/2 without asking", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"},
            {"no HTTP", "hello\r\n\r\n"},
            {"TLS on the plain port", QByteArray::fromHex("16030100a5010000a10303") + QByteArray(200, '\n')},
            {"chunks that are none", start + host + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"},
        };
        for (const auto &[name, bytes] : requests) {
            QTcpSocket socket;
            QVERIFY(m_stand.connectTo(socket));
            socket.write(bytes);
            QVERIFY2(readReply(socket).status == 400, name);
            QVERIFY2(socket.state() != QAbstractSocket::ConnectedState || socket.waitForDisconnected(10000), name); // what follows is not read as a request
        }
        QCOMPARE(m_stand.raw(start + host + "Content-Length: 99999999999999\r\n\r\n").status, 413);
        QCOMPARE(m_stand.raw("GET /state/" + QByteArray(9000, 'a') + " HTTP/1.1\r\n" + host + "\r\n").status, 414);
        QCOMPARE(m_stand.raw("GET /state/team/x HTTP/1.1\r\n" + host + "X: " + QByteArray(20000, 'a') + "\r\n\r\n").status, 431);
        QCOMPARE(m_stand.raw("GET /state/team/x HTTP/1.1\r\n" + host + QByteArray("X: a\r\n").repeated(100) + "\r\n").status, 431);
        QCOMPARE(m_stand.cd("GET", "team/x").status, 404);
    }

    void inAnyPieces()
    {
        QCOMPARE(m_stand.cd("LOCK", "team/pieces", lockRecord(one)).status, 200);
        const QByteArray state = stateText(1);
        const QByteArray chunks = QByteArray::number(100, 16) + "\r\n" + state.first(100) + "\r\n" + QByteArray::number(state.size() - 100, 16) + ";x=y\r\n"
            + state.sliced(100) + "\r\n0\r\n\r\n";
        const QByteArray bytes = "POST /state/team/pieces?ID=" + one + " HTTP/1.1\r\nHost: state\r\n" + who + "Transfer-Encoding: chunked\r\n\r\n" + chunks;
        QTcpSocket socket;
        QVERIFY(m_stand.connectTo(socket));
        socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
        for (const char byte : bytes) {
            socket.write(&byte, 1);
            socket.flush();
        }
        QCOMPARE(readReply(socket).status, 200);
        QCOMPARE(m_stand.cd("GET", "team/pieces").body, state);
        // Who asks whether he may send is told.
        socket.write("POST /state/team/pieces?ID=" + one + " HTTP/1.1\r\nHost: state\r\n" + who + "Expect: 100-continue\r\nContent-Length: " + QByteArray::number(state.size()) + "\r\n\r\n");
        QVERIFY(socket.waitForReadyRead());
        QVERIFY(socket.peek(64).startsWith("HTTP/1.1 100 "));
        socket.write(state);
        QCOMPARE(readReply(socket).status, 200);
    }

    // The connection breaks off in the middle of a state.
    void cutOff()
    {
        QCOMPARE(m_stand.cd("LOCK", "team/cut", lockRecord(one)).status, 200);
        QCOMPARE(m_stand.cd("POST", "team/cut?ID=" + one, stateText(1)).status, 200);
        for (int i = 0; i < 20; ++i) {
            QTcpSocket socket;
            QVERIFY(m_stand.connectTo(socket));
            const QByteArray bytes = request("POST", "/state/team/cut?ID=" + one, who, stateText(2));
            socket.write(bytes.chopped(1 + i * 10));
            socket.flush();
            i % 2 == 0 ? socket.disconnectFromHost() : socket.abort();
        }
        QCOMPARE(m_stand.cd("GET", "team/cut").body, stateText(1));
        QCOMPARE(m_stand.cd("POST", "team/cut?ID=" + one, stateText(2)).status, 200);
    }

    void slowClients_data()
    {
        QTest::addColumn<bool>("timeOut");
        QTest::newRow("block nobody") << false;
        QTest::newRow("are disconnected") << true;
    }
    void slowClients()
    {
        QFETCH(bool, timeOut);
        if (!timeOut) {
            QCOMPARE(m_stand.stop(), 0);
            m_stand.configure("limits: {head_seconds: 600, idle_seconds: 600, stalled_seconds: 600, stop_seconds: 5}\n");
            QVERIFY2(m_stand.start(), m_stand.said().constData());
        }
        std::vector<std::unique_ptr<QTcpSocket>> slow;
        for (int i = 0; i < 200; ++i) {
            auto socket = std::make_unique<QTcpSocket>();
            QVERIFY(m_stand.connectTo(*socket));
            if (i % 3 == 1)
                socket->write("GET /state/team/x HTT");
            if (i % 3 == 2)
                socket->write("POST /state/team/x HTTP/1.1\r\nHost: state\r\n" + who + "Content-Length: 1000\r\n\r\n{");
            socket->flush();
            slow.push_back(std::move(socket));
        }
        isServed();
        if (!timeOut)
            return;
        // A byte now and then keeps nobody for ever.
        QElapsedTimer clock;
        clock.start();
        const auto isOpen = [](const auto &socket) { return socket->state() == QAbstractSocket::ConnectedState; };
        while (std::ranges::any_of(slow, isOpen) && clock.elapsed() < 60000) {
            for (size_t i = 0; i < slow.size(); ++i) {
                if (i % 3 != 0 && isOpen(slow[i]))
                    slow[i]->write("x");
                slow[i]->waitForReadyRead(0);
            }
            QTest::qWait(300);
        }
        QVERIFY2(std::ranges::none_of(slow, isOpen), qPrintable(QString::number(std::ranges::count_if(slow, isOpen))));
        isServed();
    }

    // Ten thousand that do nothing, and more than are allowed: those make room.
    void manyIdleConnections_data()
    {
        QTest::addColumn<int>("allowed");
        QTest::addColumn<int>("count");
        QTest::newRow("more than are allowed") << 600 << 900;
        QTest::newRow("as many as are allowed") << 10000 << 10000;
    }
    void manyIdleConnections()
    {
        QFETCH(int, allowed);
        QFETCH(int, count);
        QCOMPARE(m_stand.stop(), 0);
        m_stand.configure("limits: {idle_seconds: 60, stop_seconds: 5, connections: " + QByteArray::number(allowed) + "}\n");
        QVERIFY(m_stand.start());
        QCOMPARE(m_stand.cd("GET", "team/none").status, 404);
        rlimit limit = {};
        ::getrlimit(RLIMIT_NOFILE, &limit);
        limit.rlim_cur = limit.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &limit);
        if (limit.rlim_max < rlim_t(count + 100))
            QSKIP("this system allows fewer open files");
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_port = htons(quint16(m_stand.url().port()));
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        std::vector<int> idle;
        int refused = 0;
        for (int i = 0; i < count; ++i) {
            idle.push_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
            refused += ::connect(idle.back(), reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0 ? 0 : 1;
        }
        isServed();
        for (const int socket : idle)
            ::close(socket);
        QCOMPARE(refused, 0);
    }

    // However many connect, files are left for the disk.
    void filesForTheDisk()
    {
        constexpr int allowed = 500;
        constexpr int forWriters = 96; // 32 at once
        QCOMPARE(m_stand.stop(), 0);
        m_stand.configure("limits: {idle_seconds: 60, stop_seconds: 5}\n");
        QVERIFY(m_stand.start({u"sh"_s, u"-c"_s, u"ulimit -n %1; exec \"$@\""_s.arg(allowed), u"sh"_s}));
        std::vector<std::unique_ptr<QTcpSocket>> idle;
        for (int i = 0; i < allowed + 50; ++i) {
            idle.push_back(std::make_unique<QTcpSocket>());
            QVERIFY(m_stand.connectTo(*idle.back()));
        }
        QCOMPARE(m_stand.cd("LOCK", "team/files", lockRecord(one)).status, 200);
        const qsizetype open = QDir(u"/proc/%1/fd"_s.arg(m_stand.processId())).entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size();
        QVERIFY2(open > allowed / 2 && open <= allowed - forWriters, qPrintable(QString::number(open)));
    }

    // For a moment no file can be opened. Who connects then is served afterwards, and the disk is not blamed.
    void outOfFiles()
    {
        const auto server = pid_t(m_stand.processId());
        rlimit before = {};
        QCOMPARE(::prlimit(server, RLIMIT_NOFILE, nullptr, &before), 0);
        QCOMPARE(before.rlim_cur, before.rlim_max);
        QTcpSocket known;
        QVERIFY(m_stand.connectTo(known));
        known.write(request("GET", "/state/team/none", who));
        QCOMPARE(readReply(known).status, 404);
        const QStringList open = QDir(u"/proc/%1/fd"_s.arg(server)).entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot);
        rlimit none{0, before.rlim_max};
        while (open.contains(QString::number(none.rlim_cur)))
            ++none.rlim_cur;
        QCOMPARE(::prlimit(server, RLIMIT_NOFILE, &none, nullptr), 0);
        QTcpSocket early;
        const bool isConnected = m_stand.connectTo(early);
        early.write(request("GET", "/state/team/none", who));
        early.flush();
        known.write(request("LOCK", "/state/team/scarce", who, lockRecord(one)));
        const int refused = readReply(known).status;
        QTest::qWait(300);
        QCOMPARE(::prlimit(server, RLIMIT_NOFILE, &before, nullptr), 0);
        QVERIFY(isConnected);
        QCOMPARE(refused, 500);
        QCOMPARE(readReply(early).status, 404);
        QCOMPARE(m_stand.cd("LOCK", "team/scarce", lockRecord(one)).status, 200);
    }

    // States wait in memory for readers that do not take them. That is as limited as what is sent to the server.
    void readersThatDoNotRead()
    {
        QCOMPARE(m_stand.stop(), 0);
        m_stand.configure("limits: {state_mb: 32, bodies_mb: 64, stop_seconds: 5}\n");
        QVERIFY(m_stand.start());
        QCOMPARE(m_stand.cd("LOCK", "team/large", lockRecord(one)).status, 200);
        const QByteArray state = stateText(1, QByteArray(24 << 20, 'r'));
        QCOMPARE(m_stand.cd("POST", "team/large?ID=" + one, state).status, 200);
        std::vector<std::unique_ptr<QTcpSocket>> slow;
        for (int i = 0; i < 2; ++i) {
            slow.push_back(std::make_unique<QTcpSocket>());
            slow.back()->setReadBufferSize(1024);
            QVERIFY(m_stand.connectTo(*slow.back()));
            slow.back()->write(request("GET", "/state/team/large", who));
            QVERIFY(slow.back()->waitForReadyRead(20000));
        }
        QTcpSocket waiting;
        QVERIFY(m_stand.connectTo(waiting));
        waiting.write(request("GET", "/state/team/large", who));
        QVERIFY(!waiting.waitForReadyRead(300));
        QCOMPARE(m_stand.cd("LOCK", "team/large", lockRecord("2")).status, 423);
        slow.clear();
        QVERIFY(readReply(waiting).body == state);
    }

    // Guessing takes time of the machine, but none of those whose password is known.
    void guessedPasswords()
    {
        std::vector<std::unique_ptr<QTcpSocket>> guesses;
        for (int i = 0; i < 300; ++i) {
            guesses.push_back(std::make_unique<QTcpSocket>());
            QVERIFY(m_stand.connectTo(*guesses.back()));
            guesses.back()->write(request("GET", "/state/team/x", basic("cd", QByteArray::number(i))));
            guesses.back()->flush();
            if (i % 100 == 0)
                isServed();
        }
        isServed();
        int busy = 0;
        for (const auto &guess : guesses) {
            const Reply reply = readReply(*guess, 60000);
            QVERIFY2(reply.status == 401 || reply.status == 503, qPrintable(QString::number(reply.status)));
            busy += reply.status == 503 ? 1 : 0;
            if (reply.status == 503)
                QVERIFY(reply.field("Retry-After").toInt() > 0);
        }
        QVERIFY(busy > 0);
    }

    // Nor does it keep those out who come from elsewhere and are not known yet.
    void guessesOfOneClient()
    {
        std::vector<std::unique_ptr<QTcpSocket>> guesses;
        for (int i = 0; i < 100; ++i) {
            guesses.push_back(std::make_unique<QTcpSocket>());
            QVERIFY(m_stand.connectTo(*guesses.back()));
            guesses.back()->write(request("GET", "/state/team/x", basic("cd", "guess " + QByteArray::number(i))));
            guesses.back()->flush();
        }
        QTcpSocket other;
        QVERIFY(other.bind(QHostAddress(u"127.0.0.2"_s)));
        QVERIFY(m_stand.connectTo(other));
        other.write(request("GET", "/state/team/x", basic("workstation-ada", "pass of workstation-ada")));
        QCOMPARE(readReply(other).status, 404);
        for (const auto &guess : guesses)
            guess->abort();
    }

    // What a proxy may say of a client is not believed: there is no proxy.
    void forwardedFor()
    {
        QCOMPARE(m_stand.cd("GET", "team/x", {}, "X-Forwarded-For: 10.9.8.7\r\n").status, 404);
        QVERIFY(!m_stand.log().contains("10.9.8.7"));
        QVERIFY(m_stand.log().contains("127.0.0.1"));
    }

    void odd_data()
    {
        QTest::addColumn<QByteArray>("credential");
        QTest::newRow("colons") << basic("cd", "a:b:c");
        QTest::newRow("letters") << basic("cd", "Grüße");
        QTest::newRow("73 bytes") << basic("cd", QByteArray(73, 'x'));
        QTest::newRow("empty") << basic("cd", "");
        QTest::newRow("no base64") << QByteArray("Authorization: Basic %%%\r\n");
        QTest::newRow("nothing") << QByteArray("Authorization:\r\n");
    }
    void odd()
    {
        QFETCH(QByteArray, credential);
        QCOMPARE(m_stand.raw(request("GET", "/state/team/x", credential)).status, 401);
    }

    // Whoever loses his password is out with the next request; his lock stays until somebody releases it.
    void passwordsChange()
    {
        QCOMPARE(m_stand.cd("LOCK", "team/changed", lockRecord(one)).status, 200);
        const QByteArray before = fileBytes(m_stand.file(u"users"_s));
        CountingRandom random(7);
        QVERIFY(writeBytes(m_stand.file(u"users.new"_s), "cd:" + *csis::statestore::hashPassword("another", 10, random) + '\n'));
        QCOMPARE(std::rename(qPrintable(m_stand.file(u"users.new"_s)), qPrintable(m_stand.file(u"users"_s))), 0);
        QCOMPARE(m_stand.cd("POST", "team/changed?ID=" + one, stateText(1)).status, 401);
        QCOMPARE(m_stand.cd("UNLOCK", "team/changed", lockRecord(one)).status, 401);
        QCOMPARE(m_stand.raw(request("GET", "/state/team/changed", basic("cd", "another"))).status, 404);
        QCOMPARE(m_stand.raw(request("LOCK", "/state/team/changed", basic("cd", "another"), lockRecord("2"))).status, 423);
        QCOMPARE(m_stand.run({u"unlock"_s, u"team/changed"_s}).exit, 0);
        QCOMPARE(m_stand.raw(request("LOCK", "/state/team/changed", basic("cd", "another"), lockRecord("2"))).status, 200);
        QVERIFY(writeBytes(m_stand.file(u"users"_s), before));
    }

    // The password that the machine makes for the operator: none, then one, then another. A hash from elsewhere has no effect.
    void theOperatorsPassword()
    {
        const QByteArray path = "project1/example-123e4567-e89b-42d3-a456-426614174000";
        const QString file = m_stand.file(u"operator"_s);
        CountingRandom random(8);
        const QByteArray before = fileBytes(m_stand.file(u"users"_s));
        QVERIFY(writeBytes(m_stand.file(u"users"_s), before + "operator:" + *csis::statestore::hashPassword("given", 10, random) + '\n'));
        QVERIFY(QFile::remove(file));
        QCOMPARE(m_stand.raw(request("GET", "/state/" + path, basic("operator", "given"))).status, 401);
        QCOMPARE(m_stand.as("operator", "GET", path).status, 401);
        QVERIFY(writeBytes(file, "fresh one\n"));
        QCOMPARE(m_stand.raw(request("GET", "/state/" + path, basic("operator", "fresh one"))).status, 404);
        QVERIFY(writeBytes(file, "pass of operator\n"));
        QCOMPARE(m_stand.raw(request("GET", "/state/" + path, basic("operator", "fresh one"))).status, 401);
        QCOMPARE(m_stand.as("operator", "GET", path).status, 404);
        QVERIFY(writeBytes(m_stand.file(u"users"_s), before));
    }
};

CSIS_TEST_MAIN(StateTransport)
#include "tst_transport.moc"
