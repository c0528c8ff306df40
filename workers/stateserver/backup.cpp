// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/backup.h"

#include "core/secrets/identities.h"
#include "core/statestore/lockrecord.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/archivefolder.h"
#include "workers/stateserver/backupbucket.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/store.h"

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

// A snapshot of the store with the encrypted key and the manifest.
Result<ArchiveFolder> stageBackup(const statestore::ServerSettings &settings)
{
    const auto keys = readKeys(settings);
    if (!keys)
        return std::unexpected(keys.error());
    const Result<QByteArray> key = sealedKey(settings);
    if (!key)
        return std::unexpected(key.error());
    auto folder = ArchiveFolder::make(settings.data);
    if (!folder)
        return folder;
    const auto staged = openStore(settings, StoreUser::Command)
                            .and_then([&](const auto &store) { return store->exportTo(folder->path()); })
                            .and_then([&] { return files::replaceFile(folder->file(sealedKeyName), *key, {.mode = 0600}); });
    if (!staged)
        return std::unexpected(staged.error());
    const auto digests = folder->digests();
    if (!digests)
        return std::unexpected(digests.error());
    statestore::Manifest manifest{.at = statestore::timeText(files::SystemClock().now()), .files = *digests};
    for (const statestore::StateKey &one : keys->keys())
        manifest.keys.append(one.digest);
    if (const auto written = files::replaceFile(folder->file(manifestName), statestore::writeManifest(manifest), {.mode = 0600}); !written)
        return std::unexpected(written.error());
    return folder;
}

} // namespace

Result<UploadedBackup> backupToBucket(const statestore::ServerSettings &settings)
{
    const auto bucket = BackupBucket::open(settings);
    if (!bucket)
        return std::unexpected(bucket.error());
    const auto folder = stageBackup(settings);
    if (!folder)
        return std::unexpected(folder.error());
    // The timer of a replacement node can fire before anyone has restored it.
    if (!QFile::exists(folder->file(u"states"_s)) && !QFile::exists(folder->file(u"versions"_s)))
        return failure(u"backup.empty"_s, u"the store has no states; an empty backup is not uploaded, because it would displace earlier ones"_s);
    QProcess tar;
    tar.start(u"tar"_s, tarArguments(*folder, u"-"_s));
    if (!tar.waitForStarted())
        return failure(u"backup.tar"_s, u"cannot start tar: "_s + tar.errorString());
    const auto name = bucket->upload([&tar](qint64 size) { return readTarOutput(tar, size); });
    if (!name) {
        tar.kill();
        tar.waitForFinished();
        return std::unexpected(name.error());
    }
    const auto expired = bucket->prune(*name);
    if (!expired)
        return failure(expired.error().id, u"uploaded %1, but cannot delete expired backups: %2"_s.arg(*name, expired.error().message));
    return UploadedBackup{*name, *expired};
}

Result<void> backup(const statestore::ServerSettings &settings, const QString &file)
{
    const auto folder = stageBackup(settings);
    if (!folder)
        return std::unexpected(folder.error());
    const QString target = file.isEmpty() ? u"-"_s : file + u".part"_s;
    const auto packed = runToEnd(u"tar"_s, tarArguments(*folder, target), u"backup.tar"_s);
    if (file.isEmpty())
        return packed;
    if (!packed || !syncPath(target) || ::rename(QFile::encodeName(target).constData(), QFile::encodeName(file).constData()) != 0) {
        QFile::remove(target);
        return packed ? failure(u"backup.folder"_s, u"%1 cannot be written"_s.arg(file)) : packed;
    }
    syncPath(QFileInfo(file).absolutePath()); // a file system without this still has the file
    return {};
}

} // namespace csis::stateserver
