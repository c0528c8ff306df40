// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/restorechanges.h"

#include "core/statestore/catalog.h"
#include "core/statestore/inventory.h"
#include "core/statestore/states.h"
#include "core/statestore/versionname.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/sharedkey.h"
#include "workers/stateserver/store.h"

#include <QDir>

using namespace Qt::StringLiterals;
using csis::statestore::StateSummary;
using csis::statestore::Storage;

namespace csis::stateserver {
namespace {

// The files of all states, by the ID of their state.
QMap<QString, QStringList> filesByState(const Storage &storage)
{
    QMap<QString, QStringList> files;
    for (const QString &folder : {u"states"_s, u"inventory"_s, u"locks"_s, u"accept"_s}) {
        for (const QString &name : storage.list(folder))
            files[name.section(u'.', 0, 0)].append(folder + u'/' + name);
    }
    for (const QString &id : storage.folders(u"versions"_s)) {
        for (const QString &name : storage.list(u"versions/"_s + id))
            files[id].append(u"versions/%1/%2"_s.arg(id, name));
    }
    return files;
}

Result<void> removeUnpacked(const ArchiveFolder &folder, const QString &name)
{
    QFile file(folder.file(name));
    if (file.exists() && !file.remove())
        return failure(u"backup.folder"_s,
                       u"cannot remove %1: %2"_s.arg(file.fileName(), file.errorString()));
    return {};
}

// A state or version in plaintext.
struct DecryptedState
{
    statestore::StateHeader header;
    QByteArray body;

    bool isSameWrite(const DecryptedState &other) const
    {
        return header.at == other.header.at && body == other.body;
    }
};

// Does the work of mergeIntoBackup(). It changes only the unpacked backup, which the caller discards after an
// error, so the steps just record the first one.
class BackupMerger
{
public:
    BackupMerger(const Storage &store, const ArchiveFolder &folder, const statestore::KeyRing &keys,
                 const statestore::StateKey &key)
        : m_store(store), m_folder(folder), m_backup(folder.path()), m_keys(keys), m_key(key)
    {
    }

    void mergeState(const QString &id, const QString &path, bool mayKeep);
    void mergeLock(const QString &id, const QString &path);
    void encryptAgain(const QString &id);
    void copyUnchanged(const QString &name);
    Result<RestoreChanges> result() const
    {
        return m_status.transform([this] { return m_changes; });
    }

private:
    void mergeVersions(const QString &id, const DecryptedState *restored);
    void keepReplaced(const QString &id, const DecryptedState &replaced);
    Result<DecryptedState> decrypt(const Result<QByteArray> &file, const QString &id);
    void put(const QString &name, const Result<QByteArray> &bytes);
    void record(const Result<void> &step)
    {
        if (m_status)
            m_status = step;
    }

    const Storage &m_store;
    const ArchiveFolder &m_folder;
    DiskStorage m_backup;
    const statestore::KeyRing &m_keys;
    const statestore::StateKey &m_key;
    files::SystemRandom m_random;
    RestoreChanges m_changes;
    Result<void> m_status;
};

Result<DecryptedState> BackupMerger::decrypt(const Result<QByteArray> &file, const QString &id)
{
    if (!file && statestore::isBusy(file.error()))
        record(std::unexpected(file.error()));
    return file.and_then(statestore::readHeader).and_then([&](const statestore::StateHeader &header) {
        return statestore::openState(*file, id.toLatin1(), m_keys).transform([&](const QByteArray &body) {
            return DecryptedState{header, body};
        });
    });
}

// The store syncs the files when it takes them over.
void BackupMerger::put(const QString &name, const Result<QByteArray> &bytes)
{
    // A state and a version can be hard links to one file, so none is overwritten in place.
    record(bytes.and_then([&](const QByteArray &) { return removeUnpacked(m_folder, name); }));
    if (!m_status)
        return;
    QFile file(m_folder.file(name));
    QDir().mkpath(QFileInfo(file).path());
    if (!file.open(QIODevice::WriteOnly) || file.write(*bytes) != bytes->size() || !file.flush())
        record(
            failure(u"backup.folder"_s, u"cannot write %1: %2"_s.arg(file.fileName(), file.errorString())));
}

void BackupMerger::copyUnchanged(const QString &name)
{
    const Result<QByteArray> bytes = m_store.read(name);
    if (bytes)
        put(name, bytes);
    else if (!statestore::isMissing(bytes.error())) // the server can be running during a dry run
        record(failure(
            u"backup.unreadable"_s,
            u"nothing was changed, because a file cannot be read (%1); repair it, or move it out of the store"_s
                .arg(bytes.error().message)));
}

// `mayKeep` is false if the state must go when the backup lacks it.
void BackupMerger::mergeState(const QString &id, const QString &path, bool mayKeep)
{
    const QString name = statestore::States::fileOf(id.toLatin1());
    const auto present = decrypt(statestore::readStateFile(m_store, id.toLatin1()), id);
    const auto saved = decrypt(statestore::readStateFile(m_backup, id.toLatin1()), id);
    const bool isInStore = present || !statestore::isMissing(present.error());
    const bool isInBackup = saved || !statestore::isMissing(saved.error());
    if (isInStore && !isInBackup && !mayKeep) {
        m_changes.dropped.append(path);
        return;
    }
    const bool isReplaced = saved && !(present && present->isSameWrite(*saved));
    mergeVersions(id, isReplaced ? &*saved : nullptr);
    if (isInStore && isInBackup && !present && !statestore::isLost(present.error()))
        m_changes.leftOut.append(name);
    if (isReplaced && present) {
        keepReplaced(id, *present);
        m_changes.reverted.append(path);
    } else if (isReplaced) {
        (isInStore ? m_changes.repaired : m_changes.revived).append(path);
    } else if (isInStore && !saved) {
        // The entry makes an unreadable state count as lost, so that no client takes it for a new one.
        put(u"inventory/"_s + id, path == id ? QByteArray() : path.toUtf8());
        if (present)
            copyUnchanged(name);
        (present ? m_changes.kept : m_changes.dropped).append(path);
    }
}

// If the state goes back to `restored`, the versions that the backup lacks become permanent.
void BackupMerger::mergeVersions(const QString &id, const DecryptedState *restored)
{
    const QString folder = u"versions/%1/"_s.arg(id);
    const QStringList saved = m_backup.list(folder.chopped(1));
    for (const QString &name : m_store.list(folder.chopped(1))) {
        const Result<QByteArray> file = m_store.read(folder + name);
        const auto version = decrypt(file, id);
        if (!version) {
            m_changes.leftOut.append(folder + name);
            continue;
        }
        const QString prunable = statestore::prunableVersionName(name);
        const QString permanent = statestore::permanentVersionName(name);
        const bool isNewer = restored && !saved.contains(prunable);
        if (isNewer && name != permanent && version->isSameWrite(*restored))
            continue;
        record(removeUnpacked(m_folder, folder + prunable));
        put(folder + (isNewer || saved.contains(permanent) ? permanent : name), file);
    }
}

void BackupMerger::keepReplaced(const QString &id, const DecryptedState &replaced)
{
    const QString folder = u"versions/"_s + id;
    const QString name = statestore::nextVersionName(m_backup.list(folder), files::SystemClock().now(),
                                                     replaced.header.serial);
    put(folder + u'/' + statestore::permanentVersionName(name),
        statestore::sealState(replaced.header, replaced.body, m_key, m_random));
}

void BackupMerger::mergeLock(const QString &id, const QString &path)
{
    const QString name = statestore::Locks::fileOf(id.toLatin1());
    const Result<QByteArray> held = m_store.read(name);
    if (held || !statestore::isMissing(held.error())) {
        put(name, held.value_or(QByteArray()));
        (held.and_then(&statestore::LockRecord::read) ? m_changes.keptLocks : m_changes.damagedLocks)
            .append(path);
    } else if (m_backup.sizeOf(name)) {
        m_changes.restoredLocks.append(path);
    }
    for (const auto suffix : {"released"_L1, "path"_L1, "method"_L1}) {
        const QString note = u"locks/%1.%2"_s.arg(id, suffix);
        if (const Result<QByteArray> bytes = m_store.read(note))
            put(note, bytes);
        else if (!statestore::isMissing(bytes.error()))
            m_changes.leftOut.append(note);
    }
}

// The backup's key may have been retired, and other servers may lack it.
void BackupMerger::encryptAgain(const QString &id)
{
    QStringList names{statestore::States::fileOf(id.toLatin1())};
    for (const QString &version : m_backup.list(u"versions/"_s + id))
        names.append(u"versions/%1/%2"_s.arg(id, version));
    for (const QString &name : std::as_const(names)) {
        if (const auto header = statestore::storedHeader(m_backup, name); header && header->key == m_key.id)
            continue;
        if (const auto state = decrypt(m_backup.read(name), id))
            put(name, statestore::sealState(state->header, state->body, m_key, m_random));
    }
}

// The path of each state in `scope` by its ID, or the ID if the path is unknown.
Result<QMap<QString, QString>> pathsInScope(Storage &store, Storage &backup, const RestoreScope &scope)
{
    QMap<QString, QString> paths;
    QMap<QString, QString> livePaths;
    for (const StateSummary &state : statestore::listStates(store) + statestore::listStates(backup)) {
        if (!scope.includes(state.id))
            continue;
        if (paths.value(state.id, state.id) == state.id)
            paths.insert(state.id, state.path.isEmpty() ? state.id : state.path);
        if (state.isDeleted || state.path.isEmpty() || state.latest.name.isEmpty())
            continue;
        // A damaged header can have any path, but that one would not have the same ID.
        const auto idOf = [](const QString &path) {
            return statestore::stateId(
                statestore::readPath(path.toUtf8(), true).value_or(statestore::StatePath()), {});
        };
        const QString other = livePaths.value(state.id, state.path);
        if (other != state.path && idOf(other) == idOf(state.path) && !scope.dropsNewer)
            return failure(
                u"backup.conflict"_s,
                u"nothing was changed, because %1 has the same ID as %2 in the backup; move %1 to another path, or choose other states with --state"_s
                    .arg(other, state.path));
        livePaths.insert(state.id, state.path);
        paths.insert(state.id, state.path);
    }
    return paths;
}

// Storage::list() shows these as empty.
QStringList inaccessibleFolders(const Storage &store)
{
    QStringList folders{u"states"_s, u"inventory"_s, u"locks"_s, u"versions"_s};
    for (const QString &id : store.folders(u"versions"_s))
        folders.append(u"versions/"_s + id);
    folders.removeIf([&store](const QString &folder) {
        const auto found = store.sizeOf(folder + u"/."_s);
        return found || statestore::isMissing(found.error());
    });
    return folders;
}

// No client can ask for a state that was stored with another id_secret.
bool hasOtherSecret(const Storage &store, const QString &id, const QString &path, const QByteArray &idSecret)
{
    const QByteArray listed = statestore::expectedPath(store, id.toLatin1());
    const auto differs = [&](const QByteArray &text) {
        const auto parsed = statestore::readPath(text, true);
        return parsed && statestore::stateId(*parsed, idSecret) != id.toLatin1();
    };
    return differs(path.toUtf8()) && (listed.isEmpty() || differs(listed)); // either can be damaged
}

// The files that a restore takes from the store as they are.
QStringList unchangedFiles(const Storage &store, const RestoreScope &scope, bool keepsSharedKey)
{
    QStringList names;
    for (const QString &entry : store.list(u"meta"_s)) {
        const QString name = u"meta/"_s + entry;
        if (!scope.ids.isEmpty() ||
            (keepsSharedKey && (name == sharedKeyName || name.startsWith(retiredKeyPrefix))))
            names.append(name);
    }
    if (scope.ids.isEmpty())
        return names;
    for (const QString &name : store.list(u"damaged"_s))
        names.append(u"damaged/"_s + name);
    for (const auto &[id, files] : filesByState(store).asKeyValueRange()) {
        if (!scope.includes(id))
            names += files;
    }
    return names;
}

} // namespace

Result<void> narrowBackup(const ArchiveFolder &backup, const RestoreScope &scope)
{
    for (const auto &[id, files] : filesByState(DiskStorage(backup.path())).asKeyValueRange()) {
        for (const QString &name : scope.includes(id) ? QStringList() : files) {
            if (Result<void> removed = removeUnpacked(backup, name); !removed)
                return removed;
        }
    }
    return {};
}

Result<RestoreChanges> mergeIntoBackup(Storage &store, const ArchiveFolder &backup, const RestoreScope &scope,
                                       const statestore::ServerSettings &settings,
                                       const statestore::KeyRing &keys)
{
    // A key that this server lacks may still be on another one, with states that are newer than the backup.
    const auto shared = sharedKey(settings, store, keys);
    if (!shared && shared.error().id != "server.key"_L1)
        return std::unexpected(shared.error());
    if (!shared && !(scope.ids.isEmpty() && (scope.isKeyLost || scope.dropsNewer)))
        return failure(
            u"server.key"_s,
            u"nothing was changed, because %1. If no server has it, restore all states with --key-lost"_s.arg(
                shared.error().message));
    const statestore::StateKey *key = shared.value_or(nullptr);
    const QStringList inaccessible = inaccessibleFolders(store);
    if (!inaccessible.isEmpty() && !scope.ids.isEmpty())
        return failure(
            u"backup.unreadable"_s,
            u"nothing was changed, because the store's directory %1 cannot be opened; check its owner and permissions"_s
                .arg(inaccessible.front()));
    DiskStorage contents(backup.path());
    const auto paths = pathsInScope(store, contents, scope);
    if (!paths)
        return std::unexpected(paths.error());
    QStringList ids = paths->keys();
    std::ranges::sort(ids, {}, [&paths](const QString &id) { return paths->value(id); });
    BackupMerger merger(store, backup, keys, key ? *key : keys.active());
    for (const QString &id : std::as_const(ids)) {
        const QString path = paths->value(id);
        const bool isReachable = !hasOtherSecret(store, id, path, settings.idSecret);
        merger.mergeState(id, path, isReachable && !scope.dropsNewer);
        if (isReachable)
            merger.mergeLock(id, path);
        merger.encryptAgain(id);
    }
    for (const QString &name : unchangedFiles(store, scope, key != nullptr))
        merger.copyUnchanged(name);
    return merger.result().transform([&](RestoreChanges changes) {
        changes.leftOut += inaccessible;
        return changes;
    });
}

} // namespace csis::stateserver
