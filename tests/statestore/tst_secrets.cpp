// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Keys, files of other servers, password hashes and what is remembered of them, manifests, the log.
#include "core/statestore/accesslog.h"
#include "core/statestore/envelope.h"
#include "core/statestore/manifest.h"
#include "core/statestore/passwords.h"
#include "tests/support/benchmark.h"
#include "tests/support/countingrandom.h"
#include "tests/support/testmain.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::statestore;

namespace {

const QByteArray id(64, 'a');

KeyRing ring(const QByteArray &letters)
{
    QByteArray text = "# keys\n\n";
    for (const char letter : letters)
        text += QByteArray(32, letter).toBase64() + "\r\n";
    return *KeyRing::read(text);
}

} // namespace

class StateSecrets : public QObject
{
    Q_OBJECT
private:
    test::CountingRandom m_random;

private Q_SLOTS:
    void keyFiles_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("keys");
        const QByteArray good = QByteArray(32, 'k').toBase64();
        QTest::newRow("one") << good << 1;
        QTest::newRow("an old one of 16 bytes behind it") << QByteArray(good + '\n' + QByteArray(16, 'o').toBase64() + '\n') << 2;
        QTest::newRow("a short one first") << QByteArray(16, 'o').toBase64() << 0;
        QTest::newRow("empty") << QByteArray() << 0;
        QTest::newRow("only a remark") << QByteArray("# none\n") << 0;
        QTest::newRow("31 bytes") << QByteArray(31, 'k').toBase64() << 0;
        QTest::newRow("no base64") << QByteArray("hello!\n") << 0;
    }
    void keyFiles()
    {
        QFETCH(QByteArray, text);
        QFETCH(int, keys);
        const auto read = KeyRing::read(text);
        QCOMPARE(read ? int(read->keys().size()) : 0, keys);
        if (!read)
            QVERIFY(!read.error().message.contains(QString::fromLatin1(text.trimmed())) || text.trimmed().isEmpty());
    }

    void newKeys()
    {
        const auto one = KeyRing::make(m_random);
        const auto two = KeyRing::make(m_random);
        QVERIFY(one && two && *one != *two);
        const KeyRing read = *KeyRing::read(secrets::viewOf(*one));
        QCOMPARE(read.active().bytes.size(), size_t(32));
        QVERIFY(!secrets::viewOf(*one).toByteArray().contains(read.active().id));
    }

    void olderKeysRead()
    {
        const QByteArray old = *sealState({.id = id, .path = "a/b"}, "text", ring("o").active(), m_random);
        QCOMPARE(*openState(old, id, ring("no")), QByteArray("text"));
        const auto refused = openState(old, id, ring("n"));
        QCOMPARE(refused.error().id, u"envelope.key"_s);
        QVERIFY(refused.error().message.contains(QString::fromLatin1(ring("o").active().id)));
        QVERIFY(*sealState({.id = id, .path = "a/b"}, "text", ring("o").active(), m_random) != old); // a nonce of its own
    }

    // Written by terraform-backend: nonce, text and tag, without a word about themselves.
    void anotherServersFile()
    {
        const QByteArray file = QByteArray::fromHex("000102030405060708090a0b11ff824b76a3ef1a2db969be1955846f0d404d9a29fd36847855e019ed");
        const auto opened = openState(file, id, ring("nk"));
        QVERIFY2(opened, opened ? "" : qPrintable(opened.error().message));
        QCOMPARE(*opened, QByteArray(R"({"version":4})"));
        QVERIFY(!openState(file, id, ring("n")));
        QVERIFY(!openState(file.first(11), id, ring("k")));
        QVERIFY(!openState({}, id, ring("k")));
    }

    void whatAFileSays()
    {
        const QByteArray file = *sealState({.id = id, .path = "a/b", .by = "cd", .at = "2026-11-30T08:13:18.000000Z", .lineage = "l",
                                            .serial = 18446744073709551615ULL, .hasSerial = true}, "secret text", ring("k").active(), m_random);
        const StateHeader header = *readHeader(file);
        QCOMPARE(header.path, QByteArray("a/b"));
        QCOMPARE(header.by, QByteArray("cd"));
        QCOMPARE(header.serial, 18446744073709551615ULL);
        QVERIFY(!file.contains("secret"));
        QByteArray renamed = file; // the lines are vouched for
        renamed.replace("\"cd\"", "\"dc\"");
        QCOMPARE(openState(renamed, id, ring("k")).error().id, u"envelope.broken"_s);
    }

    void passwordFile()
    {
        const QByteArray good = *hashPassword("open", 10, m_random);
        QVERIFY(good.startsWith("$2y$10$"));
        QStringList faults;
        const QByteArray md5 = "$apr1$abcdefgh$0123456789012345678901";
        const PasswordBook book = PasswordBook::read("# users\ncd:" + good + ":a remark\r\n\nchanged:" + good + "\nweak:" + QByteArray(good).replace("$10$", "$05$") + "\nslow:"
                                                         + QByteArray(good).replace("$10$", "$15$") + "\nold:" + md5 + "\nplain:{PLAIN}open\nsha:{SHA}x\nchanged:" + md5 + "\nnothing\n",
                                                     faults);
        QCOMPARE(book.users(), QByteArrayList{"cd"});
        QCOMPARE(faults.size(), 8);
        for (const QString &fault : std::as_const(faults))
            QVERIFY2(!fault.contains(u'$') && !fault.contains("open"_L1), qPrintable(fault));
        QVERIFY(isPassword({"cd", "open"}, book.hashOf("cd")));
        QVERIFY(!isPassword({"cd", "Open"}, book.hashOf("cd")));
        QVERIFY(!isPassword({"cd", good}, book.hashOf("cd"))); // the hash is no password
        QVERIFY(!isPassword({"cd", ""}, book.hashOf("cd")));
    }

    // $2a$, $2b$ and $2y$ are one scheme.
    void hashesOfOthers()
    {
        const QByteArray made = *hashPassword("Grüße:mit:Doppelpunkt", 10, m_random);
        for (const char *scheme : {"$2a$", "$2b$", "$2y$"})
            QVERIFY(isPassword({"cd", "Grüße:mit:Doppelpunkt"}, QByteArray(made).replace(0, 4, scheme)));
        QCOMPARE(readCredential("Basic " + QByteArray("cd:a:b").toBase64())->password, QByteArray("a:b"));
    }

    void unknownUsersTakeAsLong()
    {
        QStringList faults;
        const PasswordBook book = PasswordBook::read("cd:" + *hashPassword("open", 11, m_random), faults);
        const auto timeOf = [&book](const QByteArray &user) {
            QElapsedTimer clock;
            clock.start();
            for (int i = 0; i < 3; ++i)
                isPassword({user, "wrong"}, book.hashOf(user));
            return clock.elapsed();
        };
        // The scheme and the cost decide how long a check takes.
        QCOMPARE(book.hashOf("nobody").first(7), "$2y$11$");
        QCOMPARE(book.hashOf("nobody").size(), book.hashOf("cd").size());
        if (csis::test::isBenchmark()) {
            csis::test::checkRatio("an unknown user to a known one", timeOf("nobody"), timeOf("cd"), 2);
            csis::test::checkRatio("a known user to an unknown one", timeOf("cd"), timeOf("nobody"), 2);
        }
    }

    // Not even a password that looks like the parts of another entry finds that entry.
    void verdicts()
    {
        const auto now = std::chrono::steady_clock::time_point();
        VerdictCache cache(secrets::secretOf(QByteArray(32, 'k')));
        cache.insert({"cd", "open"}, "hash", true, now);
        cache.insert({"cd", "shut"}, "hash", false, now);
        QCOMPARE(cache.find({"cd", "open"}, "hash", now), std::optional(true));
        QCOMPARE(cache.find({"cd", "shut"}, "hash", now), std::optional(false));
        QCOMPARE(cache.find({"cd", "open"}, "another hash", now), std::nullopt); // the password was changed
        QCOMPARE(cache.find({"c", "dopen"}, "hash", now), std::nullopt);
        QCOMPARE(cache.find({"cd", "hopen"}, "has", now), std::nullopt);
        QCOMPARE(cache.find({"cdhash", "open"}, "", now), std::nullopt);
        QCOMPARE(cache.find({"cd", "open"}, "hash", now + std::chrono::hours(11)), std::optional(true));
        QCOMPARE(cache.find({"cd", "open"}, "hash", now + std::chrono::hours(22)), std::optional(true)); // used meanwhile
        QCOMPARE(cache.find({"cd", "open"}, "hash", now + std::chrono::hours(35)), std::nullopt);
        QCOMPARE(cache.find({"cd", "shut"}, "hash", now + std::chrono::seconds(11)), std::nullopt);
        for (int i = 0; i < 20000; ++i)
            cache.insert({"cd", QByteArray::number(i)}, "hash", false, now);
        QCOMPARE(cache.find({"cd", "open"}, "hash", now), std::optional(true)); // guesses drive nobody out
    }

    void manifests()
    {
        const Manifest manifest{.at = "2026-11-30T08:13:18Z", .keys = {ring("k").active().digest}, .files = {{u"states/x.tfstate"_s, "aa"}}};
        const Manifest read = *readManifest(writeManifest(manifest));
        QCOMPARE(read.files, manifest.files);
        QCOMPARE(manifestFault(read, manifest.files), QString());
        QVERIFY(manifestFault(read, {}).contains("missing"_L1));
        QVERIFY(manifestFault(read, {{u"states/x.tfstate"_s, "ab"}}).contains("damaged"_L1));
        QVERIFY(manifestFault(read, {{u"states/x.tfstate"_s, "aa"}, {u"evil"_s, "aa"}}).contains("evil"_L1));
        QVERIFY(missingKeys(read, ring("nk")).isEmpty());
        QCOMPARE(missingKeys(read, ring("n")), manifest.keys);
        for (const char *text : {"", "{}", "[]", R"({"version":2,"keys":["a"],"files":{}})"})
            QVERIFY(!readManifest(text));
    }

    void logLines()
    {
        const QByteArray line = logLine({.at = "2026-11-30T08:13:18.000000Z", .peer = "10.0.0.7", .by = "cd", .method = "POST", .path = "team/web", .lockId = "f0",
                                         .received = 7, .took = std::chrono::microseconds(1500)},
                                        {.status = 409, .note = u"a \"note\"\nwith lines"_s, .serial = "5"});
        QVERIFY(!line.contains('\n'));
        const QJsonObject fields = QJsonDocument::fromJson(line).object();
        QCOMPARE(fields.value("by"_L1).toString(), u"cd"_s);
        QCOMPARE(fields.value("ms"_L1).toDouble(), 1.5);
        QCOMPARE(fields.value("lock"_L1).toString(), u"f0"_s);
        QCOMPARE(fields.value("status"_L1).toInt(), 409);
    }
};

CSIS_TEST_MAIN(StateSecrets)
#include "tst_secrets.moc"
