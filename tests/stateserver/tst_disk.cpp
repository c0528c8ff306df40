// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The files of states on a disk that fails, is full, or finds no more files to open.
#include "tests/support/testmain.h"
#include "workers/stateserver/diskstorage.h"

#include <QTemporaryDir>
#include <QTest>

#include <cerrno>
#include <functional>
#include <thread>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

std::function<int()> nextFlush; ///< what the next flush comes to: an error, or 0

} // namespace

// Stands in for the system's, so that a disk fails when a test wants it.
extern "C" int fsync(int file)
{
    const int error = nextFlush ? std::exchange(nextFlush, nullptr)() : 0;
    if (error == 0)
        return int(::syscall(SYS_fsync, file));
    errno = error;
    return -1;
}

class StateDisk : public QObject
{
    Q_OBJECT
private:
    QTemporaryDir m_folder;
    std::unique_ptr<stateserver::DiskStorage> m_storage;

    // As few open files as there are now, or as many as before.
    static void allowFiles(bool areAllowed)
    {
        static rlimit before = {};
        if (before.rlim_cur == 0)
            ::getrlimit(RLIMIT_NOFILE, &before);
        rlimit limit = before;
        if (!areAllowed) {
            const int next = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
            ::close(next);
            limit.rlim_cur = rlim_t(next);
        }
        ::setrlimit(RLIMIT_NOFILE, &limit);
    }

private Q_SLOTS:
    void init()
    {
        m_storage = std::make_unique<stateserver::DiskStorage>(m_folder.filePath(u"store"_s));
        QVERIFY(m_storage->makeFolders());
    }
    void cleanup()
    {
        nextFlush = nullptr;
        allowFiles(true);
    }

    // The new file stands in its place, but the folder was not flushed: nothing is confirmed from then on.
    void failing()
    {
        QVERIFY(m_storage->replace(u"states/a"_s, "1"));
        QVERIFY(m_storage->settle(u"states/a"_s));
        nextFlush = [] {
            nextFlush = [] { return EIO; }; // the file is flushed, the folder is not
            return 0;
        };
        QVERIFY(!m_storage->replace(u"states/a"_s, "2"));
        QCOMPARE(*m_storage->read(u"states/a"_s), QByteArray("2"));
        QVERIFY(!m_storage->settle(u"states/a"_s));
        QVERIFY(!m_storage->isSound());
    }

    // A full disk says nothing good of one that failed meanwhile.
    void failingAndFull()
    {
        nextFlush = [this] {
            nextFlush = [] { return EIO; };
            static_cast<void>(m_storage->replace(u"states/b"_s, "1").has_value()); // another request
            return ENOSPC;
        };
        const auto full = m_storage->replace(u"states/a"_s, "1");
        QCOMPARE(full.error().id, u"storage.full"_s);
        QVERIFY(!m_storage->isSound());
    }

    void sharedSyncsCoverEveryCaller()
    {
        stateserver::GroupSync group;
        std::atomic<int> changes = 0;
        std::atomic<int> durable = 0;
        std::atomic<int> syncs = 0;
        std::atomic<int> uncovered = 0;
        const auto sync = [&] {
            const int seen = changes;
            std::this_thread::sleep_for(std::chrono::microseconds(500));
            durable = seen;
            ++syncs;
            return 0;
        };
        std::vector<std::jthread> writers(8);
        for (std::jthread &writer : writers) {
            writer = std::jthread([&] {
                for (int i = 0; i < 50; ++i) {
                    const int change = ++changes;
                    uncovered += group.run(sync) != 0 || durable < change ? 1 : 0;
                }
            });
        }
        writers.clear();
        QCOMPARE(uncovered.load(), 0);
        QCOMPARE_LT(syncs.load(), changes.load());
        QCOMPARE(group.run([] { return EIO; }), EIO);
        QCOMPARE(group.run(sync), EIO);
    }

    void full()
    {
        nextFlush = [] { return ENOSPC; };
        QVERIFY(!m_storage->replace(u"states/a"_s, "1"));
        QVERIFY(m_storage->replace(u"states/a"_s, "2"));
    }

    // Too many files are open. That passes: nothing was changed, and the disk is not to blame.
    void withoutFiles()
    {
        QVERIFY(m_storage->replace(u"states/a"_s, "1"));
        allowFiles(false);
        const auto read = m_storage->read(u"states/a"_s);
        const auto removed = m_storage->remove(u"states/a"_s);
        const auto renamed = m_storage->rename(u"states/a"_s, u"states/b"_s);
        const auto replaced = m_storage->replace(u"states/a"_s, "2");
        allowFiles(true);
        QVERIFY(!removed && !renamed && !replaced);
        QVERIFY(!read && statestore::isBusy(read.error()));
        QVERIFY(m_storage->isSound());
        QCOMPARE(*m_storage->read(u"states/a"_s), QByteArray("1"));
        QVERIFY(m_storage->replace(u"states/a"_s, "2"));
    }
};

CSIS_TEST_MAIN(StateDisk)
#include "tst_disk.moc"
