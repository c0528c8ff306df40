// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/migration.h"

#include "core/statestore/catalog.h"
#include "workers/files/system.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/store.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/storeid.h"

using namespace Qt::StringLiterals;
using csis::statestore::StoreKind;

namespace csis::stateserver {
namespace {

struct MigrationSide
{
    std::unique_ptr<Store> store;
    bool isEmpty = true;
    QByteArray migratedAt;
};

Result<MigrationSide> openSide(statestore::ServerSettings settings, StoreKind kind)
{
    settings.store = kind;
    auto store = openStore(settings, StoreUser::Migration);
    if (!store)
        return std::unexpected(store.error());
    MigrationSide side{.store = std::move(*store)};
    if (const auto exists = side.store->exists(); !exists || !*exists)
        return exists.transform([&](bool) { return std::move(side); });
    const auto inspected = side.store->read([&side](statestore::Storage &storage) {
        side.isEmpty = statestore::listStates(storage).isEmpty();
        side.migratedAt = storage.read(migratedMarker).value_or(QByteArray());
    });
    return inspected.transform([&] { return std::move(side); });
}

Result<qsizetype> copyStore(Store &from, Store &to, const statestore::ServerSettings &settings)
{
    const QByteArray id = from.query(&storedStoreId).value_or(QByteArray());
    auto snapshot = ArchiveFolder::make(settings.data);
    const auto readBack = ArchiveFolder::make(settings.data);
    if (!snapshot || !readBack)
        return std::unexpected(snapshot ? readBack.error() : snapshot.error());
    const auto expected = from.exportTo(snapshot->path()).and_then([&] { return snapshot->digests(); });
    const auto found =
        expected.and_then([&](const auto &) { return replaceStore(settings, to, *snapshot, id); })
            .and_then([&](const auto &) { return to.exportTo(readBack->path()); })
            .and_then([&] { return readBack->digests(); });
    if (!found)
        return std::unexpected(found.error());
    if (*found != *expected)
        return failure(u"migrate.destination"_s,
                       u"the copy differs from the source; a server may be writing to the destination"_s);
    return found->size();
}

} // namespace

Result<qsizetype> migrateStore(const statestore::ServerSettings &settings, StoreKind destination)
{
    const auto lock = [&settings] {
        const AsOwner owner(settings.data);
        return takeStore(settings);
    }();
    if (!lock)
        return std::unexpected(lock.error());
    const auto from = openSide(settings, destination == StoreKind::Directory ? StoreKind::PostgreSql
                                                                             : StoreKind::Directory);
    const auto to = openSide(settings, destination);
    if (!from || !to)
        return std::unexpected(from ? to.error() : from.error());
    if (!to->isEmpty && to->migratedAt.isEmpty())
        return failure(u"migrate.destination"_s,
                       u"the destination already has states; nothing was changed"_s);
    if (from->isEmpty)
        return failure(u"migrate.source"_s, u"the source has no states to migrate"_s);
    if (!from->migratedAt.isEmpty() && from->migratedAt < to->migratedAt)
        return failure(u"migrate.source"_s,
                       u"the source is older than the destination; migrate in the other direction"_s);

    // The mark comes first: it stops servers on other nodes from writing after the snapshot.
    const bool wasInUse = from->migratedAt.isEmpty();
    const auto marked = from->store->update([&](statestore::Storage &storage) {
        return wasInUse ? storage.replace(migratedMarker, statestore::timeText(files::SystemClock().now()))
                        : Result<void>();
    });
    auto copied = marked.and_then([&] { return copyStore(*from->store, *to->store, settings); });
    if (!copied && wasInUse) {
        // The source goes back into service only if the destination certainly did not take over.
        const auto after = openSide(settings, destination);
        if (after && (after->isEmpty || !after->migratedAt.isEmpty()))
            std::ignore = from->store->update(
                [](statestore::Storage &storage) { return storage.remove(migratedMarker); });
    }
    return copied;
}

} // namespace csis::stateserver
