// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/store.h"

#include "core/statestore/lockrecord.h"
#include "workers/files/system.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/directorystore.h"
#include "workers/stateserver/postgresstore.h"

using namespace Qt::StringLiterals;

namespace csis::stateserver {

Result<std::unique_ptr<Store>> openStore(const statestore::ServerSettings &settings, StoreUser user)
{
    Result<std::unique_ptr<Store>> store;
    if (settings.store == statestore::StoreKind::PostgreSql) {
        store = PostgresStore::open(settings, user);
    } else {
        const AsOwner owner(user == StoreUser::Server ? QString() : settings.data);
        store = std::make_unique<DirectoryStore>(settings, user);
    }
    if (store && user != StoreUser::Migration) {
        if (const auto usable = (*store)->query(&checkNotMigrated); !usable)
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
    static const QRegularExpression form(uR"(\A(states|locks|versions/\w+)/[^./][^/]*\z)"_s);
    return form.match(name).hasMatch();
}

QString previousStoreFolder(const QString &data)
{
    return data + u"/store.before-"_s + QString::fromLatin1(statestore::timeText(files::SystemClock().now()));
}

} // namespace csis::stateserver
