// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/storeid.h"

#include "workers/files/atomic.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/storefolder.h"

#include <QFile>
#include <QUuid>

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {
namespace {

constexpr QLatin1StringView rememberedIdName("store.id");

Result<QByteArray> readIdIfPresent(const statestore::Storage &storage, const QString &name)
{
    const Result<QByteArray> id = storage.read(name);
    return !id && statestore::isMissing(id.error()) ? QByteArray() : id;
}

Result<QByteArray> rememberedStoreId(const ServerSettings &settings)
{
    return readIdIfPresent(DiskStorage(settings.data), rememberedIdName);
}

} // namespace

Result<QByteArray> storedStoreId(const statestore::Storage &storage)
{
    return readIdIfPresent(storage, storeIdName);
}

Result<QByteArray> expectedStoreId(const ServerSettings &settings)
{
    Result<QByteArray> id = rememberedStoreId(settings);
    // A server that changes to PostgreSQL has lost nothing. prepareStore() checks whether it has to migrate.
    const DiskStorage directory(storeFolder(settings));
    if (id && settings.store == statestore::StoreKind::PostgreSql && storedStoreId(directory) == *id &&
        checkNotMigrated(directory))
        return QByteArray();
    return id;
}

Result<void> rememberStoreId(const ServerSettings &settings, const QByteArray &id)
{
    if (rememberedStoreId(settings) == id)
        return {};
    const AsOwner owner(settings.data);
    return DiskStorage(settings.data).replace(rememberedIdName, id);
}

QByteArray newStoreId()
{
    return QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
}

bool hadDirectoryStore(const ServerSettings &settings)
{
    return settings.store == statestore::StoreKind::Directory &&
           QFile::exists(settings.data + u"/gate.inside"_s);
}

std::unexpected<Error> lostStore(const QString &data)
{
    return failure(u"store.lost"_s,
                   u"the store that this server used is missing or was replaced; put it back or restore a "
                   "backup. To use an empty or different store, stop the server and delete %1 and "
                   "gate.inside in %2"_s.arg(rememberedIdName, data));
}

Result<QString> replaceStore(const ServerSettings &settings, Store &store, ArchiveFolder &snapshot,
                             const QByteArray &snapshotId)
{
    QByteArrayList ids{store.query(&storedStoreId).value_or(QByteArray()),
                       rememberedStoreId(settings).value_or(QByteArray()), snapshotId, newStoreId()};
    ids.removeAll(QByteArray());
    return files::replaceFile(snapshot.file(storeIdName), ids.front(), {.mode = 0600})
        .and_then([&] { return store.replaceWith(snapshot); })
        .and_then([&](const QString &previous) {
            return rememberStoreId(settings, ids.front()).transform([&] { return previous; });
        });
}

} // namespace csis::stateserver
