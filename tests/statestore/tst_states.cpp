// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// States: what is stored, what is refused, and what is kept of those before.
#include "core/base/memoryworld.h"
#include "core/statestore/service.h"
#include "tests/statestore/memorystorage.h"
#include "tests/support/countingrandom.h"
#include "tests/support/testmain.h"

#include <QCryptographicHash>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;
using namespace csis::statestore;

namespace {

const QByteArray lineage = "3f1c8a52-0000-4000-8000-000000000001";
const QByteArray other = "3f1c8a52-0000-4000-8000-000000000002";
const QByteArray lockId = "11111111-1111-4111-8111-111111111111";

QByteArray state(const QByteArray &serial, const QByteArray &content = "a", const QByteArray &ofLineage = lineage)
{
    return R"({"version":4,"terraform_version":"1.11.4","serial":)" + serial + R"(,"lineage":")" + ofLineage
        + R"(","outputs":{"x":{"value":")" + content + R"(","type":"string"}},"resources":[]})";
}
QByteArray emptyState(const QByteArray &serial)
{
    return R"({"version":4,"serial":)" + serial + R"(,"lineage":")" + lineage + R"(","outputs":{},"resources":[],"check_results":null})";
}
QByteArray clientEncrypted(const QByteArray &serial)
{
    return (serial.isEmpty() ? QByteArray("{") : R"({"serial":)" + serial + ',') + R"("lineage":")" + lineage
        + R"(","meta":{"key_provider.pbkdf2.k":"eyJ9"},"encrypted_data":"AAAA","encryption_version":"v0"})";
}
QByteArray md5(const QByteArray &text)
{
    return QCryptographicHash::hash(text, QCryptographicHash::Md5).toBase64();
}

} // namespace

class StatesTest : public QObject
{
    Q_OBJECT
private:
    test::MemoryStorage m_storage;
    test::CountingRandom m_random;
    FixedClock m_clock{{std::chrono::seconds(1764576000), {}}};
    KeyRing m_keys = *KeyRing::read(QByteArray(32, 'k').toBase64());
    Locks m_locks{m_storage};
    StateCall m_call{.path = {"team", "web"}, .id = QByteArray(64, 'c'), .lockId = lockId, .by = "cd"};

    States states(int versions = 100)
    {
        return States(m_storage, m_keys, m_random, m_clock, {versions, {*Pattern::read(u"team/<name>-addresses"_s)}});
    }
    int write(const QByteArray &body, const QByteArray &digest = {}) { return states().write(m_call, digest, body).status; }
    QByteArray stored() { return states().read(m_call).body; }

private Q_SLOTS:
    void init()
    {
        m_storage = {};
        m_call = {.path = {"team", "web"}, .id = QByteArray(64, 'c'), .lockId = lockId, .by = "cd"};
        QCOMPARE(m_locks.lock(m_call.id, R"({"ID":")" + lockId + R"(","Who":"ada","Operation":"OperationTypeApply"})").status, 200);
    }

    // A client takes 404, 204 and an empty 200 for "make everything anew", so only what is truly absent is 404.
    void absentAndBroken()
    {
        QCOMPARE(states().read(m_call).status, 404);
        QCOMPARE(write(state("1")), 200);
        const QString file = States::fileOf(m_call.id);
        const QByteArray good = m_storage.files.value(file);
        const auto flipped = [&good](qsizetype at) {
            QByteArray bytes = good;
            bytes[at] = char(bytes[at] ^ 1);
            return bytes;
        };
        // Where not even the two readable lines can be read, nobody writes over it.
        for (const QByteArray &bytes : {QByteArray(), good.first(20), flipped(14), QByteArray("\0\0\0\0", 4), state("1")}) {
            m_storage.files.insert(file, bytes);
            QCOMPARE(states().read(m_call).status, 500);
            QCOMPARE(write(state("2")), 500);
            QCOMPARE(m_storage.files.value(file), bytes);
        }
        // A client that still knows the state may put it right; what stood there is kept.
        for (const QByteArray &bytes : {good.chopped(1), QByteArray(good + 'x'), flipped(good.size() - 40), flipped(good.size() - 1)}) {
            m_storage.files.insert(file, bytes);
            QCOMPARE(states().read(m_call).status, 500);
            QCOMPARE(write(state("2")), 200);
            QCOMPARE(stored(), state("2"));
            QVERIFY(m_storage.files.values().contains(bytes));
        }
    }

    void bytesComeBackAsTheyCame_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("plain") << QByteArray("a");
        QTest::newRow("letters and emoji") << QByteArray("Grüße 🎈 \xe2\x80\xa8");
        QTest::newRow("escapes") << QByteArray(R"(\u2028 \u003c\u0026\u003e \ud83c\udf88 \\ \")");
        QTest::newRow("1 MB") << QByteArray(1 << 20, 'm');
        QTest::newRow("10 MB") << QByteArray(10 << 20, 'm');
    }
    void bytesComeBackAsTheyCame()
    {
        QFETCH(QByteArray, content);
        const QByteArray text = " " + state("1", content) + "\n";
        QCOMPARE(write(text, md5(text)), 200);
        QVERIFY(stored() == text);
        QVERIFY(!m_storage.files.value(States::fileOf(m_call.id)).contains(content.left(40).size() > 8 ? content.left(40) : text.mid(60, 60)));
    }

    void whatIsNoState_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("a web page") << QByteArray("<!DOCTYPE html><html></html>");
        QTest::newRow("a list") << QByteArray("[]");
        QTest::newRow("an empty object") << QByteArray("{}");
        QTest::newRow("cut off") << state("1").chopped(1);
        QTest::newRow("text behind it") << QByteArray(state("1") + "x");
        QTest::newRow("version 3") << QByteArray(R"({"version":3,"serial":1,"lineage":"x"})");
        QTest::newRow("no version") << QByteArray(R"({"serial":1,"lineage":"x"})");
        QTest::newRow("no serial") << QByteArray(R"({"version":4,"lineage":"x"})");
        QTest::newRow("a serial below zero") << state("-1");
        QTest::newRow("a bad word inside") << QByteArray(R"({"version":4,"serial":1,"lineage":"x","resources":[tru]})");
        QTest::newRow("too deep") << QByteArray(R"({"version":4,"serial":1,"lineage":"x","resources":)" + QByteArray(20000, '[') + QByteArray(20000, ']') + '}');
        QTest::newRow("half encrypted") << QByteArray(R"({"serial":1,"lineage":"x","encryption_version":"v0"})");
    }
    void whatIsNoState()
    {
        QFETCH(QByteArray, body);
        QCOMPARE(write(state("1")), 200);
        QCOMPARE(write(body), 400);
        QCOMPARE(stored(), state("1"));
    }

    void digests()
    {
        QCOMPARE(write(state("1"), md5(state("1"))), 200);
        QCOMPARE(write(state("2"), md5(state("1"))), 400);
        QCOMPARE(write(state("2"), "no base64!"), 400);
        QCOMPARE(write(state("2"), "AAAA"), 400);
        QCOMPARE(stored(), state("1"));
    }

    // serials and lineages: before, then, and whether it may
    void order_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("next");
        QTest::addColumn<int>("status");
        QTest::newRow("the next") << state("5") << state("6") << 200;
        QTest::newRow("a later one") << state("5") << state("50") << 200;
        QTest::newRow("the same again") << state("5") << state("5") << 200;
        QTest::newRow("the same serial, other content") << state("5") << state("5", "b") << 409;
        QTest::newRow("an older one") << state("5") << state("4") << 409;
        QTest::newRow("64 bits") << state("18446744073709551614") << state("18446744073709551615") << 200;
        QTest::newRow("64 bits, older") << state("18446744073709551615") << state("9223372036854775807") << 409;
        QTest::newRow("another lineage") << state("5") << state("6", "a", other) << 409;
        QTest::newRow("another lineage after a destroy") << emptyState("5") << state("1", "a", other) << 200;
        QTest::newRow("encrypted by the client") << clientEncrypted("5") << clientEncrypted("6") << 200;
        QTest::newRow("encrypted by the client, older") << clientEncrypted("5") << clientEncrypted("4") << 409;
        QTest::newRow("encrypted from now on") << state("5") << clientEncrypted("6") << 200;
        QTest::newRow("encrypted, without a serial") << clientEncrypted("5") << clientEncrypted("") << 200;
    }
    void order()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, next);
        QFETCH(int, status);
        QCOMPARE(write(before), 200);
        QCOMPARE(write(next), status);
        QCOMPARE(stored(), status == 200 ? next : before);
        if (status == 200)
            return;
        // A person may let one such write pass: a restore, `state push -force`.
        QVERIFY(states().accept(m_call.id));
        QCOMPARE(write(next), 200);
        QCOMPARE(stored(), next);
        QCOMPARE(write(before == state("5") ? state("3") : emptyState("0")), 409);
    }

    void aRepeatIsNoVersion()
    {
        for (int i = 0; i < 3; ++i)
            QCOMPARE(write(state("1")), 200);
        QVERIFY(states().versions(m_call.id).isEmpty());
    }

    void whoeverHoldsTheLock_data()
    {
        QTest::addColumn<QByteArray>("held");
        QTest::addColumn<QByteArray>("said");
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<int>("status");
        QTest::newRow("the holder") << lockId << lockId << QByteArray("web") << 200;
        QTest::newRow("another") << lockId << QByteArray("22222222") << QByteArray("web") << 423;
        QTest::newRow("nobody in particular") << lockId << QByteArray() << QByteArray("web") << 423;
        QTest::newRow("a lock that was taken away") << QByteArray() << lockId << QByteArray("web") << 409;
        QTest::newRow("no lock at all") << QByteArray() << QByteArray() << QByteArray("web") << 409;
        QTest::newRow("no lock, where it is allowed") << QByteArray() << QByteArray() << QByteArray("web-addresses") << 200;
        QTest::newRow("locked, where none is needed") << lockId << QByteArray() << QByteArray("web-addresses") << 423;
    }
    void whoeverHoldsTheLock()
    {
        QFETCH(QByteArray, held);
        QFETCH(QByteArray, said);
        QFETCH(QByteArray, name);
        QFETCH(int, status);
        if (held.isEmpty())
            QVERIFY(m_locks.force(m_call.id));
        m_call.lockId = said;
        m_call.path.name = name;
        const Answer answer = states().write(m_call, {}, state("1"));
        QCOMPARE(answer.status, status);
        if (status == 423)
            QVERIFY(answer.body.contains(lockId));
        QCOMPARE(states().read(m_call).status, status == 200 ? 200 : 404);
    }

    void removed()
    {
        QCOMPARE(write(state("1")), 200);
        QCOMPARE(states().remove(m_call).status, 423); // with the right ID too: clients never send one here
        QVERIFY(m_locks.force(m_call.id));
        QCOMPARE(states().remove(m_call).status, 200);
        QCOMPARE(states().read(m_call).status, 404);
        QCOMPARE(states().remove(m_call).status, 200);
        const QList<StateVersion> versions = states().versions(m_call.id);
        QCOMPARE(versions.size(), 1);
        QCOMPARE(*states().version(m_call.id, versions.front().name), state("1"));
    }

    void versionsAreKept()
    {
        for (int serial = 1; serial <= 9; ++serial) {
            m_clock = FixedClock({std::chrono::seconds(1764576000 + serial), {}});
            QCOMPARE(states(5).write(m_call, {}, state(QByteArray::number(serial))).status, 200);
        }
        const QList<StateVersion> versions = states().versions(m_call.id);
        QCOMPARE(versions.size(), 5);
        QCOMPARE(versions.front().header.serial, quint64(8));
        QCOMPARE(versions.back().header.serial, quint64(4));
        QCOMPARE(versions.front().header.by, QByteArray("cd"));
        QCOMPARE(*states().version(m_call.id, versions.back().name), state("4"));
        QVERIFY(!states().version(m_call.id, u"../../states/x"_s));
    }

    // Writes that are refused cost no version, and leave none.
    void versionsOutliveRefusals()
    {
        for (int serial = 1; serial <= 4; ++serial) {
            m_clock = FixedClock({std::chrono::seconds(1764576000 + serial), {}});
            QCOMPARE(states(3).write(m_call, {}, state(QByteArray::number(serial))).status, 200);
        }
        const auto serials = [this] {
            QList<quint64> found;
            for (const StateVersion &one : states().versions(m_call.id))
                found.append(one.header.serial);
            return found;
        };
        m_storage.isFull = true;
        for (int i = 5; i <= 9; ++i) {
            m_clock = FixedClock({std::chrono::seconds(1764576000 + i), {}});
            QCOMPARE(states(3).write(m_call, {}, state("5")).status, 507);
            QCOMPARE(serials(), (QList<quint64>{3, 2, 1}));
        }
        m_storage.isFull = false;
        // The disk fails after the new state is in place: what was there is nowhere else.
        m_storage.isTorn = true;
        QCOMPARE(states(3).write(m_call, {}, state("5")).status, 500);
        QCOMPARE(serials(), (QList<quint64>{4, 3, 2, 1}));
    }

    // The clock was set back: what is kept now is still not the oldest.
    void versionsAndTheClock()
    {
        QCOMPARE(states(1).write(m_call, {}, state("1")).status, 200);
        QCOMPARE(states(1).write(m_call, {}, state("2")).status, 200);
        m_clock = FixedClock({std::chrono::seconds(1764570000), {}});
        QVERIFY(m_locks.force(m_call.id));
        QCOMPARE(states(1).remove(m_call).status, 200);
        const QList<StateVersion> versions = states().versions(m_call.id);
        QCOMPARE(versions.size(), 1);
        QCOMPARE(versions.front().header.serial, quint64(2));
    }

    // A file that lies where another's belongs is no state of that other.
    void swapped()
    {
        QCOMPARE(write(state("1")), 200);
        StateCall another = m_call;
        another.id = QByteArray(64, 'd');
        another.path.name = "vault";
        m_storage.files.insert(States::fileOf(another.id), m_storage.files.value(States::fileOf(m_call.id)));
        QVERIFY(states().read(another).status >= 400);
        QVERIFY(states().read(another).status != 404);
    }

    // Two names with one id are not taken for each other.
    void anotherSpelling()
    {
        QCOMPARE(write(state("1")), 200);
        m_call.path = {"team-web", "x"};
        QCOMPARE(states().read(m_call).status, 409);
        QCOMPARE(write(state("2")), 409);
        QVERIFY(states().accept(m_call.id)); // that is about serials
        QCOMPARE(write(state("2")), 409);
        // Nor is the lock: a forced release by another name would take it away from its holder.
        Service service(m_storage, m_keys, m_random, m_clock, {}, true);
        QCOMPARE(service.serve({.method = Method::Unlock, .call = m_call}, {}).status, 409);
        QCOMPARE(service.serve({.method = Method::Lock, .call = m_call}, R"({"ID":"2"})").status, 409);
        QCOMPARE(m_locks.holder(m_call.id)->id(), lockId);
        QVERIFY(m_locks.force(m_call.id));
        QCOMPARE(states().remove(m_call).status, 409);
    }

    // A file of terraform-backend is a state like another, and is written anew in our form.
    void fromAnotherServer()
    {
        const QByteArray file = QByteArray::fromHex("000102030405060708090a0b11ff824b76a3ef1a2db969be48e77b3d8a87db08be5ca9a98d1080cb954bf34d8f0211d5f0147a2895e643578e7f4fff"
                                          "3af98ba3b175181acf5f72b7afe351b3c28e3d8b441bfab208959eb75330616259f7dc49e72480d063af6f03ee496a099f865c5905346cea8cfcb9b1"
                                          "53201186b0be72b74b7efc567f9c320c93b1e3c5c39db3b51ddb949c27c27c5e5df2fe96f62ad1264d9b");
        m_storage.files.insert(States::fileOf(m_call.id), file);
        // It does not say its path. Where another could be meant, nobody gets it.
        m_call.isAmbiguous = true;
        QCOMPARE(states().read(m_call).status, 409);
        QCOMPARE(write(state("6")), 409);
        QCOMPARE(Service(m_storage, m_keys, m_random, m_clock, {}, true).serve({.method = Method::Unlock, .call = m_call}, {}).status, 409);
        m_call.isAmbiguous = false;
        QVERIFY2(stored().contains("\"serial\":5"), stored().constData());
        QCOMPARE(write(state("4")), 409);
        QCOMPARE(write(state("6", "a", other)), 409);
        QCOMPARE(write(state("6")), 200);
        QCOMPARE(stored(), state("6"));
        const QList<StateVersion> versions = states().versions(m_call.id);
        QCOMPARE(versions.size(), 1);
        QVERIFY(states().version(m_call.id, versions.front().name)->contains("\"serial\":5"));
    }

    // The state was put in place, but the disk did not keep it. A repeat must not turn that into a success.
    void onAFailingDisk()
    {
        QCOMPARE(write(state("1")), 200);
        m_storage.isTorn = true;
        for (int i = 0; i < 3; ++i)
            QCOMPARE(write(state("2")), 500);
        m_storage.isTorn = false;
        QCOMPARE(write(state("2")), 200);
        QCOMPARE(stored(), state("2"));
        QVERIFY(m_locks.force(m_call.id));
        m_storage.isTorn = true;
        for (int i = 0; i < 3; ++i)
            QCOMPARE(states().remove(m_call).status, 500);
    }

    void whileNothingCanBeRead()
    {
        QCOMPARE(write(state("1")), 200);
        m_storage.isBusy = true;
        QCOMPARE(write(state("2")), 500); // not 423: the holder is not shut out
        QCOMPARE(states().read(m_call).status, 500);
        QCOMPARE(states().remove(m_call).status, 500);
    }

    void onAFullDisk()
    {
        QCOMPARE(write(state("1")), 200);
        m_storage.isFull = true;
        QCOMPARE(write(state("2")), 507);
        QCOMPARE(stored(), state("1"));
    }
};

CSIS_TEST_MAIN(StatesTest)
#include "tst_states.moc"
