// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/store.h"

#include "core/statestore/lockrecord.h"
#include "workers/files/system.h"
#include "workers/stateserver/directorystore.h"
#include "workers/stateserver/postgresstore.h"
#include "workers/stateserver/storeid.h"

#include <cstdio>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

namespace {

Result<void> checkOrCreate(Store &store, const statestore::ServerSettings &settings, StoreUser user)
{
    const Result<QByteArray> id = expectedStoreId(settings);
    const Result<bool> exists = id.and_then([&](const QByteArray &) { return store.exists(); });
    if (!exists)
        return std::unexpected(exists.error());
    if (*exists) {
        // The marker explains more than a different ID would.
        if (auto usable = store.query(&checkNotMigrated); !usable)
            return usable;
        store.requireId(*id, settings.data);
        if (auto same = store.read([](statestore::Storage &) {}); !same)
            return same;
    } else if (!id->isEmpty() || hadDirectoryStore(settings)) {
        return lostStore(settings.data);
    } else if (!settings.createsStore) {
        return failure(u"store.lost"_s,
                       u"the store is missing; check that its disk is mounted, or restore a backup. "
                       "For a first start with an empty store, run 'create-store'"_s);
    } else if (const QString evidence = evidenceOfVanishedData(settings); !evidence.isEmpty()) {
        return failure(u"store.lost"_s,
                       u"the store is missing, but %1 shows that there was one; check that %2 is mounted, or "
                       u"restore a backup. "
                       "To start with an empty store, run 'create-store'"_s.arg(evidence, settings.data));
    } else if (user != StoreUser::Server) {
        return failure(u"store.absent"_s,
                       u"there is no store yet; 'create-store', 'serve' or 'restore' creates it"_s);
    } else {
        std::fputs("there is no store, so an empty one is created. Remove create_store from the "
                   "configuration to prevent that from now on.\n",
                   stderr);
    }
    return user == StoreUser::Server ? store.create() : Result<void>();
}

} // namespace

Result<void> Store::checkId(const statestore::Storage &storage) const
{
    if (m_requiredId.isEmpty())
        return {};
    return storedStoreId(storage).and_then(
        [this](const QByteArray &id) { return id == m_requiredId ? Result<void>() : lostStore(m_idHolder); });
}

Result<std::unique_ptr<Store>> openStore(const statestore::ServerSettings &settings, StoreUser user)
{
    Result<std::unique_ptr<Store>> store;
    if (settings.store == statestore::StoreKind::PostgreSql)
        store = PostgresStore::open(settings, user);
    else
        store = std::make_unique<DirectoryStore>(settings, user);
    if (store && user != StoreUser::Migration) {
        if (const auto usable = checkOrCreate(**store, settings, user); !usable)
            return std::unexpected(usable.error());
    }
    return store;
}

Result<void> checkNotMigrated(const statestore::Storage &storage)
{
    const auto marker = storage.read(migratedMarker);
    if (!marker)
        return statestore::isMissing(marker.error()) ? Result<void>() : std::unexpected(marker.error());
    return failure(u"store.migrated"_s,
                   u"the states were migrated out of this store at %1; change 'store' in the configuration, "
                   "or run 'migrate' again if it was interrupted"_s.arg(QString::fromLatin1(*marker)));
}

bool belongsInSnapshot(const QString &name)
{
    static const QRegularExpression form(uR"(\A(states|locks|inventory|versions/\w+)/[^./][^/]*\z)"_s);
    return form.match(name).hasMatch();
}

QString previousStoreFolder(const QString &data)
{
    return data + u"/store.before-"_s + QString::fromLatin1(statestore::timeText(files::SystemClock().now()));
}

} // namespace csis::stateserver
