// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testmain.h"
#include "tests/support/why.h"
#include "workers/files/atomic.h"
#include "workers/providers/cachefile.h"
#include "workers/providers/schemaloader.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace csis;

namespace {

// `sha256sum docs/LICENSE terraform-provider-aws_v1.2.3 | openssl sha256 -binary | base64`
const providers::LockedProvider smallPackage{
    "example.org/hashicorp/aws", "1.2.3", {"h1:other", "h1:68xYdNvc2slmeYImioMIEE48L4VFaSHaP8w5SefWRqw="}};

} // namespace

class ProvidersPackageTest : public QObject
{
    Q_OBJECT
    std::optional<QTemporaryDir> m_folder;

    QString cache() const { return m_folder->filePath(u"cache"_s); }
    QString program() const { return m_folder->filePath(u"mirror/terraform-provider-aws_v1.2.3"_s); }
    Result<providers::Package> verify() const
    {
        return providers::verifyPackage(m_folder->path(), smallPackage, cache());
    }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        QVERIFY(files::replaceFile(program(), "#!/bin/sh\nexit 1\n", {.mode = 0755}));
        QVERIFY(files::replaceFile(m_folder->filePath(u"mirror/docs/LICENSE"_s), "license\n"));
        const QString version = m_folder->filePath(u"providers/example.org/hashicorp/aws/1.2.3/"_s);
        QVERIFY(QDir().mkpath(version));
        for (const QString &platform : {u"linux_amd64"_s, u"linux_arm64"_s})
            QVERIFY(QFile::link(m_folder->filePath(u"mirror"_s), version + platform));
    }

    void everyFileCounts()
    {
        const Result<providers::Package> package = verify();
        QVERIFY2(package, test::why(package));
        QCOMPARE(package->executable, QFileInfo(program()).canonicalFilePath());
        QCOMPARE(package->hash, smallPackage.hashes.last());
        QVERIFY(files::replaceFile(m_folder->filePath(u"mirror/.hidden"_s), {}));
        QVERIFY(!verify());
    }

    void aChangeWithTheSameSizeAndTimeIsNoticed()
    {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(1'000'000'000);
        QFile file(program());
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Unbuffered) &&
                file.setFileTime(time, QFile::FileModificationTime));
        // The checksum of a file is not remembered while it is new.
        QTRY_VERIFY_WITH_TIMEOUT(verify() && QFileInfo::exists(cache()), 10000);
        QVERIFY(file.write("?") == 1 && file.setFileTime(time, QFile::FileModificationTime));
        QVERIFY(!verify());
        QTest::qSleep(2100);
        QVERIFY(!verify());
    }

    void aProviderThatDoesNotStart()
    {
        QCOMPARE(providers::loadSchema({program(), "h1:a"}, cache(), m_folder->path()).error_or(Error()).id,
                 u"reuse.provider"_s);
        QCOMPARE(providers::loadSchema({program() + u".missing"_s, "h1:a"}, cache(), m_folder->path())
                     .error_or(Error())
                     .id,
                 u"reuse.provider"_s);
        QVERIFY(!QFileInfo::exists(cache()));
    }

    void oldAndUntrustedCacheFiles()
    {
        const providers::CacheFile old(cache(), u"schema"_s, "old");
        old.write("bytes");
        QCOMPARE(old.read(), "bytes");
        QFile file(QDir(cache()).entryInfoList(QDir::Files).value(0).filePath());
        QVERIFY(file.setPermissions(file.permissions() | QFile::WriteOther));
        QCOMPARE(old.read(), "");

        QVERIFY(file.open(QIODevice::ReadWrite) &&
                file.setFileTime(QDateTime::currentDateTime().addDays(-31), QFile::FileModificationTime));
        providers::CacheFile(cache(), u"schema"_s, "new").write("bytes");
        QVERIFY(!file.exists());
    }
};

CSIS_TEST_MAIN(ProvidersPackageTest)
#include "tst_package.moc"
