// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/startup.h"

#include "core/statestore/catalog.h"
#include "core/statestore/inventory.h"
#include "core/statestore/states.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/sharedkey.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/storeid.h"

using namespace Qt::StringLiterals;
using csis::statestore::KeyRing;
using csis::statestore::ServerSettings;
using csis::statestore::Storage;

namespace csis::stateserver {
namespace {

constexpr QLatin1StringView sampleIdName("meta/sample-id");
constexpr QLatin1StringView localKeyName("key.id"); // in the data directory

bool isDatabase(const ServerSettings &settings)
{
    return settings.store == statestore::StoreKind::PostgreSql;
}

// Servers that share a database must agree on state IDs, even before the first write. In a directory, this
// protects imported states, which do not record their path.
Result<void> checkSampleId(const ServerSettings &settings, const Storage &storage)
{
    const QByteArray sampleId = statestore::stateId({}, settings.idSecret);
    if (storage.read(sampleIdName).value_or(sampleId) == sampleId)
        return {};
    if (isDatabase(settings))
        return failure(u"server.key"_s,
                       u"id_secret differs from that of the other servers of this database"_s);
    return failure(u"server.key"_s,
                   u"id_secret has changed, so clients would not find their states; set it to its earlier "
                   "value. If that value was a mistake in an import, delete %1/%2"_s.arg(
                       storeFolder(settings), sampleIdName));
}

Result<void> checkNothingToMigrate(const ServerSettings &settings)
{
    if (!isDatabase(settings) || !statestore::hasStates(DiskStorage(storeFolder(settings))))
        return {};
    return failure(u"server.unmigrated"_s,
                   u"the database is empty, but %1 has states; run 'migrate --to postgresql' first"_s.arg(
                       storeFolder(settings)));
}

bool mayGenerateKeys(const ServerSettings &settings, const Result<KeyRing> &keys)
{
    return !keys && keys.error().id == "key.missing"_L1 && settings.keyCredential.isEmpty();
}

Result<void> replaceIfDifferent(Storage &storage, const QString &name, const QByteArray &bytes)
{
    return storage.read(name) == bytes ? Result<void>() : storage.replace(name, bytes);
}

// Also upgrades a store of an earlier release. Every step can be repeated, and the ID comes last.
Result<QByteArray> recordMetadata(const ServerSettings &settings, Storage &storage, const KeyRing &keys)
{
    Result<QByteArray> id = storedStoreId(storage);
    if (!id)
        return id;
    Result<void> done = statestore::Inventory(storage).addStoredStates();
    if (done && (isDatabase(settings) || statestore::hasStates(storage)))
        done = replaceIfDifferent(storage, sampleIdName, statestore::stateId({}, settings.idSecret));
    if (done && isDatabase(settings))
        done = shareKey(storage, keys.active().id);
    if (id->isEmpty()) {
        id = newStoreId();
        done = done.and_then([&] { return statestore::removeDuplicateVersions(storage); }).and_then([&] {
            return storage.replace(storeIdName, *id);
        });
    } else if (!done && done.error().id == "storage.full"_L1) {
        return id; // states can still be read, and the next start catches up
    }
    return done.and_then([&] { return id; });
}

} // namespace

// Checks each state and its oldest version. There can be very many versions, and later ones use newer keys.
Result<void> checkKeysCover(const Storage &storage, const KeyRing &keys, const QString &keyFile)
{
    Result<void> result;
    const auto inspect = [&](const QString &name) {
        const auto header = statestore::storedHeader(storage, name);
        if (!header || header->key.isEmpty())
            return false;
        if (!keys.find(header->key)) {
            result = failure(u"server.key"_s, u"%1 (%2) needs the key %3; add that key to %4"_s.arg(
                                                  QString::fromUtf8(header->path), name.section(u'/', 0, 0),
                                                  QString::fromLatin1(header->key), keyFile));
        }
        return true;
    };
    for (const QString &name : storage.list(u"states"_s))
        inspect(u"states/"_s + name);
    for (const QString &id : storage.folders(u"versions"_s)) {
        for (const QString &name : storage.list(u"versions/"_s + id)) {
            if (inspect(u"versions/%1/%2"_s.arg(id, name)))
                break;
        }
    }
    return result;
}

Result<void> checkNewStore(const ServerSettings &settings, const Result<KeyRing> &keys)
{
    if (!keys && !mayGenerateKeys(settings, keys))
        return std::unexpected(keys.error());
    return checkNothingToMigrate(settings);
}

Result<void> checkStore(const ServerSettings &settings, const Storage &storage, const Result<KeyRing> &keys)
{
    const bool hasStates = statestore::hasStates(storage);
    if (auto migrated = hasStates ? Result<void>() : checkNothingToMigrate(settings); !migrated)
        return migrated;
    if (auto same = checkSampleId(settings, storage); !same)
        return same;
    if (mayGenerateKeys(settings, keys)) {
        if (!hasStates && !storage.sizeOf(sharedKeyName))
            return {};
        return failure(u"key.missing"_s,
                       u"%1 is missing, but the store already uses a key; copy the file from another "
                       "server or restore a backup"_s.arg(settings.keyFile));
    }
    if (!keys)
        return std::unexpected(keys.error());
    return sharedKey(settings, storage, *keys)
        .and_then([&](const auto *) { return checkKeysCover(storage, *keys, settings.keyFile); })
        .and_then([&]() -> Result<void> {
            const auto hidden = statestore::statesOfAnotherSecret(storage, *keys, settings.idSecret);
            return hidden.isEmpty() ? Result<void>() : failure(u"server.key"_s, hidden.first());
        });
}

Result<KeyRing> prepareStore(const ServerSettings &settings, Store &store)
{
    Result<KeyRing> keys = readKeys(settings); // the owner of the store may not be able to read a credential
    const auto id = store.update([&](Storage &storage) -> Result<QByteArray> {
        if (settings.keyCredential.isEmpty())
            keys = readKeys(settings);
        if (const auto usable = checkStore(settings, storage, keys); !usable)
            return std::unexpected(usable.error());
        if (mayGenerateKeys(settings, keys)) {
            files::SystemRandom random;
            keys = KeyRing::make(random)
                       .and_then([&](const auto &text) { return writeKeys(settings.keyFile, text); })
                       .and_then([&] { return readKeys(settings); });
        }
        return keys.and_then([&](const KeyRing &ring) { return recordMetadata(settings, storage, ring); });
    });
    return id.and_then([&](const QByteArray &found) { return rememberStoreId(settings, found); })
        .and_then([&] {
            store.requireId(*id, settings.data);
            noteStoreInUse(settings);
            const AsOwner owner(settings.data);
            DiskStorage data(settings.data);
            std::ignore = replaceIfDifferent(data, localKeyName, keys->active().id); // only `rekey` needs it
            return std::move(keys);
        });
}

Result<void> createStore(const ServerSettings &settings)
{
    const auto asOwner = [&settings](const auto &work) {
        const AsOwner owner(settings.data);
        return work();
    };
    const auto lock = asOwner([&] { return takeStore(settings); });
    const auto store = lock.and_then([&](const auto &) { return openStore(settings, StoreUser::Migration); });
    const Result<bool> exists = store.and_then([](const auto &opened) { return opened->exists(); });
    if (!exists)
        return std::unexpected(exists.error());
    if (*exists && (*store)->query([](Storage &storage) -> Result<bool> {
            return statestore::hasStates(storage);
        }) != false)
        return failure(u"store.exists"_s, u"the store already exists and has states; nothing was changed"_s);
    return checkNewStore(settings, readKeys(settings))
        .and_then([&] { return asOwner([&] { return (*store)->create(); }); })
        .and_then([&] { return prepareStore(settings, **store); })
        .transform([](const KeyRing &) {});
}

QByteArray keyInUse(const ServerSettings &settings, const Storage &storage)
{
    return (isDatabase(settings) ? storage.read(sharedKeyName)
                                 : DiskStorage(settings.data).read(localKeyName))
        .value_or(QByteArray());
}

} // namespace csis::stateserver
