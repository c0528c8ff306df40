// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/memoryworld.h"
#include "core/secrets/identities.h"
#include "core/statestore/catalog.h"
#include "core/statestore/envelope.h"
#include "core/statestore/lockrecord.h"
#include "core/statestore/states.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/stateserver/archivefolder.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/backup.h"
#include "workers/stateserver/backupbucket.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/restorechanges.h"
#include "workers/stateserver/store.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/storeid.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>

#include <cstdio>

#include <fcntl.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;
using csis::secrets::SecretBytes;

namespace csis::stateserver {
namespace {

Result<SecretBytes> fileText(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(u"backup.key"_s, u"cannot read %1: %2"_s.arg(path, file.errorString()));
    QByteArray text = file.readAll();
    SecretBytes bytes = secrets::secretOf(text);
    secrets::wipe(text);
    return bytes;
}

// The key that whoever restores gives: in a file, in the archive, or by an identity that opens the one in the archive.
Result<SecretBytes> givenKey(const ArchiveFolder &folder, const RestoreOptions &options)
{
    if (!options.key.isEmpty())
        return fileText(options.key);
    if (!options.identity.isEmpty()) {
        const MemoryEnvironment environment({{u"CSIS_CONFIG_IDENTITY"_s, options.identity}});
        const auto identities = secrets::readIdentities(environment, files::DiskFiles());
        if (!identities)
            return failure(u"backup.key"_s, u"%1: %2"_s.arg(options.identity, identities.error().message));
        const auto sealed = fileText(folder.file(sealedKeyName));
        return sealed ? secrets::age::decrypt(secrets::viewOf(*sealed), *identities) : sealed;
    }
    return QFile::exists(folder.file(keyName)) ? fileText(folder.file(keyName)) : SecretBytes();
}

// What the key file has to hold so that the states here and those of the archive can be read.
Result<SecretBytes> keysFor(const statestore::Manifest &manifest, const ArchiveFolder &folder, const statestore::ServerSettings &settings, const RestoreOptions &options)
{
    const auto here = readKeys(settings.keyFile);
    if (!here && here.error().id != "key.missing"_L1)
        return std::unexpected(here.error());
    if (here && statestore::missingKeys(manifest, *here).isEmpty())
        return fileText(settings.keyFile);
    auto given = givenKey(folder, options);
    if (!given)
        return given;
    const auto ring = given->empty() ? failure(u"key.missing"_s, {}) : statestore::KeyRing::read(secrets::viewOf(*given));
    if (!ring || !statestore::missingKeys(manifest, *ring).isEmpty()) {
        return failure(u"backup.key"_s, u"the backup needs the key %1, and this machine has %2. Nothing was changed. Decrypt %3 of the archive with your age "
                                        "identity (--identity FILE does it), or name the key file with --key"_s
                           .arg(QString::fromLatin1(manifest.keys.front()), here ? QString::fromLatin1(here->active().digest) : u"none"_s, sealedKeyName));
    }
    if (!here)
        return given;
    // This server's key stays the first, because the backup's may have been retired.
    auto all = fileText(settings.keyFile);
    if (all) {
        all->push_back('\n');
        all->insert(all->end(), given->begin(), given->end());
    }
    return all;
}

// A state that is restored by name must be readable in the backup.
Result<RestoreScope> scopeOf(const statestore::ServerSettings &settings, const RestoreOptions &options, const DiskStorage &backup, const statestore::KeyRing &keys)
{
    RestoreScope scope{.dropsNewer = options.dropsNewer, .isKeyLost = options.isKeyLost};
    for (const QString &text : options.states) {
        const auto path = statestore::readPath(text.toUtf8(), settings.upperCase);
        if (!path)
            return failure(u"state.path"_s, u"'%1' is not a valid state path; use project/name"_s.arg(text));
        const QByteArray id = statestore::stateId(*path, settings.idSecret);
        const auto file = backup.read(statestore::States::fileOf(id));
        const auto header = file.and_then(statestore::readHeader);
        if (!header || (!header->path.isEmpty() && header->path != path->text()) || !statestore::openState(*file, id, keys))
            return failure(u"state.missing"_s, u"nothing was changed, because the backup has no readable state %1; check the path, or use another backup"_s.arg(text));
        scope.ids.append(QString::fromLatin1(id));
    }
    return scope;
}

// Nobody holds a lock of then any more, but who sees it should know where it comes from.
void markLocks(const QString &folder, const QByteArray &at)
{
    QDirIterator locks(folder + u"/locks"_s, {u"*.lock"_s}, QDir::Files);
    while (locks.hasNext()) {
        const QString path = locks.next();
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly))
            continue;
        if (const auto record = statestore::LockRecord::read(file.readAll()))
            static_cast<void>(files::replaceFile(path, record->withInfo(u"restored from the backup of %1"_s.arg(QString::fromLatin1(at)))));
    }
}

// The service, and before it the socket that would start it again for the next client.
QStringList unitsOf(const QString &unit)
{
    if (unit.isEmpty())
        return {};
    const QString socket = (unit.endsWith(".service"_L1) ? unit.chopped(8) : unit) + u".socket"_s;
    return runToEnd(u"systemctl"_s, {u"is-active"_s, u"--quiet"_s, socket}, u"backup.unit"_s) ? QStringList{socket, unit} : QStringList{unit};
}

Result<void> unpack(const statestore::ServerSettings &settings, const RestoreOptions &options, const ArchiveFolder &into)
{
    const auto extract = [&into](const QString &archive) {
        return runToEnd(u"tar"_s, {u"--extract"_s, u"--file="_s + archive, u"--force-local"_s, u"--directory="_s + into.path(),
                                   u"--no-same-owner"_s, u"--no-same-permissions"_s}, u"backup.tar"_s);
    };
    if (!options.fromBucket)
        return extract(options.archive);
    const auto downloads = ArchiveFolder::make(settings.data);
    if (!downloads)
        return std::unexpected(downloads.error());
    const QString archive = downloads->file(u"backup.tar"_s);
    return BackupBucket::open(settings)
        .and_then([&](const BackupBucket &bucket) { return bucket.download(options.archive, archive); })
        .and_then([&] { return extract(archive); });
}

// If only some states were restored into a missing store, clients would take the others for new ones.
Result<std::unique_ptr<Store>> openDestination(const statestore::ServerSettings &settings, const RestoreScope &scope)
{
    auto store = openStore(settings, scope.ids.isEmpty() ? StoreUser::Migration : StoreUser::Command);
    if (!store && (store.error().id == "store.lost"_L1 || store.error().id == "store.absent"_L1))
        store.error().message = u"nothing was changed, because the store is missing or was replaced; put it back, or restore without --state"_s;
    return store;
}

} // namespace

Result<Restored> restore(const statestore::ServerSettings &settings, const RestoreOptions &options)
{
    QDir().mkpath(settings.data);
    auto folder = ArchiveFolder::make(settings.data);
    if (!folder)
        return std::unexpected(folder.error());
    const auto unpacked = unpack(settings, options, *folder);
    if (!unpacked)
        return std::unexpected(unpacked.error());
    QFile text(folder->file(manifestName));
    const auto manifest = statestore::readManifest(text.open(QIODevice::ReadOnly) ? text.readAll() : QByteArray());
    if (!manifest)
        return std::unexpected(manifest.error());
    auto found = folder->digests();
    if (!found)
        return std::unexpected(found.error());
    found->remove(manifestName);
    found->remove(keyName); // whoever restores may have put it there
    if (const QString fault = statestore::manifestFault(*manifest, *found); !fault.isEmpty())
        return failure(u"backup.damaged"_s, u"nothing was changed, because the archive is damaged: "_s + fault);
    const auto keys = keysFor(*manifest, *folder, settings, options);
    if (!keys)
        return std::unexpected(keys.error());
    const auto ring = statestore::KeyRing::read(secrets::viewOf(*keys));
    if (!ring)
        return std::unexpected(ring.error());
    const DiskStorage contents(folder->path());
    if ((!manifest->sampleId.isEmpty() && manifest->sampleId != statestore::stateId({}, settings.idSecret))
        || !statestore::statesOfAnotherSecret(contents, *ring, settings.idSecret).isEmpty()) {
        return failure(u"backup.id-secret"_s, u"nothing was changed, because the backup was made with a different id_secret and clients would not "
                                              "find its states; copy id_secret from the configuration of the server that made it"_s);
    }
    const auto scope = scopeOf(settings, options, contents, *ring);
    if (const auto narrowed = scope.and_then([&](const RestoreScope &chosen) { return narrowBackup(*folder, chosen); }); !narrowed)
        return std::unexpected(narrowed.error());
    Restored done{.unreadable = statestore::verifyStorage(contents, *ring, settings.idSecret).problems.keys()};
    for (const auto name : {manifestName, keyName, sealedKeyName})
        QFile::remove(folder->file(name));
    markLocks(folder->path(), manifest->at);
    struct stat owner = {};
    ::stat(QFile::encodeName(settings.data).constData(), &owner);
    const auto store = openDestination(settings, *scope);
    if (!store)
        return std::unexpected(store.error());
    const auto merge = [&](statestore::Storage &present) {
        return mergeIntoBackup(present, *folder, *scope, settings, *ring).transform([&](const RestoreChanges &changes) { done.changes = changes; });
    };
    if (options.isDryRun) {
        DiskStorage empty(folder->file(u"no-store"_s));
        return (*store)->exists().and_then([&](bool exists) { return exists ? (*store)->query(merge) : merge(empty); }).transform([&done] { return done; });
    }

    const QStringList units = unitsOf(options.unit);
    const auto systemctl = [&units](const QString &verb) {
        return units.isEmpty() ? Result<void>() : runToEnd(u"systemctl"_s, QStringList{verb} + units, u"backup.unit"_s);
    };
    if (const auto stopped = systemctl(u"stop"_s); !stopped)
        return std::unexpected(stopped.error());
    Result<QString> before = [&]() -> Result<QString> {
        const auto lock = [&settings] {
            const AsOwner owner(settings.data);
            return takeStore(settings);
        }();
        if (!lock)
            return std::unexpected(lock.error());
        // A store that took only some states from a backup must not gain the right to replace that backup.
        const QByteArray origin = scope->ids.isEmpty() ? manifest->storeId : QByteArray();
        return replaceStore(settings, **store, *folder, origin, [&](statestore::Storage &present) -> Result<void> {
            // The keys first: with them both the old states and the new ones can be read.
            if (const auto written = merge(present).and_then([&] { return writeKeys(settings.keyFile, *keys); }); !written)
                return std::unexpected(written.error());
            if (::geteuid() == 0 && settings.keyCredential.isEmpty() && ::chown(QFile::encodeName(settings.keyFile).constData(), owner.st_uid, owner.st_gid) != 0)
                return failure(u"backup.folder"_s, u"cannot change the owner of %1 to the server's user"_s.arg(settings.keyFile));
            return {};
        });
    }();
    const auto started = systemctl(u"start"_s);
    if (!before || !started)
        return std::unexpected(before ? started.error() : before.error());
    done.before = *before;
    return done;
}

} // namespace csis::stateserver
