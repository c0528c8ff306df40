// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/startup.h"

#include "core/statestore/catalog.h"
#include "core/statestore/states.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/storefolder.h"

#include <QFile>

using namespace Qt::StringLiterals;
using csis::statestore::KeyRing;
using csis::statestore::ServerSettings;
using csis::statestore::Storage;

namespace csis::stateserver {
namespace {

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

Result<KeyRing> readOrGenerateKeys(const ServerSettings &settings, bool isStoreInUse)
{
    auto keys = readKeys(settings);
    if (keys || keys.error().id != "key.missing"_L1 || !settings.keyCredential.isEmpty())
        return keys;
    if (isStoreInUse) {
        return failure(u"key.missing"_s,
                       u"%1 is missing, but the store already uses a key; copy the file from another "
                       "server or restore a backup"_s.arg(settings.keyFile));
    }
    files::SystemRandom random;
    return KeyRing::make(random)
        .and_then([&](const auto &text) { return writeKeys(settings.keyFile, text); })
        .and_then([&] { return readKeys(settings); });
}

// Servers that share a database must agree on the key and on state IDs, even before the first write.
Result<KeyRing> joinDatabase(const ServerSettings &settings, Storage &database)
{
    const bool hasStates = statestore::hasStates(database);
    if (!hasStates && QFile::exists(storeFolder(settings)) &&
        statestore::hasStates(DiskStorage(storeFolder(settings)))) {
        return failure(u"server.unmigrated"_s,
                       u"the database is empty, but %1 has states; run 'migrate --to postgresql' first"_s.arg(
                           storeFolder(settings)));
    }
    const QByteArray sampleId = statestore::stateId({}, settings.idSecret);
    if (database.read(u"meta/sample-id"_s).value_or(sampleId) != sampleId)
        return failure(u"server.key"_s,
                       u"id_secret differs from that of the other servers of this database"_s);
    const auto sharedKey = database.read(u"meta/key-id"_s);
    if (!sharedKey && !statestore::isMissing(sharedKey.error()))
        return std::unexpected(sharedKey.error());
    auto keys = readOrGenerateKeys(settings, hasStates || sharedKey);
    if (!keys)
        return keys;
    if (sharedKey && !keys->find(*sharedKey))
        return failure(u"server.key"_s, u"the database needs the key %1; copy %2 from another server"_s.arg(
                                            QString::fromLatin1(*sharedKey), settings.keyFile));
    return checkKeysCover(database, *keys, settings.keyFile)
        .and_then([&] { return database.replace(u"meta/sample-id"_s, sampleId); })
        .and_then([&] { return database.replace(u"meta/key-id"_s, keys->active().id); })
        .and_then([&] { return std::move(keys); });
}

} // namespace

Result<KeyRing> prepareStore(const ServerSettings &settings, Store &store)
{
    if (settings.store == statestore::StoreKind::PostgreSql)
        return store.update([&](Storage &database) { return joinDatabase(settings, database); });
    return store.query([&](const Storage &storage) {
        return readOrGenerateKeys(settings, statestore::hasStates(storage))
            .and_then([&](const KeyRing &keys) {
                return checkKeysCover(storage, keys, settings.keyFile).transform([&] { return keys; });
            });
    });
}

} // namespace csis::stateserver
