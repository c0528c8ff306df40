// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/storeid.h"

#include "workers/files/atomic.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/storefolder.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUuid>

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {
namespace {

constexpr QLatin1StringView rememberedIdName("store.id");
constexpr QLatin1StringView originName("meta/restored-from");

QString usageNoteOf(const ServerSettings &settings)
{
    return settings.configFile.isEmpty() ? QString() : QString(settings.configFile + u".in-use"_s);
}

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

void noteStoreInUse(const ServerSettings &settings)
{
    if (const QString note = usageNoteOf(settings); !note.isEmpty() && !QFile::exists(note))
        std::ignore = files::replaceFile(
            note, "This server has a store. If that is missing, it does not start with an empty one.\n");
}

QString evidenceOfVanishedData(const ServerSettings &settings)
{
    if (QFile::exists(settings.data + u"/state.key"_s))
        return {};
    if (const QString note = usageNoteOf(settings); !note.isEmpty() && QFile::exists(note))
        return note;
    // Only a server that has started logs requests.
    constexpr qint64 inspectedBytes = 1 << 20;
    QFile log(settings.log);
    const bool hasServed =
        QFileInfo(log).isFile() && log.open(QIODevice::ReadOnly) &&
        std::ranges::any_of(log.read(inspectedBytes).split('\n'), [](const QByteArray &line) {
            return QJsonDocument::fromJson(line).object().contains("status"_L1);
        });
    return hasServed ? settings.log : QString();
}

bool continuesStore(const statestore::Storage &storage, const QByteArray &id)
{
    return !id.isEmpty() && (storedStoreId(storage) == id || storage.read(originName) == id);
}

std::unexpected<Error> lostStore(const QString &data)
{
    return failure(u"store.lost"_s,
                   u"the store that this server used is missing or was replaced; put it back or restore a "
                   "backup. To start with an empty store, run 'create-store'. To use a different one, "
                   "stop the server and delete %1 in %2"_s.arg(rememberedIdName, data));
}

Result<QString> replaceStore(const ServerSettings &settings, Store &store, ArchiveFolder &snapshot,
                             const QByteArray &snapshotId, const Store::Merge &merge)
{
    QByteArrayList ids{store.query(&storedStoreId).value_or(QByteArray()),
                       rememberedStoreId(settings).value_or(QByteArray()), snapshotId, newStoreId()};
    ids.removeAll(QByteArray());
    return files::replaceFile(snapshot.file(storeIdName), ids.front(), {.mode = 0600})
        .and_then([&] {
            return snapshotId.isEmpty()
                       ? Result<void>()
                       : files::replaceFile(snapshot.file(originName), snapshotId, {.mode = 0600});
        })
        .and_then([&] { return store.replaceWith(snapshot, merge); })
        .and_then([&](const QString &previous) {
            return rememberStoreId(settings, ids.front()).transform([&] { return previous; });
        });
}

} // namespace csis::stateserver
