// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The protocol as clients speak it, each request as it was seen on the wire; who is let in; what the log says of it.
#include "tests/stateserver/serverstand.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QTest>

using namespace csis::test;

namespace {

const QByteArray one = "11111111-1111-4111-8111-111111111111";
const QByteArray two = "22222222-2222-4222-8222-222222222222";
const QByteArray deployment = "project1/example-123e4567-e89b-42d3-a456-426614174000";

QByteArray md5Field(const QByteArray &body)
{
    return "Content-Md5: " + QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64() + "\r\n";
}

} // namespace

class StateProtocol : public QObject
{
    Q_OBJECT
private:
    ServerStand m_stand;

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_stand.start(), m_stand.said().constData()); }

    // LOCK, GET, GET, POST, UNLOCK: a first apply.
    void anApply()
    {
        const QByteArray state = stateText(1);
        QCOMPARE(m_stand.cd("GET", "team/apply").status, 404);
        const Reply locked = m_stand.cd("LOCK", "team/apply", lockRecord(one), md5Field(lockRecord(one)) + "Content-Type: application/json\r\n");
        QCOMPARE(locked.status, 200); // of a state that is not there yet
        QCOMPARE(m_stand.cd("GET", "team/apply").status, 404);
        QCOMPARE(m_stand.cd("POST", "team/apply?ID=" + one, state, md5Field(state)).status, 200);
        QCOMPARE(m_stand.cd("UNLOCK", "team/apply", lockRecord(one), md5Field(lockRecord(one))).status, 200);
        const Reply read = m_stand.cd("GET", "team/apply");
        QCOMPARE(read.status, 200);
        QCOMPARE(read.body, state);
        QCOMPARE(read.field("Content-Type"), QByteArray("application/json"));
        QVERIFY(QFile::exists(m_stand.stateFile("team/apply")));
    }

    void aSecondClientWaits()
    {
        QCOMPARE(m_stand.cd("LOCK", "team/two", lockRecord(one)).status, 200);
        const Reply refused = m_stand.as("workstation-ada", "LOCK", "team/two", lockRecord(two));
        QCOMPARE(refused.status, 423);
        QCOMPARE(refused.body, lockRecord(one));
        QCOMPARE(m_stand.cd("POST", "team/two?ID=" + two, stateText(1)).status, 423);
        QCOMPARE(m_stand.cd("UNLOCK", "team/two", lockRecord(two)).status, 409);
        QCOMPARE(m_stand.cd("DELETE", "team/two").status, 423);
        QCOMPARE(m_stand.cd("UNLOCK", "team/two", lockRecord(one)).status, 200);
        QCOMPARE(m_stand.as("workstation-ada", "LOCK", "team/two", lockRecord(two)).status, 200);
    }

    // force-unlock in its forms: terraform (chunks without a byte), tofu up to 1.7 and 1.8, and from 1.10 on (only the ID).
    void forced_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("chunked") << QByteArray("Transfer-Encoding: chunked\r\nContent-Md5: 1B2M2Y8AsgTpgAmY7PhCfg==\r\n") << QByteArray("0\r\n\r\n");
        QTest::newRow("no length") << QByteArray() << QByteArray();
        QTest::newRow("length zero") << QByteArray("Content-Length: 0\r\n") << QByteArray();
        const QByteArray only = onlyId(one);
        QTest::newRow("only the ID") << QByteArray("Content-Length: " + QByteArray::number(only.size()) + "\r\n") << only;
    }
    void forced()
    {
        QFETCH(QByteArray, fields);
        QFETCH(QByteArray, body);
        QCOMPARE(m_stand.cd("LOCK", "team/forced", lockRecord(one)).status, 200);
        const QByteArray text = "UNLOCK /state/team/forced HTTP/1.1\r\nHost: state\r\n" + basic("cd", "pass of cd") + fields + "\r\n" + body;
        QCOMPARE(m_stand.raw(text).status, 200);
        QCOMPARE(m_stand.cd("LOCK", "team/forced", lockRecord(two)).status, 200);
        QCOMPARE(m_stand.cd("UNLOCK", "team/forced", lockRecord(two)).status, 200);
    }

    // One connection, as the tools keep it.
    void oneConnection()
    {
        QTcpSocket socket;
        QVERIFY(m_stand.connectTo(socket));
        const QByteArray who = basic("cd", "pass of cd");
        socket.write(request("LOCK", "/state/team/kept", who, lockRecord(one)));
        QCOMPARE(readReply(socket).status, 200);
        for (int serial = 1; serial <= 20; ++serial) {
            socket.write(request("POST", "/state/team/kept?ID=" + one, who, stateText(serial)));
            QCOMPARE(readReply(socket).status, 200);
        }
        socket.write(request("GET", "/state/team/kept", who) + request("GET", "/state/team/none", who)); // the second before the first is answered
        QCOMPARE(readReply(socket).body, stateText(20));
        QCOMPARE(readReply(socket).status, 404);
        QCOMPARE(socket.state(), QAbstractSocket::ConnectedState);
    }

    void whoGetsIn()
    {
        const Reply nobody = m_stand.raw(request("GET", "/state/team/x", {}));
        QCOMPARE(nobody.status, 401);
        QVERIFY(nobody.field("WWW-Authenticate").startsWith("Basic "));
        QCOMPARE(m_stand.raw(request("GET", "/state/team/x", basic("cd", "wrong"))).status, 401);
        QCOMPARE(m_stand.raw(request("GET", "/state/team/x", basic("mallory", "pass of cd"))).status, 401);
        QCOMPARE(m_stand.cd("GET", deployment).status, 403);
        QCOMPARE(m_stand.raw(request("GET", "/state/" + deployment, basic("cd", "wrong"))).status, 403);
        QCOMPARE(m_stand.as("operator", "LOCK", deployment, lockRecord(one)).status, 200);
        QCOMPARE(m_stand.as("operator", "GET", "project1/example-hosting-provider").status, 403);
        QCOMPARE(m_stand.as("operator", "GET", "project1/example-hosting-provider-addresses").status, 404);
        QCOMPARE(m_stand.as("operator", "POST", "project1/example-hosting-provider-addresses", stateText(1)).status, 403);
    }

    // A document that one graph writes for another, without a lock, as a person would with curl.
    void theAddressesDocument()
    {
        const QByteArray path = "project1/example-hosting-provider-addresses";
        const QString file = m_stand.file(u"addresses.json"_s);
        QVERIFY(writeBytes(file, stateText(1)));
        const Printed sent = runCommand(u"curl"_s, {u"--silent"_s, u"--fail"_s, u"--user"_s, u"cd:pass of cd"_s, u"--data-binary"_s, u'@' + file,
                                                    m_stand.url().toString() + u"/state/"_s + QString::fromLatin1(path)}, m_stand.file({}));
        if (sent.exit < 0)
            QSKIP("no curl");
        QCOMPARE(sent.exit, 0);
        QCOMPARE(m_stand.as("operator", "GET", path).body, stateText(1));
        QVERIFY(QFile::exists(m_stand.file(u"data/store/states/a9f6f466e06338ccdacd2167827660321794b39f583fadc02b9226f5d84a4a8d.tfstate"_s)));
    }

    void otherMethodsAndPlaces()
    {
        const Reply other = m_stand.cd("PROPFIND", "team/x", stateText(1));
        QCOMPARE(other.status, 405);
        QCOMPARE(other.field("Allow"), QByteArray("GET, POST, PUT, PATCH, DELETE, LOCK, UNLOCK"));
        for (const char *target : {"/state/team/x/", "/state//team/x", "/state/team", "/", "/team/x"}) {
            for (const char *method : {"GET", "LOCK", "POST"}) {
                const Reply reply = m_stand.raw(request(method, target, basic("cd", "pass of cd"), lockRecord(one)));
                QCOMPARE(reply.status, QByteArrayView(method) == "GET" ? 400 : 404); // a 404 would let `init` succeed
                QVERIFY(reply.field("Location").isEmpty()); // a client would turn LOCK into GET
            }
        }
        QCOMPARE(m_stand.raw(request("GET", "/health", {})).status, 200);
        // HEAD has no body, or the next answer on the connection would be misread.
        QTcpSocket socket;
        QVERIFY(m_stand.connectTo(socket));
        socket.write(request("HEAD", "/health", {}) + request("GET", "/state/team/x", {}));
        QByteArray answers;
        while (answers.count("HTTP/1.1 ") < 2 && socket.waitForReadyRead())
            answers += socket.readAll();
        QVERIFY2(answers.startsWith("HTTP/1.1 200 ") && answers.contains("\r\n\r\nHTTP/1.1 401 "), answers.constData());
    }

    void sizes_data()
    {
        QTest::addColumn<int>("megabytes");
        QTest::newRow("1 MB") << 1;
        QTest::newRow("10 MB") << 10;
        QTest::newRow("50 MB") << 50;
    }
    void sizes()
    {
        QFETCH(int, megabytes);
        const QByteArray path = "team/size-" + QByteArray::number(megabytes);
        const QByteArray state = stateText(1, QByteArray(qsizetype(megabytes) << 20, 's'));
        QCOMPARE(m_stand.cd("LOCK", path, lockRecord(one)).status, 200);
        QCOMPARE(m_stand.cd("POST", path + "?ID=" + one, state, md5Field(state)).status, 200);
        QVERIFY(m_stand.cd("GET", path).body == state);
    }

    // Refused by what the client announces, before it sends it.
    void tooLarge()
    {
        const Reply reply = m_stand.raw("POST /state/team/x HTTP/1.1\r\nHost: state\r\n" + basic("cd", "pass of cd") + "Content-Length: 67108865\r\n\r\n");
        QCOMPARE(reply.status, 413);
    }

    void theLog()
    {
        const QByteArray log = m_stand.log();
        bool hasForced = false;
        bool hasWrite = false;
        for (const QByteArray &line : log.trimmed().split('\n')) {
            const QJsonObject entry = QJsonDocument::fromJson(line).object();
            QVERIFY2(entry.contains("status"_L1), line.constData());
            hasForced = hasForced || entry.value("note"_L1).toString().startsWith("forced"_L1);
            hasWrite = hasWrite || (entry.value("by"_L1).toString() == "cd"_L1 && entry.value("method"_L1).toString() == "POST"_L1
                                    && entry.value("path"_L1).toString() == "team/apply"_L1 && entry.value("serial"_L1).toString() == "1"_L1
                                    && entry.value("lock"_L1).toString() == QString::fromLatin1(one));
        }
        QVERIFY(hasForced && hasWrite);
        for (const QByteArray &secret : {QByteArray("pass of"), QByteArray("cd:pass of cd").toBase64(), QByteArray("outputs")})
            QVERIFY2(!log.contains(secret) && !m_stand.said().contains(secret), secret.constData());
    }
};

CSIS_TEST_MAIN(StateProtocol)
#include "tst_protocol.moc"
