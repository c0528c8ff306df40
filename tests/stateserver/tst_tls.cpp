// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The port with TLS: versions, protocols, certificates of clients, new certificates, stalled handshakes.
#include "tests/stateserver/serverstand.h"
#include "tests/support/benchmark.h"

#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslKey>
#include <QTest>

using namespace csis::test;

class StateTls : public QObject
{
    Q_OBJECT
private:
    ServerStand m_stand;

    // A key and a certificate of that name; signed by `by`, or by itself.
    bool certificate(const QString &name, const QString &by = {})
    {
        QStringList arguments{u"req"_s, u"-x509"_s, u"-newkey"_s, u"ec"_s, u"-pkeyopt"_s, u"ec_paramgen_curve:prime256v1"_s, u"-nodes"_s, u"-days"_s, u"2"_s,
                              u"-subj"_s, u"/CN="_s + name, u"-addext"_s, u"subjectAltName=IP:127.0.0.1"_s, u"-keyout"_s, m_stand.file(name + u".key"_s),
                              u"-out"_s, m_stand.file(name + u".pem"_s)};
        if (!by.isEmpty())
            arguments += {u"-CA"_s, m_stand.file(by + u".pem"_s), u"-CAkey"_s, m_stand.file(by + u".key"_s), u"-addext"_s, u"basicConstraints=critical,CA:FALSE"_s};
        return runCommand(u"openssl"_s, arguments, m_stand.file({})).exit == 0;
    }
    QSslConfiguration trusting(const QString &name) const
    {
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setCaCertificates(QSslCertificate::fromPath(m_stand.file(name + u".pem"_s)));
        return tls;
    }
    Reply get(const QSslConfiguration &tls, QByteArray *protocol = nullptr, QByteArray *who = nullptr) const
    {
        QSslSocket socket;
        socket.setSslConfiguration(tls);
        socket.connectToHostEncrypted(u"127.0.0.1"_s, quint16(m_stand.url().port()));
        if (!socket.waitForEncrypted(10000))
            return {};
        if (protocol)
            *protocol = socket.sslConfiguration().nextNegotiatedProtocol();
        if (who)
            *who = socket.peerCertificate().subjectInfo(QSslCertificate::CommonName).value(0).toUtf8();
        socket.write(request("GET", "/state/team/web", basic("cd", "pass of cd")));
        return readReply(socket);
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!certificate(u"server"_s))
            QSKIP("no openssl");
        QVERIFY(certificate(u"second"_s) && certificate(u"authority"_s) && certificate(u"client"_s, u"authority"_s));
    }
    void cleanup()
    {
        if (m_stand.processId() > 0)
            QCOMPARE(m_stand.stop(), 0);
    }

    void versionsAndProtocols()
    {
        m_stand.configure({}, "  - {port: 0, certificate: server.pem, key: server.key}\n");
        QVERIFY2(m_stand.start(), m_stand.said().constData());
        QCOMPARE(m_stand.url().scheme(), u"https"_s);
        QSslConfiguration tls = trusting(u"server"_s);
        tls.setAllowedNextProtocols({"h2", "http/1.1"});
        QByteArray protocol;
        QCOMPARE(get(tls, &protocol).status, 404);
        QCOMPARE(protocol, QByteArray("http/1.1"));
        tls.setProtocol(QSsl::TlsV1_2);
        QCOMPARE(get(tls).status, 404);
        QCOMPARE(get(trusting(u"second"_s)).status, 0);
        const Printed old = runCommand(u"openssl"_s, {u"s_client"_s, u"-connect"_s, u"127.0.0.1:%1"_s.arg(m_stand.url().port()), u"-tls1_1"_s, u"-cipher"_s, u"ALL:@SECLEVEL=0"_s}, m_stand.file({}));
        QVERIFY(old.exit != 0);
        QTcpSocket plain; // an HTTP client at the wrong port gets no answer, and keeps nobody waiting
        QVERIFY(m_stand.connectTo(plain));
        plain.write(request("GET", "/health", {}));
        QCOMPARE(readReply(plain).status, 0);
    }

    void stalledHandshakes()
    {
        m_stand.configure({}, "  - {port: 0, certificate: server.pem, key: server.key}\n");
        QVERIFY(m_stand.start());
        const auto request = [&] { QCOMPARE(get(trusting(u"server"_s)).status, 404); };
        const double idle = bestTime(request, 1);
        std::vector<std::unique_ptr<QTcpSocket>> stalled;
        for (int i = 0; i < 200; ++i) {
            stalled.push_back(std::make_unique<QTcpSocket>());
            QVERIFY(m_stand.connectTo(*stalled.back()));
        }
        if (const double busy = bestTime(request, 1); isBenchmark())
            checkRatio("to an idle server", busy, idle, 5);
        QVERIFY(stalled.front()->waitForDisconnected());
    }

    // A new certificate is taken on a signal; connections go on.
    void renewed()
    {
        m_stand.configure({}, "  - {port: 0, certificate: used.pem, key: used.key}\n");
        const auto use = [this](const QString &name) {
            return writeBytes(m_stand.file(u"used.pem"_s), fileBytes(m_stand.file(name + u".pem"_s))) && writeBytes(m_stand.file(u"used.key"_s), fileBytes(m_stand.file(name + u".key"_s)));
        };
        QVERIFY(use(u"server"_s) && m_stand.start());
        QSslSocket kept;
        kept.setSslConfiguration(trusting(u"server"_s));
        kept.connectToHostEncrypted(u"127.0.0.1"_s, quint16(m_stand.url().port()));
        QVERIFY(kept.waitForEncrypted(10000));
        QVERIFY(use(u"second"_s));
        m_stand.signal(SIGHUP);
        QByteArray who;
        QTRY_COMPARE(get(trusting(u"second"_s), nullptr, &who).status, 404);
        QCOMPARE(who, QByteArray("second"));
        QVERIFY(writeBytes(m_stand.file(u"used.pem"_s), "no certificate")); // the one before stays
        m_stand.signal(SIGHUP);
        QTRY_VERIFY(m_stand.said().contains("contains no certificate"));
        QCOMPARE(get(trusting(u"second"_s)).status, 404);
        kept.write(request("GET", "/state/team/web", basic("cd", "pass of cd")));
        QCOMPARE(readReply(kept).status, 404);
    }

    void certificatesOfClients()
    {
        m_stand.configure({}, "  - {port: 0, certificate: server.pem, key: server.key, client_ca: authority.pem}\n");
        QVERIFY2(m_stand.start(), m_stand.said().constData());
        const auto with = [this](const QString &name) {
            QSslConfiguration tls = trusting(u"server"_s);
            tls.setLocalCertificate(QSslCertificate::fromPath(m_stand.file(name + u".pem"_s)).value(0));
            tls.setPrivateKey(QSslKey(fileBytes(m_stand.file(name + u".key"_s)), QSsl::Ec));
            return tls;
        };
        QCOMPARE(get(with(u"client"_s)).status, 404);
        QCOMPARE(get(with(u"second"_s)).status, 0);
        QCOMPARE(get(trusting(u"server"_s)).status, 0);
    }

    void unfit_data()
    {
        QTest::addColumn<QByteArray>("listen");
        QTest::addColumn<QByteArray>("said");
        QTest::newRow("no certificate") << QByteArray("  - {port: 0, certificate: none.pem, key: server.key}\n") << QByteArray("contains no certificate");
        QTest::newRow("no key") << QByteArray("  - {port: 0, certificate: server.pem, key: server.pem}\n") << QByteArray("contains no private key");
        QTest::newRow("the key of another") << QByteArray("  - {port: 0, certificate: server.pem, key: second.key}\n") << QByteArray("does not match the first certificate");
        QTest::newRow("open to all without TLS") << QByteArray("  - {address: 0.0.0.0, port: 0}\n") << QByteArray("would expose passwords");
        QTest::newRow("a name") << QByteArray("  - {address: state.example.org, port: 0}\n") << QByteArray("is not an IP address");
        QTest::newRow("no network") << QByteArray("  - {port: 0, sources: [here]}\n") << QByteArray("is not a network");
    }
    void unfit()
    {
        QFETCH(QByteArray, listen);
        QFETCH(QByteArray, said);
        m_stand.configure({}, listen);
        const Printed refused = m_stand.run({u"serve"_s});
        QCOMPARE(refused.exit, 1);
        QVERIFY2(refused.err.contains(QString::fromUtf8(said)), qPrintable(refused.err));
        QCOMPARE(m_stand.run({u"check"_s}).exit, 1);
    }

    // The port without TLS, for the inside alone.
    void sources()
    {
        m_stand.configure({}, "  - {address: 0.0.0.0, port: 0, sources: [10.0.0.0/8]}\n");
        QVERIFY2(m_stand.start(), m_stand.said().constData());
        QCOMPARE(m_stand.cd("GET", "team/web").status, 0);
        QCOMPARE(m_stand.stop(), 0);
        m_stand.configure({}, "  - {address: 0.0.0.0, port: 0, sources: [10.0.0.0/8, 127.0.0.0/8]}\n");
        QVERIFY(m_stand.start());
        QCOMPARE(m_stand.cd("GET", "team/web").status, 404);
        QCOMPARE(m_stand.stop(), 0);
        // With TLS others are not even let into a handshake, where they would take the place of those who may.
        m_stand.configure({}, "  - {port: 0, certificate: server.pem, key: server.key, sources: [10.0.0.0/8]}\n");
        QVERIFY(m_stand.start());
        const qsizetype rejected = m_stand.log().count("not in listen.sources");
        QTcpSocket other;
        QVERIFY(m_stand.connectTo(other));
        QVERIFY(other.state() != QAbstractSocket::ConnectedState || other.waitForDisconnected());
        QTRY_VERIFY(m_stand.log().count("not in listen.sources") > rejected); // a handshake that times out is not logged
    }
};

CSIS_TEST_MAIN(StateTls)
#include "tst_tls.moc"
