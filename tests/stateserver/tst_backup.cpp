// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Backups of a server that goes on serving, and the way back: on the same machine, on another, with damage.
#include "tests/stateserver/serverstand.h"

#include <QTest>

#include <atomic>
#include <thread>

using namespace csis::test;

namespace {

const QByteArray one = "11111111-1111-4111-8111-111111111111";
constexpr int stateCount = 8;

QByteArray pathOf(int number)
{
    return "team/part-" + QByteArray::number(number);
}

} // namespace

class StateBackup : public QObject
{
    Q_OBJECT
private:
    QTemporaryDir m_folder;
    QString m_archive = m_folder.filePath(u"backup.tar"_s);
    QString m_identity = m_folder.filePath(u"identity"_s);
    QByteArray m_recipient;

    bool serve(ServerStand &stand)
    {
        stand.configure("backup_recipients: [" + m_recipient + "]\n");
        return stand.start();
    }
    // Changes a file in an archive, or adds one.
    QString changed(const QString &name, const std::function<QByteArray(const QByteArray &)> &change)
    {
        const QString folder = m_folder.filePath(u"changed"_s);
        QDir(folder).removeRecursively();
        QDir().mkpath(folder);
        const QString archive = m_folder.filePath(u"changed.tar"_s);
        if (runCommand(u"tar"_s, {u"-xf"_s, m_archive, u"-C"_s, folder}, folder).exit != 0 || !writeBytes(folder + u'/' + name, change(fileBytes(folder + u'/' + name)))
            || runCommand(u"tar"_s, {u"-cf"_s, archive, u"-C"_s, folder, u"."_s}, folder).exit != 0)
            return {};
        return archive;
    }

private Q_SLOTS:
    void initTestCase()
    {
        const Printed made = runCommand(u"age-keygen"_s, {u"-o"_s, m_identity}, m_folder.path());
        if (made.exit != 0)
            QSKIP("no age-keygen");
        m_recipient = made.err.section(u"Public key: "_s, 1).trimmed().toUtf8();
    }

    // States are written all the time; the backup shows them as they stood in one moment.
    void ofOneMoment()
    {
        ServerStand stand;
        QVERIFY2(serve(stand), stand.said().constData());
        for (int i = 0; i < stateCount; ++i)
            QCOMPARE(stand.cd("LOCK", pathOf(i), lockRecord(one)).status, 200);
        std::atomic<bool> isOver = false;
        std::atomic<int> faults = 0;
        std::atomic<qint64> rounds = 0;
        std::thread writer([&] {
            for (qint64 serial = 1; !isOver; ++serial) {
                for (int i = 0; i < stateCount; ++i)
                    faults += stand.cd("POST", pathOf(i) + "?ID=" + one, stateText(serial)).status == 200 ? 0 : 1;
                rounds = serial;
            }
        });
        QTRY_VERIFY(rounds > 3);
        for (int round = 0; round < 5; ++round) {
            const Printed done = stand.run({u"backup"_s, m_archive});
            if (done.exit != 0)
                isOver = true;
            QVERIFY2(done.exit == 0, qPrintable(done.all()));
            const QString folder = m_folder.filePath(u"seen-%1"_s.arg(round));
            QDir().mkpath(folder);
            QCOMPARE(runCommand(u"tar"_s, {u"-xf"_s, m_archive, u"-C"_s, folder}, folder).exit, 0);
            QList<qint64> serials;
            for (const QFileInfo &file : QDir(folder + u"/states"_s).entryInfoList(QDir::Files)) {
                const QByteArray header = fileBytes(file.filePath()).split('\n').value(1);
                serials.append(QJsonDocument::fromJson(header).object().value("serial"_L1).toString().toLongLong());
            }
            QCOMPARE(serials.size(), stateCount);
            const auto [least, most] = std::ranges::minmax(serials);
            QVERIFY2(most - least <= 1, qPrintable(u"%1 to %2"_s.arg(least).arg(most))); // the writer goes through them in turn
        }
        isOver = true;
        writer.join();
        QCOMPARE(faults.load(), 0);
        QVERIFY(QDir(stand.file(u"data"_s)).entryList({u"archive-*"_s}).isEmpty());
        QCOMPARE(stand.stop(), 0);
    }

    void backAgain()
    {
        ServerStand stand;
        QVERIFY(serve(stand));
        QCOMPARE(stand.cd("LOCK", "team/web", lockRecord(one)).status, 200);
        QCOMPARE(stand.cd("POST", "team/web?ID=" + one, stateText(1, "of then")).status, 200);
        QFile::remove(m_archive);
        QVERIFY(stand.run({u"backup"_s}).exit == 0); // to standard output
        QCOMPARE(stand.run({u"backup"_s, m_archive}).exit, 0);
        QCOMPARE(stand.cd("POST", "team/web?ID=" + one, stateText(2, "later")).status, 200);
        QCOMPARE(stand.cd("UNLOCK", "team/web", lockRecord(one)).status, 200);

        const Printed running = stand.run({u"restore"_s, m_archive});
        QCOMPARE(running.exit, 1);
        QVERIFY2(running.err.contains("uses"_L1), qPrintable(running.err));
        QCOMPARE(stand.cd("GET", "team/web").body, stateText(2, "later"));
        stand.stop();
        const Printed done = stand.run({u"restore"_s, m_archive});
        QVERIFY2(done.exit == 0, qPrintable(done.all()));
        QVERIFY(QDir(done.out.trimmed().section(u' ', -1)).exists(u"states"_s)); // those of before are kept
        QVERIFY(stand.start());
        QCOMPARE(stand.cd("GET", "team/web").body, stateText(1, "of then"));
        const Reply locked = stand.cd("LOCK", "team/web", lockRecord("2"));
        QCOMPARE(locked.status, 423); // the lock of then, which says where it comes from
        QVERIFY2(locked.body.contains("restored from the backup of 20"), locked.body.constData());
        QCOMPARE(stand.cd("UNLOCK", "team/web", lockRecord(one)).status, 200);
    }

    // Another machine has another key. The restore says which is needed, and takes it in three ways.
    void onAnotherMachine()
    {
        for (const QString &way : {u"--key"_s, u"--identity"_s, u"archive"_s}) {
            ServerStand other;
            QVERIFY(serve(other));
            QCOMPARE(other.cd("LOCK", "team/own", lockRecord(one)).status, 200);
            QCOMPARE(other.cd("POST", "team/own?ID=" + one, stateText(7)).status, 200);
            // Without the key: nothing changes, and the server runs on.
            const QByteArray key = fileBytes(other.file(u"data/state.key"_s));
            const Printed refused = other.run({u"restore"_s, m_archive});
            QCOMPARE(refused.exit, 1);
            QVERIFY2(refused.err.contains("needs the key"_L1) && refused.err.contains("--identity"_L1), qPrintable(refused.err));
            QCOMPARE(other.cd("GET", "team/own").body, stateText(7));
            QCOMPARE(fileBytes(other.file(u"data/state.key"_s)), key);
            other.stop();

            const QString opened = m_folder.filePath(u"opened.key"_s);
            const Printed age = runCommand(u"sh"_s, {u"-c"_s, u"tar -xOf "_s + m_archive + u" ./state.key.age | age -d -i "_s + m_identity + u" > "_s + opened}, m_folder.path());
            QVERIFY2(age.exit == 0, qPrintable(age.all()));
            const QStringList arguments = way == "--key"_L1 ? QStringList{way, opened, m_archive}
                : way == "--identity"_L1                    ? QStringList{way, m_identity, m_archive}
                                                            : QStringList{changed(u"state.key"_s, [&](const QByteArray &) { return fileBytes(opened); })};
            const Printed done = other.run(QStringList{u"restore"_s} + arguments);
            QVERIFY2(done.exit == 0, qPrintable(done.all()));
            QVERIFY2(other.start(), other.said().constData());
            QCOMPARE(other.cd("GET", "team/web").body, stateText(1, "of then"));
            QCOMPARE(other.cd("GET", "team/own").status, 200);
            other.stop();
        }
    }

    void damaged()
    {
        ServerStand stand;
        QVERIFY(serve(stand));
        const QString state = QFileInfo(stand.stateFile("team/web")).fileName();
        const auto flip = [](QByteArray bytes) {
            bytes[bytes.size() / 2] = char(bytes[bytes.size() / 2] ^ 1);
            return bytes;
        };
        const auto refused = [&](const QString &archive, const char *said) {
            const Printed done = stand.run({u"restore"_s, u"--identity"_s, m_identity, archive});
            QCOMPARE(done.exit, 1);
            QVERIFY2(done.err.contains(QLatin1StringView(said)), qPrintable(done.err));
            QCOMPARE(stand.cd("GET", "team/web").status, 404); // served all the time
        };
        refused(changed(u"states/"_s + state, flip), "is damaged");
        refused(changed(u"states/"_s + QString(64, u'0') + u".tfstate"_s, [](const QByteArray &) { return "more"; }), "is not in the manifest");
        refused(changed(u"manifest.json"_s, [](const QByteArray &) { return "{}"; }), "not a state server backup");
        QVERIFY(writeBytes(m_folder.filePath(u"cut.tar"_s), fileBytes(m_archive).first(2000)));
        refused(m_folder.filePath(u"cut.tar"_s), "tar failed");
        refused(m_folder.filePath(u"none.tar"_s), "tar failed");
        stand.stop();
    }

    // A unit is stopped once all is in order, and started again. Here a script stands in for systemctl and does what it says.
    void withItsUnit_data()
    {
        QTest::addColumn<QByteArray>("active");
        QTest::addColumn<QByteArray>("units");
        QTest::newRow("alone") << QByteArray("none") << QByteArray("state.service");
        QTest::newRow("with its socket") << QByteArray("state.socket") << QByteArray("state.socket state.service"); // it would start the service again
    }
    void withItsUnit()
    {
        QFETCH(QByteArray, active);
        QFETCH(QByteArray, units);
        ServerStand stand;
        QVERIFY(serve(stand));
        stand.keepPort();
        const QString script = stand.file(u"bin/systemctl"_s);
        QVERIFY(writeBytes(script, "#!/bin/sh\nif [ $1 = is-active ]; then [ $3 = " + active + " ]; exit; fi\necho \"$@\" >> " + stand.file(u"calls"_s).toUtf8() + "\nif [ $1 = stop ]; then kill -TERM "
                                       + QByteArray::number(stand.processId()) + "; while kill -0 " + QByteArray::number(stand.processId()) + " 2>/dev/null && ! grep -q 'State:.Z' /proc/"
                                       + QByteArray::number(stand.processId()) + "/status; do sleep 0.1; done; fi\n"));
        QFile::setPermissions(script, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        const QMap<QString, QString> variables{{u"PATH"_s, stand.file(u"bin"_s) + u':' + environment("PATH")}};
        const Printed refused = stand.run({u"restore"_s, m_archive, u"--unit"_s, u"state.service"_s}, {}, variables);
        QCOMPARE(refused.exit, 1); // no key: the server was not touched
        QVERIFY(!QFile::exists(stand.file(u"calls"_s)));
        const Printed done = stand.run({u"restore"_s, m_archive, u"--identity"_s, m_identity, u"--unit"_s, u"state.service"_s}, {}, variables);
        QVERIFY2(done.exit == 0, qPrintable(done.all()));
        QCOMPARE(fileBytes(stand.file(u"calls"_s)), QByteArray("stop " + units + "\nstart " + units + '\n'));
    }

    // What root does beside the server leaves no file that the server's user cannot open.
    void byRoot()
    {
        constexpr uint user = 65534;
        ServerStand stand;
        const QByteArray data = stand.file(u"data"_s).toUtf8();
        QVERIFY(serve(stand));
        QCOMPARE(stand.cd("LOCK", "team/web", lockRecord(one)).status, 200);
        stand.stop();
        for (const char *name : {"server.lock", "gate.entrance", "gate.inside"})
            QVERIFY(QFile::remove(QString::fromUtf8(data + '/' + name)));
        if (::geteuid() != 0 || runCommand(u"chown"_s, {u"-R"_s, QString::number(user), QString::fromUtf8(data)}, stand.file({})).exit != 0)
            QSKIP("only root can do this");
        QCOMPARE(runCommand(u"chmod"_s, {u"755"_s, stand.file({})}, stand.file({})).exit, 0); // that user has to get there
        QCOMPARE(stand.run({u"backup"_s, m_folder.filePath(u"root.tar"_s)}).exit, 0);
        const Printed done = stand.run({u"restore"_s, m_folder.filePath(u"root.tar"_s)});
        QVERIFY2(done.exit == 0, qPrintable(done.all()));
        for (const char *name : {"server.lock", "gate.entrance", "gate.inside", "state.key", "store", "store/locks"})
            QVERIFY2(QFileInfo(QString::fromUtf8(data + '/' + name)).ownerId() == user, name);
    }

    // A write that a backup cannot wait for is not done at all.
    void withoutTheGate()
    {
        ServerStand stand;
        QVERIFY(serve(stand));
        QVERIFY(QFile::remove(stand.file(u"data/gate.entrance"_s)) && QDir().mkpath(stand.file(u"data/gate.entrance"_s)));
        QCOMPARE(stand.cd("LOCK", "team/web", lockRecord(one)).status, 500);
        QVERIFY2(stand.log().contains("files of the server's user"), stand.log().constData());
        QVERIFY(QDir().rmdir(stand.file(u"data/gate.entrance"_s)));
        QCOMPARE(stand.cd("LOCK", "team/web", lockRecord(one)).status, 200);
        stand.stop();
    }

    void withoutARecipient()
    {
        ServerStand stand;
        QVERIFY(stand.start());
        const Printed refused = stand.run({u"backup"_s, m_folder.filePath(u"x.tar"_s)});
        QCOMPARE(refused.exit, 1);
        QVERIFY(refused.err.contains("backup_recipients"_L1));
        QVERIFY(!QFile::exists(m_folder.filePath(u"x.tar"_s)));
        QCOMPARE(stand.cd("GET", "team/web").status, 404);
    }
};

CSIS_TEST_MAIN(StateBackup)
#include "tst_backup.moc"
