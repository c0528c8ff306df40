// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The directory store on a SIMULATED disk. Each write, sync, rename, link, unlink and mkdir of one scenario
// fails or is cut off in turn. By default each gets one kind of fault; CSIS_ALL_CUTS=1 gives each every kind.
#include "core/statestore/management.h"
#include "tests/stateserver/simulateddisk.h"
#include "tests/support/testmain.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/startup.h"
#include "workers/stateserver/storeid.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::statestore;
using csis::test::SimulatedDisk;
using Loss = SimulatedDisk::Loss;

namespace {

const QByteArray web = "team/web";
const QByteArray db = "team/db";

QByteArray stateText(int serial, int value)
{
    return R"({"version":4,"lineage":"l","serial":)" + QByteArray::number(serial) + R"(,"outputs":{"x":)" +
           QByteArray::number(value) + "}}";
}

// What clients can observe: "<path>" is a state, "<path> lock" its lock, "<path> deleted" what undelete
// restores.
using Contents = QMap<QByteArray, QByteArray>;

// A server without its sockets.
class Node
{
public:
    explicit Node(const QString &data)
    {
        m_settings.data = data;
        m_settings.createsStore = true;
        m_settings.keyFile = data + u"/state.key"_s;
    }

    Result<void> start()
    {
        m_store.reset();
        auto store = stateserver::openStore(m_settings, stateserver::StoreUser::Server);
        return store.and_then([this](const auto &opened) { return prepareStore(m_settings, *opened); })
            .transform([&](const KeyRing &keys) {
                m_keys = keys;
                m_store = std::move(*store);
            });
    }

    bool run(const QByteArray &path, const std::function<bool(Service &, StateCall)> &work)
    {
        const StatePath parsed = *readPath(path);
        const StateCall call{.path = parsed, .id = stateId(parsed, m_settings.idSecret)};
        bool succeeded = false;
        const auto done = m_store->write(call.id, [&](Storage &storage) {
            Service service(storage, m_keys, m_random, m_clock, {.versions = 2}, true);
            succeeded = work(service, call);
        });
        return done && succeeded;
    }

    bool send(Method method, const QByteArray &path, const QByteArray &body = {})
    {
        return run(path, [&](Service &service, StateCall call) {
            call.lockId = method == Method::Post ? "held" : "";
            return service.serve({.method = method, .call = call}, body).status == 200;
        });
    }

    bool restoreOwnSnapshot()
    {
        auto snapshot = stateserver::ArchiveFolder::make(m_settings.data);
        return snapshot && m_store->exportTo(snapshot->path()) &&
               replaceStore(m_settings, *m_store, *snapshot, {}) && start();
    }

    // Anything wrong appears as an entry that no scenario expects.
    Contents contents()
    {
        Contents found;
        for (const QByteArray &path : {web, db}) {
            const bool isRead = run(path, [&](Service &service, const StateCall &call) {
                const Answer state = service.states().read(call);
                if (state.status != 404)
                    found[path] = state.status == 200 ? state.body : state.note.toUtf8();
                else if (const auto last = Management(service).contents(call, u"previous"_s))
                    found[path + " deleted"] = *last;
                if (const auto holder = service.locks().holder(call.id))
                    found[path + " lock"] = holder->id();
                QSet<QString> serials;
                const QList<VersionSummary> versions = Management(service).versions(call).value();
                for (const VersionSummary &version : versions) {
                    if (serials.contains(version.serial))
                        found[path + " duplicate"] = version.serial.toUtf8();
                    serials.insert(version.serial);
                }
                const VerifyReport report = verifyStorage(service.storage(), m_keys, m_settings.idSecret);
                for (const auto &[file, problem] : report.problems.asKeyValueRange())
                    found[file.toUtf8()] = problem.toUtf8();
                return true;
            });
            if (!isRead)
                found[path] = "the store is unavailable";
        }
        return found;
    }

private:
    ServerSettings m_settings;
    std::unique_ptr<stateserver::Store> m_store;
    KeyRing m_keys;
    files::SystemRandom m_random;
    files::SystemClock m_clock;
};

struct Step
{
    std::function<bool(Node &)> run;
    Contents changes;       ///< an empty value removes the entry
    bool isRequest = false; ///< a client repeats it without looking first
};

Step request(Method method, const QByteArray &path, const QByteArray &body, const Contents &changes)
{
    return {.run = [=](Node &node) { return node.send(method, path, body); },
            .changes = changes,
            .isRequest = true};
}

template<class Work> Step command(const QByteArray &path, const Contents &changes, Work work)
{
    const auto succeeds = [work](Service &service, const StateCall &call) {
        return work(service, call).has_value();
    };
    return {.run = [=](Node &node) { return node.run(path, succeeds); }, .changes = changes};
}

QList<Step> scenario()
{
    const QByteArray record = R"({"ID":"held","Who":"ada"})";
    const auto lock = [&](const QByteArray &path) {
        return request(Method::Lock, path, record, {{path + " lock", "held"}});
    };
    const auto write = [](const QByteArray &path, int serial) {
        return request(Method::Post, path, stateText(serial, serial), {{path, stateText(serial, serial)}});
    };
    const Step unlockWeb = request(Method::Unlock, web, record, {{web + " lock", {}}});
    return {
        {.run = [](Node &node) { return node.start().has_value(); }},
        lock(web),
        write(web, 1),
        write(web, 2),
        write(web, 3),
        write(web, 4),
        unlockWeb,
        command(web, {{web, stateText(5, 3)}},
                [](Service &service, const StateCall &call) {
                    return Management(service).rollback(call, u"3"_s);
                }),
        lock(db),
        write(db, 7),
        command(db, {{db + " lock", {}}},
                [](Service &service, const StateCall &call) { return Management(service).unlock(call); }),
        request(Method::Delete, db, {}, {{db, {}}, {db + " deleted", stateText(7, 7)}}),
        command(db, {{db, stateText(7, 7)}, {db + " deleted", {}}},
                [](Service &service, const StateCall &call) { return Management(service).undelete(call); }),
        lock(db),
        write(db, 8),
        command(db, {},
                [](Service &service, const StateCall &call) { return service.states().accept(call.id); }),
        write(db, 1),
        {.run = &Node::restoreOwnSnapshot},
        write(db, 2),
    };
}

Contents withChanges(Contents contents, const Step &step)
{
    contents.insert(step.changes);
    contents.removeIf([](const Contents::iterator &entry) { return entry->isEmpty(); });
    return contents;
}

enum class Fault { PowerCut, Kill, InputOutputError, DiskFull };

struct Trial
{
    Fault fault;
    Loss loss;
};

QByteArray described(const Contents &contents)
{
    QByteArray text;
    for (const auto &[name, value] : contents.asKeyValueRange())
        text += name + ": " + value + '\n';
    return text;
}

} // namespace

class PowerCuts : public QObject
{
    Q_OBJECT
private:
    const QList<Step> m_steps = scenario();
    int m_cuts = 0;

    // Starts a server on what a power cut leaves, which must be one of the allowed contents.
    void checkAfterCut(SimulatedDisk &disk, Loss loss, unsigned seed, const QList<Contents> &allowed)
    {
        ++m_cuts;
        disk.repair();
        const QTemporaryDir data;
        QVERIFY(data.isValid());
        disk.cutPower(QFile::encodeName(data.path()), loss, seed);
        Node node(data.path());
        const auto started = node.start();
        QVERIFY2(started, started ? "" : qPrintable(started.error().message));
        const Contents found = node.contents();
        QVERIFY2(allowed.contains(found), described(found) + "instead of\n" + described(allowed.back()));
    }

    void runTrial(int operation, const Trial &trial, unsigned seed)
    {
        const QTemporaryDir data;
        QVERIFY(data.isValid());
        SimulatedDisk disk(QFile::encodeName(data.path()));
        const bool stops = trial.fault == Fault::PowerCut || trial.fault == Fault::Kill;
        disk.failAt(operation, trial.fault == Fault::DiskFull ? ENOSPC : EIO, stops);
        Node node(data.path());
        Contents before;
        for (const Step &step : m_steps) {
            const Contents after = withChanges(before, step);
            const bool isAcknowledged = step.run(node);
            if (!disk.hasFailed()) {
                QVERIFY(isAcknowledged);
                before = after;
                continue;
            }
            if (isAcknowledged || trial.fault == Fault::PowerCut)
                return checkAfterCut(disk, trial.loss, seed,
                                     isAcknowledged ? QList{after} : QList{before, after});
            // The client tries again, with a restarted server if need be. The power fails right after the
            // response.
            disk.repair();
            if (stops || !step.isRequest || !step.run(node)) {
                QVERIFY(node.start());
                const Contents found = node.contents();
                QVERIFY2(found == before || found == after, described(found).constData());
                QVERIFY((found == after && !step.isRequest) || step.run(node));
            }
            return checkAfterCut(disk, trial.loss, seed, {after});
        }
        QFAIL("the fault was never reached");
    }

private Q_SLOTS:
    // Without this, a simulation that lost nothing would pass.
    void simulatedDiskDropsWhatIsNotSynced()
    {
        const QTemporaryDir data;
        const QTemporaryDir left;
        SimulatedDisk disk(QFile::encodeName(data.path()));
        stateserver::DiskStorage storage(data.path());
        QVERIFY(storage.replace(u"synced"_s, "1"));
        QFile unsyncedContents(data.filePath(u"named"_s));
        QVERIFY(unsyncedContents.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        QCOMPARE(unsyncedContents.write("2"), 1);
        QVERIFY(storage.settle(u"named"_s));
        QVERIFY(storage.keep(u"synced"_s, u"linked"_s));
        disk.cutPower(QFile::encodeName(left.path()), Loss::All, 0);
        const stateserver::DiskStorage after(left.path());
        QCOMPARE(after.list(u"."_s), (QStringList{u"named"_s, u"synced"_s}));
        QCOMPARE(*after.read(u"named"_s), "");
        QCOMPARE(*after.read(u"synced"_s), "1");
    }

    void simulatedFaultsLoseNothingAcknowledged()
    {
        int operations = 0;
        {
            const QTemporaryDir data;
            const SimulatedDisk disk(QFile::encodeName(data.path()));
            Node node(data.path());
            for (const Step &step : m_steps)
                QVERIFY(step.run(node));
            operations = disk.operations();
        }
        QCOMPARE_GT(operations, 100);
        QList<Trial> trials{{Fault::PowerCut, Loss::None}};
        for (const Fault fault : {Fault::PowerCut, Fault::Kill, Fault::InputOutputError, Fault::DiskFull})
            trials += {{fault, Loss::All}, {fault, Loss::Some}, {fault, Loss::Some}};
        const bool runsAll = !test::environment("CSIS_ALL_CUTS").isEmpty();
        for (int operation = 0; operation < operations; ++operation) {
            for (int kind = 0; kind < trials.size(); ++kind) {
                if (runsAll || kind == operation % trials.size())
                    runTrial(operation, trials[kind], unsigned(operation * 100 + kind));
                QVERIFY2(!QTest::currentTestFailed(),
                         qPrintable(u"operation %1, trial %2"_s.arg(operation).arg(kind)));
            }
        }
        qInfo("simulated: %d power cuts at %d operations", m_cuts, operations);
        QCOMPARE_GE(m_cuts, runsAll ? 2000 : operations);
    }
};

CSIS_TEST_MAIN(PowerCuts)
#include "tst_powercut.moc"
