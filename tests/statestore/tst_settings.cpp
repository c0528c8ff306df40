// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The configuration file: what it means, and what is wrong with one.
#include "core/statestore/settings.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::statestore;

namespace {

const QByteArray least = "data: states\npasswords: /etc/users\nlisten:\n  - port: 8080\n";

} // namespace

class StateSettings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theLeast()
    {
        const auto settings = readSettings(least, u"/srv/state"_s);
        QVERIFY2(settings, settings ? "" : qPrintable(settings.error().message));
        QCOMPARE(settings->data, u"/srv/state/states"_s);
        QCOMPARE(settings->passwords, u"/etc/users"_s);
        QCOMPARE(settings->keyFile, u"/srv/state/states/state.key"_s);
        QCOMPARE(settings->listen.size(), 1);
        QCOMPARE(settings->listen.front().address, u"127.0.0.1"_s);
        QVERIFY(settings->listen.front().isPlain());
        QCOMPARE(settings->idSecret, QByteArray("fake-secret"));
        QVERIFY(settings->forceUnlock);
        QVERIFY(settings->access.knows("workstation-ada"));
        QCOMPARE(settings->limits.largestState, qint64(64) << 20);
        QVERIFY(settings->writeWithoutLock.front().matches("project1/example-hosting-provider-addresses"));
    }

    void everything()
    {
        const auto settings = readSettings(least + "  - {address: 0.0.0.0, port: 8443, certificate: c.pem, key: k.pem, client_ca: ca.pem, sources: [10.0.0.0/8]}\n"
                                                   "key_file: k\nown_passwords: {operator: op}\nlog: access.log\nupper_case: true\nforce_unlock: false\n"
                                                   "versions: 7\nbackup_recipients: [age1x]\nid_secret: other\nwrite_without_lock: [a/<name>]\n"
                                                   "access: [{users: [ada], all: [<name>/<name>]}]\n"
                                                   "limits: {state_mb: 8, bodies_mb: 16, connections: 5, head_seconds: 1, idle_seconds: 2, stalled_seconds: 3, stop_seconds: 4}\n",
                                           u"/srv"_s);
        QVERIFY2(settings, settings ? "" : qPrintable(settings.error().message));
        QCOMPARE(settings->listen.back().certificate, u"/srv/c.pem"_s);
        QCOMPARE(settings->listen.back().sources, QStringList{u"10.0.0.0/8"_s});
        QCOMPARE(settings->ownPasswords.value(u"operator"_s), u"/srv/op"_s);
        QCOMPARE(settings->log, u"/srv/access.log"_s);
        QVERIFY(settings->upperCase && !settings->forceUnlock);
        QCOMPARE(settings->versions, 7);
        QCOMPARE(settings->idSecret, QByteArray("other"));
        QVERIFY(settings->access.knows("ada") && !settings->access.knows("cd"));
        QCOMPARE(settings->limits.largestState, qint64(8) << 20);
        QCOMPARE(settings->limits.connections, 5);
        QCOMPARE(settings->limits.stop, std::chrono::seconds(4));
    }

    // The example that is installed says what holds without it.
    void theExample()
    {
        QFile file(test::sourceDir() + u"/packaging/state-server/config.yaml"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        const auto settings = readSettings(text, u"/etc/csis-state-server"_s);
        QVERIFY2(settings, settings ? "" : qPrintable(settings.error().message));
        QCOMPARE(settings->passwords, u"/etc/csis-state-server/passwords"_s);
        const AccessRules standard = AccessRules::standard();
        const QByteArray uuid = "123e4567-e89b-42d3-a456-426614174000";
        for (const char *user : {"cd", "operator", "workstation-ada", "mallory"}) {
            for (const QByteArray &path : {"project1/example-" + uuid, "project1/example-" + uuid + "-x", QByteArray("project1/example-hosting-provider"),
                                           QByteArray("project1/example-hosting-provider-addresses"), QByteArray("team/web"), "project1-example/" + uuid}) {
                for (const Method method : allMethods)
                    QCOMPARE(settings->access.permits(user, method, *readPath(path)), standard.permits(user, method, *readPath(path)));
            }
        }
        // The commented settings are valid too.
        const QByteArray whole = QString::fromUtf8(text).replace(QRegularExpression(u"\n# (?=[a-z ])"_s), u"\n"_s).toUtf8();
        const auto all = readSettings(whole, u"/etc/csis-state-server"_s);
        QVERIFY2(all, all ? "" : qPrintable(all.error().message));
        QCOMPARE(all->listen.size(), 2);
        QCOMPARE(all->keyFile, settings->keyFile);
        QVERIFY(all->log.startsWith(all->data + u'/')); // the service can write nowhere else
        const ServerSettings plain;
        QCOMPARE(all->limits.idle, plain.limits.idle);
        QCOMPARE(all->limits.largestState, plain.limits.largestState);
        QCOMPARE(all->limits.bodiesAtOnce, plain.limits.bodiesAtOnce);
        QCOMPARE(all->versions, plain.versions);
        QCOMPARE(all->idSecret, plain.idSecret);
    }

    void faults_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("said");
        QTest::newRow("no YAML") << QByteArray("a: [") << u""_s;
        QTest::newRow("a list") << QByteArray("- a") << u"must be a mapping"_s;
        QTest::newRow("no data") << QByteArray("passwords: p\nlisten: [{port: 1}]") << u"data is missing"_s;
        QTest::newRow("nobody") << QByteArray("data: d\nlisten: [{port: 1}]") << u"passwords is missing"_s;
        QTest::newRow("nowhere") << QByteArray("data: d\npasswords: p") << u"listen is missing"_s;
        QTest::newRow("a typo") << QByteArray(least + "force_unlok: false") << u"did you mean force_unlock?"_s;
        QTest::newRow("a typo below") << QByteArray(least + "limits: {state_mbs: 1}") << u"limits.state_mbs is unknown; did you mean state_mb?"_s;
        QTest::newRow("no number") << QByteArray(least + "versions: many") << u"versions must be an integer from 0 to 100000"_s;
        QTest::newRow("too large") << QByteArray(least + "limits: {state_mb: 4096}") << u"from 1 to 1024"_s;
        QTest::newRow("neither yes nor no") << QByteArray(least + "force_unlock: perhaps") << u"must be true or false"_s;
        QTest::newRow("half of TLS") << QByteArray(least + "  - {port: 1, key: k}") << u"certificate and key must be set together"_s;
        QTest::newRow("a port that is none") << QByteArray(least + "  - {port: 70000}") << u"from 0 to 65535"_s;
        QTest::newRow("unknown store") << QByteArray(least + "store: mysql") << u"must be directory or postgresql"_s;
        QTest::newRow("no database") << QByteArray(least + "store: postgresql") << u"postgresql.connection is required"_s;
        QTest::newRow("vault address") << QByteArray(least + "vault: {address: vault, token_file: t}") << u"vault.address must be"_s;
        QTest::newRow("bucket prefix") << QByteArray(least + "backup_bucket: {name: b, endpoint: 'http://s3.test', prefix: a/../b}") << u"prefix must be"_s;
        QTest::newRow("no trust bundle") << QByteArray(least + "  - {client_spiffe_ids: ['spiffe://a']}") << u"requires client_ca"_s;
        QTest::newRow("rules") << QByteArray(least + "access: [{all: [a/b]}]") << u"names no users"_s;
    }
    void faults()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, said);
        const auto settings = readSettings(text, u"/srv"_s);
        QVERIFY(!settings);
        QVERIFY2(settings.error().message.contains(said), qPrintable(settings.error().message));
    }
};

CSIS_TEST_MAIN(StateSettings)
#include "tst_settings.moc"
