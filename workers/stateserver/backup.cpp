// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/backup.h"

#include "core/secrets/identities.h"
#include "core/statestore/catalog.h"
#include "core/statestore/lockrecord.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/archivefolder.h"
#include "workers/stateserver/backupbucket.h"
#include "workers/stateserver/backupowner.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/leftovers.h"
#include "workers/stateserver/store.h"
#include "workers/stateserver/storeid.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>

#include <cstdio>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

QStringList tarArguments(const ArchiveFolder &folder, const QString &target)
{
    return {u"--create"_s, u"--file="_s + target, u"--force-local"_s, u"--directory="_s + folder.path(), u"--sort=name"_s,
            u"--owner=0"_s, u"--group=0"_s, u"--numeric-owner"_s, u"."_s};
}

// The next bytes of tar's output. The end is reported only if tar succeeded, so a partial archive is never completed.
Result<QByteArray> readTarOutput(QProcess &tar, qint64 size)
{
    while (tar.bytesAvailable() < size && tar.waitForReadyRead(-1)) { }
    if (tar.bytesAvailable() < size) {
        tar.waitForFinished(-1);
        if (tar.exitStatus() != QProcess::NormalExit || tar.exitCode() != 0)
            return failure(u"backup.tar"_s, u"tar failed: "_s + QString::fromLocal8Bit(tar.readAllStandardError()).trimmed());
    }
    return tar.read(size);
}

Result<QByteArray> sealedKey(const statestore::ServerSettings &settings)
{
    if (settings.backupRecipients.isEmpty())
        return failure(u"backup.recipients"_s, u"backup_recipients is empty; run age-keygen and add its public key, so that the backup can include the encrypted state key"_s);
    const auto recipients = secrets::readRecipients(settings.backupRecipients);
    if (!recipients)
        return failure(u"backup.recipients"_s, u"backup_recipients: "_s + recipients.error().message);
    QFile file(keySource(settings));
    if (!file.open(QIODevice::ReadOnly))
        return failure(u"key.unreadable"_s, u"cannot read %1: %2"_s.arg(settings.keyFile, file.errorString()));
    QByteArray text = file.readAll();
    files::SystemRandom random;
    Result<QByteArray> sealed = secrets::age::encrypt(secrets::bytesOf(text), *recipients, random);
    secrets::wipe(text);
    return sealed;
}

struct StagedBackup {
    ArchiveFolder folder;
    QStringList damage;
    statestore::Manifest manifest;
};

// A snapshot of the store with the encrypted key and the manifest.
Result<StagedBackup> stageIn(Result<ArchiveFolder> folder, const statestore::ServerSettings &settings, Store &store)
{
    const auto keys = readKeys(settings);
    if (!keys)
        return std::unexpected(keys.error());
    const Result<QByteArray> key = sealedKey(settings);
    if (!key)
        return std::unexpected(key.error());
    if (!folder)
        return std::unexpected(folder.error());
    const auto staged = store.exportTo(folder->path()).and_then([&] { return files::replaceFile(folder->file(sealedKeyName), *key, {.mode = 0600}); });
    if (!staged)
        return std::unexpected(staged.error());
    const auto digests = folder->digests();
    if (!digests)
        return std::unexpected(digests.error());
    statestore::Manifest manifest{.at = statestore::timeText(files::SystemClock().now()), .files = *digests,
                                  .sampleId = statestore::stateId({}, settings.idSecret), .storeId = store.query(&storedStoreId).value_or(QByteArray())};
    for (const statestore::StateKey &one : keys->keys())
        manifest.keys.append(one.digest);
    if (const auto written = files::replaceFile(folder->file(manifestName), statestore::writeManifest(manifest), {.mode = 0600}); !written)
        return std::unexpected(written.error());
    QStringList damage;
    const statestore::VerifyReport report = statestore::verifyStorage(DiskStorage(folder->path()), *keys, settings.idSecret);
    for (const auto &[file, problem] : report.problems.asKeyValueRange())
        damage.append(file + u": "_s + problem);
    return StagedBackup{std::move(*folder), damage, manifest};
}

Result<StagedBackup> stageBackup(const statestore::ServerSettings &settings, const BackupOptions &options)
{
    const auto store = openStore(settings, StoreUser::Command);
    if (!store)
        return std::unexpected(store.error());
    noteStoreInUse(settings);
    auto staged = stageIn(ArchiveFolder::make(settings.data), settings, **store).or_else([&](const Error &error) -> Result<StagedBackup> {
        if (error.id != "backup.folder"_L1 && !error.id.startsWith("files."_L1))
            return std::unexpected(error);
        // A full data disk is a good reason for a backup.
        const QString elsewhere = options.file.isEmpty() ? QDir::tempPath() : QFileInfo(options.file).absolutePath();
        return stageIn(ArchiveFolder::make(elsewhere, u".csis-state-archive-"_s), settings, **store);
    });
    if (!staged || staged->damage.isEmpty() || options.allowsDamage)
        return staged;
    return failure(u"backup.damaged"_s, u"no backup was made, because the store is damaged (%1). Run 'verify' to list all problems and their "
                                        "fixes, or pass --allow-damaged to save it as a new backup"_s.arg(staged->damage.front()));
}

Result<void> checkReplaces(const statestore::ServerSettings &settings, const StagedBackup &staged, const Result<statestore::Manifest> &earlier, const QString &name)
{
    if (!earlier && earlier.error().id == "backup.manifest"_L1)
        return failure(u"backup.other-store"_s, u"no backup was made, because %1 cannot be read as a backup; move it away, or choose another file or prefix"_s.arg(name));
    return earlier.and_then([&](const statestore::Manifest &) { return openStore(settings, StoreUser::Command); }).and_then([&](const auto &store) {
        return checkSucceeds(*store, staged.manifest, *earlier, name);
    });
}

// Retention would delete the backups of another store, and `latest` would restore the wrong one.
Result<void> checkBucketOwner(const statestore::ServerSettings &settings, const BackupBucket &bucket, const StagedBackup &staged)
{
    const Result<QStringList> names = bucket.list();
    if (!names || names->isEmpty())
        return names.transform([](const QStringList &) {});
    const auto earlier = bucket.storeIdOf(names->last()).and_then([&](const QByteArray &id) -> Result<statestore::Manifest> {
        if (!id.isEmpty())
            return statestore::Manifest{.storeId = id};
        const auto downloads = ArchiveFolder::make(QFileInfo(staged.folder.path()).path());
        return downloads.and_then([&](const ArchiveFolder &folder) {
            const QString archive = folder.file(u"backup.tar"_s);
            return bucket.download(names->last(), archive).and_then([&] { return manifestIn(archive); });
        });
    });
    return checkReplaces(settings, staged, earlier, names->last());
}

} // namespace

Result<FinishedBackup> backupToBucket(const statestore::ServerSettings &settings, const BackupOptions &options)
{
    const auto bucket = BackupBucket::open(settings);
    if (!bucket)
        return std::unexpected(bucket.error());
    const auto staged = stageBackup(settings, options);
    if (!staged)
        return std::unexpected(staged.error());
    // The timer of a replacement node can fire before anyone has restored it.
    if (!statestore::hasStates(DiskStorage(staged->folder.path())))
        return failure(u"backup.empty"_s, u"the store has no states; an empty backup is not uploaded, because it would displace earlier ones"_s);
    if (const Result<void> owned = checkBucketOwner(settings, *bucket, *staged); !owned)
        return std::unexpected(owned.error());
    QProcess tar;
    tar.start(u"tar"_s, tarArguments(staged->folder, u"-"_s));
    if (!tar.waitForStarted())
        return failure(u"backup.tar"_s, u"cannot start tar: "_s + tar.errorString());
    const auto name = bucket->upload([&tar](qint64 size) { return readTarOutput(tar, size); }, settings.data, staged->manifest.storeId);
    if (!name) {
        tar.kill();
        tar.waitForFinished();
        return std::unexpected(name.error());
    }
    const auto expired = staged->damage.isEmpty() ? bucket->prune(*name) : QStringList();
    if (!expired)
        return failure(expired.error().id, u"uploaded %1, but cannot delete expired backups: %2"_s.arg(*name, expired.error().message));
    return FinishedBackup{*name, *expired, staged->damage};
}

Result<FinishedBackup> backup(const statestore::ServerSettings &settings, const BackupOptions &options)
{
    const auto staged = stageBackup(settings, options);
    if (!staged)
        return std::unexpected(staged.error());
    const QString &file = options.file;
    if (const QFileInfo earlier(file); earlier.isFile() && earlier.size() > 0) {
        if (!staged->damage.isEmpty())
            return failure(u"backup.damaged"_s, u"no backup was made, because the store is damaged and %1 may have the only good copy; choose a new file"_s.arg(file));
        if (const Result<void> replaces = checkReplaces(settings, *staged, manifestIn(file), file); !replaces)
            return std::unexpected(replaces.error());
    }
    const FinishedBackup finished{.name = file, .damage = staged->damage};
    const QString target = file.isEmpty() ? u"-"_s : file + u".part"_s;
    CleanupNote::sweep(settings.data, u"file"_s, [](const QString &part) { return !part.endsWith(".part"_L1) || !QFile::exists(part) || QFile::remove(part); });
    const CleanupNote note(settings.data, u"file"_s, file.isEmpty() ? QString() : QFileInfo(target).absoluteFilePath());
    const auto packed = runToEnd(u"tar"_s, tarArguments(staged->folder, target), u"backup.tar"_s);
    if (file.isEmpty())
        return packed.transform([&] { return finished; });
    if (!packed || !syncPath(target) || ::rename(QFile::encodeName(target).constData(), QFile::encodeName(file).constData()) != 0) {
        QFile::remove(target);
        return packed ? failure(u"backup.folder"_s, u"%1 cannot be written"_s.arg(file)) : std::unexpected(packed.error());
    }
    syncPath(QFileInfo(file).absolutePath()); // a file system without this still has the file
    return finished;
}

} // namespace csis::stateserver
