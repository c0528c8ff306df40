// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// States and locks through kills, full disks, races and restarts; the key and who may read it.
#include "tests/stateserver/serverstand.h"

#include <QTest>

#include <atomic>
#include <thread>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <sys/stat.h>

using namespace csis::test;

namespace {

const QByteArray one = "11111111-1111-4111-8111-111111111111";
const QByteArray two = "22222222-2222-4222-8222-222222222222";

int modeOf(const QString &path)
{
    struct stat status = {};
    return ::stat(qPrintable(path), &status) == 0 ? int(status.st_mode & 0777) : -1;
}

qint64 serialOf(const QByteArray &state)
{
    return QJsonDocument::fromJson(state).object().value("serial"_L1).toInteger(-1);
}

} // namespace

class StateDurability : public QObject
{
    Q_OBJECT
private:
    std::unique_ptr<ServerStand> m_stand;

private Q_SLOTS:
    void init()
    {
        m_stand = std::make_unique<ServerStand>();
        QVERIFY2(m_stand->start(), m_stand->said().constData());
        m_stand->keepPort();
    }
    void cleanup() { m_stand.reset(); }

    void locksOutliveTheServer()
    {
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        for (const bool isKilled : {true, false}) {
            isKilled ? m_stand->kill() : static_cast<void>(m_stand->stop());
            QVERIFY(m_stand->start());
            const Reply refused = m_stand->cd("LOCK", "team/web", lockRecord(two));
            QCOMPARE(refused.status, 423);
            QCOMPARE(refused.body, lockRecord(one));
            QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(isKilled ? 1 : 2)).status, 200);
        }
        QCOMPARE(m_stand->cd("UNLOCK", "team/web", lockRecord(one)).status, 200);
        m_stand->kill();
        QVERIFY(m_stand->start());
        QCOMPARE(m_stand->cd("UNLOCK", "team/web", lockRecord(one)).status, 200); // the answer of before was lost
    }

    // Killed again and again while states are written: what was acknowledged is there, and whatever is there is whole.
    void killedWhileWriting()
    {
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        const QByteArray content(2 << 20, 'w');
        qint64 acknowledged = 0;
        qint64 sent = 0;
        for (int round = 0; round < 25; ++round) {
            std::atomic<bool> isOver = false;
            std::thread killer([&] {
                std::this_thread::sleep_for(std::chrono::milliseconds(20 + 13 * round));
                m_stand->signal(SIGKILL);
                isOver = true;
            });
            while (!isOver) {
                if (m_stand->cd("POST", "team/web?ID=" + one, stateText(++sent, content)).status == 200)
                    acknowledged = sent;
            }
            killer.join();
            m_stand->kill();
            QVERIFY(m_stand->start());
            const Reply reply = m_stand->cd("GET", "team/web");
            QVERIFY(reply.status == 200 || (reply.status == 404 && acknowledged == 0));
            if (reply.status == 200) {
                const qint64 serial = serialOf(reply.body);
                QVERIFY2(serial >= acknowledged, qPrintable(u"%1 was acknowledged, %2 is there"_s.arg(acknowledged).arg(serial)));
                QVERIFY(reply.body == stateText(serial, content));
                sent = serial;
            }
        }
        QVERIFY(acknowledged > 10);
        QVERIFY(QDir(m_stand->file(u"data/store/states"_s)).entryList(QDir::Files | QDir::Hidden).size() == 1); // no drafts are left
    }

    // Killed while locks are taken and released: a lock is whole or not there.
    void killedWhileLocking()
    {
        for (int round = 0; round < 15; ++round) {
            std::thread killer([&] {
                std::this_thread::sleep_for(std::chrono::milliseconds(10 + 7 * round));
                m_stand->signal(SIGKILL);
            });
            QByteArray held;
            for (int i = 0; i < 100000; ++i) {
                const QByteArray id = QByteArray::number(round) + '-' + QByteArray::number(i);
                const int status = m_stand->cd("LOCK", "team/web", lockRecord(id)).status;
                held = status == 200 ? id : held;
                if (status != 200 || m_stand->cd("UNLOCK", "team/web", lockRecord(id)).status != 200)
                    break;
                held.clear();
            }
            killer.join();
            m_stand->kill();
            QVERIFY(m_stand->start());
            const Reply reply = m_stand->cd("LOCK", "team/web", lockRecord(two));
            QVERIFY(reply.status == 200 || reply.status == 423);
            if (reply.status == 423) {
                const QByteArray holder = QJsonDocument::fromJson(reply.body).object().value("ID"_L1).toString().toUtf8();
                QVERIFY2(holder.startsWith(QByteArray::number(round) + '-'), reply.body.constData());
            }
            QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 0);
        }
    }

    // Two clients ask in the same moment: one has it, the other is told who.
    void races()
    {
        m_stand->cd("GET", "team/none");
        const int rounds = 1000;
        std::array<std::vector<Reply>, 2> replies;
        std::atomic<int> arrived = 0;
        const auto client = [&](size_t which) {
            QTcpSocket socket;
            if (!m_stand->connectTo(socket))
                return;
            for (int round = 0; round < rounds; ++round) {
                ++arrived;
                while (arrived < 2 * (round + 1))
                    std::this_thread::yield();
                socket.write(request("LOCK", "/state/team/race-" + QByteArray::number(round), basic("cd", "pass of cd"), lockRecord(which == 0 ? one : two)));
                replies[which].push_back(readReply(socket));
            }
        };
        std::thread second(client, 1);
        client(0);
        second.join();
        int firstWon = 0;
        QCOMPARE(replies[0].size(), size_t(rounds));
        QCOMPARE(replies[1].size(), size_t(rounds));
        for (size_t round = 0; round < size_t(rounds); ++round) {
            const bool isFirst = replies[0][round].status == 200;
            firstWon += isFirst ? 1 : 0;
            QCOMPARE(replies[isFirst ? 1 : 0][round].status, 423);
            QCOMPARE(replies[isFirst ? 0 : 1][round].status, 200);
            QCOMPARE(replies[isFirst ? 1 : 0][round].body, lockRecord(isFirst ? one : two));
        }
        qInfo("the first won %d of %d", firstWon, rounds);
    }

    // Who reads while another writes sees one state or the next, never none and never half of one.
    void readersBesideAWriter()
    {
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        const QByteArray content(1 << 20, 'r');
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(1, content)).status, 200);
        std::atomic<bool> isOver = false;
        std::atomic<int> reads = 0;
        std::atomic<int> faults = 0;
        std::thread reader([&] {
            qint64 last = 1;
            while (!isOver) {
                const Reply reply = m_stand->cd("GET", "team/web");
                const qint64 serial = serialOf(reply.body);
                faults += reply.status == 200 && serial >= last && reply.body == stateText(serial, content) ? 0 : 1;
                last = serial;
                ++reads;
            }
        });
        for (int serial = 2; serial <= 150; ++serial)
            QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(serial, content)).status, 200);
        isOver = true;
        reader.join();
        QVERIFY(reads > 20);
        QCOMPARE(faults.load(), 0);
    }

    void onAFullDisk()
    {
        m_stand->kill();
        const QString data = m_stand->file(u"data"_s);
        QVERIFY(QFile::remove(m_stand->file(u"config.yaml.in-use"_s))); // this is a new installation
        // A disk of its own of 3 MB, seen by the server alone.
        const QStringList own{u"unshare"_s, u"--mount"_s, u"--map-root-user"_s, u"sh"_s, u"-c"_s,
                              u"mount -t tmpfs -o size=3m none "_s + data + u" && exec \"$@\""_s, u"sh"_s};
        if (runCommand(own.front(), own.sliced(1) + QStringList{u"true"_s}, data).exit != 0)
            QSKIP("this system lets nobody mount a disk for a test");
        QVERIFY2(m_stand->start(own), m_stand->said().constData());
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        const QByteArray small = stateText(1, QByteArray(600 << 10, 'a'));
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, small).status, 200);
        for (int i = 0; i < 5; ++i) {
            const Reply reply = m_stand->cd("POST", "team/web?ID=" + one, stateText(2, QByteArray(4 << 20, 'b')));
            QCOMPARE(reply.status, 507);
            QVERIFY(m_stand->cd("GET", "team/web").body == small);
        }
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(2)).status, 200); // nothing was left lying about
        QCOMPARE(m_stand->cd("UNLOCK", "team/web", lockRecord(one)).status, 200);
    }

    // A power cut after an answer takes nothing back: bytes, name and folder are flushed before it.
    void flushedBeforeTheAnswer()
    {
        const QString watch = environment("CSIS_FLUSHWATCH");
        if (watch.isEmpty())
            QSKIP("a sanitizer is in the way");
        m_stand->kill();
        const QString log = m_stand->file(u"flushes"_s);
        QVERIFY(m_stand->start({u"env"_s, u"LD_PRELOAD="_s + watch, u"CSIS_FLUSH_LOG="_s + log}));
        QCOMPARE(m_stand->cd("GET", "team/none").status, 404);
        const auto steps = [&](const QByteArray &method, const QByteArray &path, const QByteArray &body) {
            QFile::remove(log);
            const int status = m_stand->cd(method, path, body).status;
            QByteArrayList seen;
            for (const QByteArray &line : fileBytes(log).trimmed().split('\n')) {
                const QByteArray place = line.sliced(line.contains("/store/") ? line.indexOf("/store/") + 7 : line.indexOf(' ') + 1);
                seen.append(line.split(' ').front() + ' ' + (place.contains(".draft-") ? QByteArray("draft") : place.split('/').front()));
            }
            return status == 200 ? seen : QByteArrayList();
        };
        const QByteArrayList locked = steps("LOCK", "team/web", lockRecord(one));
        // The first lock of a state also records its path.
        QCOMPARE(locked, (QByteArrayList{"flush draft", "rename locks", "flush locks", "flush draft", "link locks", "flush locks", "answer client"}));
        const QByteArrayList written = steps("POST", "team/web?ID=" + one, stateText(1));
        QCOMPARE(written, (QByteArrayList{"flush draft", "rename states", "flush states", "flush draft", "rename inventory", "flush inventory", "answer client"}));
        const QByteArrayList again = steps("POST", "team/web?ID=" + one, stateText(2));
        QCOMPARE(again, (QByteArrayList{"link versions", "flush draft", "rename states", "flush states", "answer client"}));
        const QByteArrayList released = steps("UNLOCK", "team/web", lockRecord(one));
        QCOMPARE(released, (QByteArrayList{"rename locks", "flush locks", "answer client"}));
    }

    // Whoever removes older backups after this one can rely on it.
    void flushedBackup()
    {
        const QString watch = environment("CSIS_FLUSHWATCH");
        if (watch.isEmpty())
            QSKIP("a sanitizer is in the way");
        m_stand->configure("backup_recipients: [age1yza4f98vt6kq8fuxq97eelmu7exd0uw06azgfwln0s4adfwrkf7qq2pnll]\n");
        const QString log = m_stand->file(u"flushes"_s);
        QVERIFY(QDir().mkpath(m_stand->file(u"kept"_s)));
        CSIS_ENDS_WITH(m_stand->run({u"backup"_s, m_stand->file(u"kept/a.tar"_s)}, {}, {{u"LD_PRELOAD"_s, watch}, {u"CSIS_FLUSH_LOG"_s, log}}), 0);
        const QByteArray kept = m_stand->file(u"kept"_s).toUtf8();
        const QByteArray seen = fileBytes(log);
        QVERIFY2(seen.endsWith("flush " + kept + "/a.tar.part\nrename " + kept + "/a.tar\nflush " + kept + '\n'), seen.constData());
    }

    // Locks that are no files any more, states that cannot be read: the server goes on, and a person can release them.
    void whatIsDamaged()
    {
        const QString state = m_stand->stateFile("team/web");
        const QString lock = QString(state).replace("/states/"_L1, "/locks/"_L1).replace(".tfstate"_L1, ".lock"_L1);
        QVERIFY(QDir().mkpath(lock));
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 423);
        QCOMPARE(m_stand->cd("UNLOCK", "team/web").status, 200);
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        QVERIFY2(m_stand->run({u"states"_s}).out.contains("locked by ada@desk"_L1), "a lock without a state is listed too");
        QVERIFY(writeBytes(state, "half a st"));
        QCOMPARE(m_stand->cd("GET", "team/web").status, 500);
        QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 0);
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(two)).status, 200);
        QVERIFY(QFile::remove(state));
        QVERIFY(QDir().mkpath(state));
        QCOMPARE(m_stand->cd("GET", "team/web").status, 500);
    }

    void theKey()
    {
        const QString key = m_stand->file(u"data/state.key"_s);
        QCOMPARE(modeOf(key), 0600);
        QCOMPARE(modeOf(m_stand->file(u"data/store"_s)), 0700);
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(1, "a secret of the graph")).status, 200);
        QCOMPARE(modeOf(m_stand->stateFile("team/web")), 0600);
        QVERIFY(!fileBytes(m_stand->stateFile("team/web")).contains("a secret"));
        const QByteArray before = fileBytes(key);
        m_stand->stop();
        QVERIFY(m_stand->start());
        QCOMPARE(fileBytes(key), before); // made once
        // A new key before the old one: old states are read, new ones need the new key.
        QCOMPARE(m_stand->run({u"new-key"_s}).exit, 0);
        QVERIFY(fileBytes(key).endsWith(before) && fileBytes(key).size() > before.size());
        m_stand->stop();
        QVERIFY(m_stand->start());
        QCOMPARE(m_stand->cd("GET", "team/web").body, stateText(1, "a secret of the graph"));
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(2)).status, 200);
        m_stand->stop();
        // The old key opens an old version still, the new one the state.
        const QByteArray both = fileBytes(key);
        QVERIFY(writeBytes(key, both.chopped(before.size())));
        QVERIFY(!m_stand->start());
        QVERIFY2(m_stand->said().contains("team/web (versions) needs the key"), m_stand->said().constData());
        QVERIFY(writeBytes(key, before));
        QVERIFY(!m_stand->start());
        QVERIFY2(m_stand->said().contains("needs the key"), m_stand->said().constData());
        // Others can read it: not with us.
        QCOMPARE(::chmod(qPrintable(key), 0644), 0);
        QVERIFY(!m_stand->start());
        QVERIFY2(m_stand->said().contains("chmod 600"), m_stand->said().constData());
        // It is gone, but states are there: a new one would open none of them.
        QVERIFY(QFile::remove(key));
        QVERIFY(!m_stand->start());
        QVERIFY(!QFile::exists(key));
    }

    void oneServerAFolder()
    {
        const Printed second = m_stand->run({u"serve"_s});
        QCOMPARE(second.exit, 1);
        QVERIFY2(second.err.contains("uses"_L1), qPrintable(second.err));
        QCOMPARE(m_stand->cd("GET", "team/none").status, 404);
    }

    void withoutDeployers()
    {
        m_stand->stop();
        const QByteArray users = fileBytes(m_stand->file(u"users"_s));
        for (const QByteArray &text : {QByteArray(), QByteArray("# nobody\n"), QByteArray("cd:$apr1$abcdefgh$0123456789012345678901\n")}) {
            QVERIFY(writeBytes(m_stand->file(u"users"_s), text));
            QVERIFY(!m_stand->start());
            QVERIFY2(m_stand->said().contains("contains no valid user"), m_stand->said().constData());
        }
        QVERIFY(writeBytes(m_stand->file(u"users"_s), users));
        QVERIFY(m_stand->start());
    }

    // Told to stop, it answers what it was asked before.
    void stopsWhenItIsDone()
    {
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        QTcpSocket idle;
        QTcpSocket busy;
        QVERIFY(m_stand->connectTo(idle) && m_stand->connectTo(busy));
        const QByteArray bytes = request("POST", "/state/team/web?ID=" + one, basic("cd", "pass of cd"), stateText(1));
        busy.write(bytes.chopped(10));
        busy.flush();
        QTest::qWait(300);
        m_stand->signal(SIGTERM);
        QVERIFY(idle.waitForDisconnected());
        QTcpSocket late;
        QVERIFY(!m_stand->connectTo(late));
        busy.write(bytes.last(10));
        const Reply reply = readReply(busy);
        QCOMPARE(reply.status, 200);
        QCOMPARE(reply.field("Connection"), QByteArray("close"));
        QCOMPARE(m_stand->end(), 0);
        QVERIFY(m_stand->start());
        QCOMPARE(m_stand->cd("GET", "team/web").body, stateText(1));
    }

    // The service manager holds the port. Who asks while no server is there waits for the next one instead of failing.
    void restartsUnnoticed()
    {
        m_stand->kill();
        const int handle = ::socket(AF_INET, SOCK_STREAM, 0);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof address;
        QVERIFY(::bind(handle, reinterpret_cast<sockaddr *>(&address), size) == 0 && ::listen(handle, 16) == 0
                && ::getsockname(handle, reinterpret_cast<sockaddr *>(&address), &size) == 0);
        m_stand->configure({}, "  - {port: " + QByteArray::number(ntohs(address.sin_port)) + "}\n");
        m_stand->giveSocket(handle);
        const QStringList asManager{u"sh"_s, u"-c"_s, u"LISTEN_FDS=1 LISTEN_PID=$$ exec \"$@\""_s, u"sh"_s};
        QVERIFY2(m_stand->start(asManager), m_stand->said().constData());
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        for (const bool isKilled : {false, true}) {
            isKilled ? m_stand->kill() : static_cast<void>(m_stand->stop());
            QTcpSocket early;
            QVERIFY(m_stand->connectTo(early));
            early.write(request("POST", "/state/team/web?ID=" + one, basic("cd", "pass of cd"), stateText(isKilled ? 2 : 1)));
            early.flush();
            QTest::qWait(500);
            QVERIFY(m_stand->start(asManager));
            QCOMPARE(readReply(early).status, 200);
        }
        ::close(handle);
    }

    // What a person can do beside the server.
    void byHand()
    {
        QCOMPARE(m_stand->cd("LOCK", "team/web", lockRecord(one)).status, 200);
        for (int serial = 1; serial <= 3; ++serial)
            QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(serial)).status, 200);
        const Printed states = m_stand->run({u"states"_s});
        QVERIFY2(states.out.contains("team/web  serial 3"_L1) && states.out.contains("locked by ada@desk"_L1), qPrintable(states.all()));
        QCOMPARE(m_stand->run({u"show"_s, u"team/web"_s}).out.toUtf8(), stateText(3));
        const QString oldest = m_stand->run({u"versions"_s, u"team/web"_s}).out.trimmed().section(u'\n', -1).section(u' ', 0, 0);
        QCOMPARE(m_stand->run({u"show"_s, u"team/web"_s, oldest}).out.toUtf8(), stateText(1));
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(1)).status, 409);
        QCOMPARE(m_stand->run({u"accept"_s, u"team/web"_s}).exit, 0);
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(1)).status, 200);
        QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 0);
        QCOMPARE(m_stand->run({u"unlock"_s, u"team/web"_s}).exit, 1);
        QCOMPARE(m_stand->run({u"unlock"_s, u"nowhere"_s}).exit, 1);
        QCOMPARE(m_stand->cd("POST", "team/web?ID=" + one, stateText(5)).status, 409); // the lock was taken away
        const Printed line = m_stand->run({u"password"_s, u"workstation-eva"_s, u"--cost"_s, u"10"_s}, "open sesame\n");
        QVERIFY(line.out.startsWith("workstation-eva:$2y$10$"_L1));
        QVERIFY(writeBytes(m_stand->file(u"users"_s), fileBytes(m_stand->file(u"users"_s)) + line.out.toUtf8()));
        QCOMPARE(m_stand->raw(request("GET", "/state/team/web", basic("workstation-eva", "open sesame"))).status, 200);
        QCOMPARE(m_stand->run({u"check"_s}).exit, 0);
        QCOMPARE(m_stand->run({u"serve"_s, u"--nonsense"_s}).exit, 2);
    }
};

CSIS_TEST_MAIN(StateDurability)
#include "tst_durability.moc"
