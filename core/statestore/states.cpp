// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/states.h"

#include "core/statestore/inventory.h"
#include "core/statestore/versionname.h"

#include <QCryptographicHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

QString folderOfVersions(const QByteArray &id)
{
    return u"versions/"_s + QString::fromLatin1(id);
}

QString acceptFile(const QByteArray &id)
{
    return u"accept/"_s + QString::fromLatin1(id);
}

// Two paths may have one id. Our files say whose they are; for another server's only the rules of access can.
std::optional<Answer> belongsElsewhere(const StateHeader &header, const StateCall &call)
{
    if (header.isLegacy && call.isAmbiguous)
        return refusal(409, u"this imported state could belong to another path with the same ID; add an access rule that names the project %1"_s.arg(QString::fromUtf8(call.path.project)));
    if (header.path.isEmpty() || header.path == call.path.text())
        return std::nullopt;
    return refusal(409, u"this path and %1 have the same ID; choose another name"_s.arg(QString::fromUtf8(header.path)));
}

// Empty when the bytes are those that the client's digest is of.
QString digestFault(const QByteArray &digest, QByteArrayView body)
{
    if (digest.isEmpty())
        return {};
    const auto given = QByteArray::fromBase64Encoding(digest, QByteArray::AbortOnBase64DecodingErrors);
    if (!given || given.decoded.size() != QCryptographicHash::hashLength(QCryptographicHash::Md5))
        return u"Content-MD5 is not a base64 MD5 digest"_s;
    return given.decoded == QCryptographicHash::hash(body, QCryptographicHash::Md5) ? QString() : u"the body does not match Content-MD5"_s;
}

} // namespace

Result<StateHeader> storedHeader(const Storage &storage, const QString &file)
{
    return storage.read(file, longestHeader).and_then(readHeader);
}

States::States(Storage &storage, const KeyRing &keys, Random &random, const Clock &clock, Options options)
    : m_storage(storage), m_keys(keys), m_random(random), m_clock(clock), m_options(std::move(options)), m_locks(storage)
{
}

QString States::fileOf(const QByteArray &id)
{
    return u"states/"_s + QString::fromLatin1(id) + u".tfstate"_s;
}

Answer States::read(const StateCall &call) const
{
    const Result<QByteArray> file = readStateFile(m_storage, call.id);
    if (!file)
        return isMissing(file.error()) ? refusal(404, u"there is no such state"_s) : trouble(file.error());
    const Result<StateHeader> header = readHeader(*file);
    if (const auto elsewhere = header ? belongsElsewhere(*header, call) : std::nullopt)
        return *elsewhere;
    const Result<QByteArray> state = openState(*file, call.id, m_keys);
    if (!state)
        return refusal(500, state.error().message);
    return {.body = *state};
}

std::optional<Answer> States::misnamed(const StateCall &call) const
{
    const Result<QByteArray> start = m_storage.read(fileOf(call.id), longestHeader);
    if (!start && isBusy(start.error()))
        return trouble(start.error());
    const Result<StateHeader> header = start.and_then(readHeader);
    return header ? belongsElsewhere(*header, call) : claimedElsewhere(call); // a damaged state can be locked and released
}

// Without a readable state, an ID belongs to the path of its newest version, or else to the path that holds its lock.
std::optional<Answer> States::claimedElsewhere(const StateCall &call) const
{
    if (const QStringList names = m_storage.list(folderOfVersions(call.id)); !names.isEmpty()) {
        const auto header = storedHeader(m_storage, folderOfVersions(call.id) + u'/' + names.back());
        if (header && !header->path.isEmpty())
            return belongsElsewhere(*header, call);
    }
    if (const QByteArray expected = expectedPath(m_storage, call.id); !expected.isEmpty())
        return belongsElsewhere({.path = expected}, call);
    if (!m_locks.holder(call.id))
        return std::nullopt;
    const Result<QByteArray> path = m_locks.recordedPath(call.id);
    return path ? belongsElsewhere({.path = *path}, call) : trouble(path.error());
}

std::optional<Answer> States::lockedOut(const StateCall &call) const
{
    const Result<std::optional<LockRecord>> known = m_locks.knownHolder(call.id);
    if (!known)
        return trouble(known.error());
    const std::optional<LockRecord> &holder = *known;
    if (holder && (!holder->isKnown() || !isSameSecret(holder->id(), call.lockId)))
        return Answer{.status = 423, .body = holder->forOthers(), .note = u"locked by %1"_s.arg(QString::fromUtf8(holder->field("Who")))};
    if (holder)
        return std::nullopt;
    if (!call.lockId.isEmpty())
        return refusal(409, u"the client's lock has been released"_s);
    if (m_options.writesNeverLocked && !m_locks.wasEverLocked(call.id))
        return std::nullopt;
    const QByteArray path = call.path.text();
    if (std::ranges::none_of(m_options.writtenWithoutLock, [&path](const Pattern &pattern) { return pattern.matches(path); }))
        return refusal(409, u"this state requires a lock; set lock_address and unlock_address, or list the state in write_without_lock"_s);
    return std::nullopt;
}

Result<QByteArray> States::opened(const QByteArray &id) const
{
    const Result<QByteArray> file = m_storage.read(fileOf(id));
    return file ? openState(*file, id, m_keys) : file;
}

// What the state that stands here is. Another server's file shows it only when it is open.
Result<StateHeader> States::standing(const QByteArray &id) const
{
    const Result<QByteArray> start = readStateFile(m_storage, id, longestHeader);
    if (!start)
        return std::unexpected(start.error());
    Result<StateHeader> header = readHeader(*start);
    if (!header || !header->isLegacy)
        return header;
    const Result<QByteArray> old = opened(id);
    const Result<StateDocument> known = old ? readStateDocument(*old) : std::unexpected(old.error());
    if (!known)
        return std::unexpected(known.error());
    header->lineage = known->lineage;
    header->serial = known->serial;
    header->hasSerial = known->hasSerial;
    header->isEmpty = known->isEmpty;
    return header;
}

std::optional<Answer> States::outdated(const StateCall &call, const StateHeader &before, const StateDocument &state, QByteArrayView body) const
{
    if (!before.lineage.isEmpty() && before.lineage != state.lineage && !before.isEmpty)
        return refusal(409, u"the lineage differs from that of the stored state"_s);
    if (!before.hasSerial || !state.hasSerial || before.lineage != state.lineage || state.serial > before.serial)
        return std::nullopt;
    const QString serials = u"serial %1 is not higher than the stored serial %2"_s.arg(state.serial).arg(before.serial);
    if (state.serial < before.serial)
        return refusal(409, serials);
    const Result<QByteArray> old = opened(call.id);
    if (!old)
        return refusal(500, old.error().message);
    if (*old != body)
        return refusal(409, serials + u", and the contents differ"_s);
    // The same bytes again: the answer to the first request got lost, or the disk failed after it had them.
    Answer answer = repeated(call.id, {.note = u"already stored"_s, .serial = QByteArray::number(state.serial)});
    const auto listed = answer.status == 200 ? Inventory(m_storage).add(call.id, call.path.text()) : Result<void>();
    return listed ? answer : trouble(listed.error());
}

Answer States::repeated(const QByteArray &id, Answer answer) const
{
    const auto settled = m_storage.settle(fileOf(id));
    return settled ? std::move(answer) : trouble(settled.error());
}

Answer States::write(const StateCall &call, const QByteArray &digest, QByteArrayView body)
{
    if (const QString fault = digestFault(digest, body); !fault.isEmpty())
        return refusal(400, fault);
    Result<StateDocument> state = readStateDocument(body);
    if (!state)
        return state.error().id == "state.syntax"_L1 ? refusal(400, state.error().message) : outOfMemory();
    if (const std::optional<Answer> locked = lockedOut(call))
        return misnamed(call).value_or(*locked); // do not reveal the lock of another path

    const Result<StateHeader> before = standing(call.id);
    const bool isNew = !before && isMissing(before.error());
    const bool isAccepted = !isNew && m_storage.read(acceptFile(call.id)).has_value();
    if (!before && !isNew && !isAccepted)
        return refusal(500, u"the stored state cannot be read and was not overwritten: "_s + before.error().message);
    if (const auto elsewhere = before ? belongsElsewhere(*before, call) : claimedElsewhere(call))
        return *elsewhere;
    if (before && !isAccepted) {
        if (const std::optional<Answer> old = outdated(call, *before, *state, body))
            return *old;
    }
    const StateHeader old = before.value_or(StateHeader());
    const bool hasFile = before || (!isNew && !isLost(before.error()));
    if (const auto done = install(call, *state, body, !hasFile ? nullptr : &old, m_options.sharedKey ? *m_options.sharedKey : m_keys.active()); !done)
        return trouble(done.error());
    Answer answer{.serial = QByteArray::number(state->serial)};
    if (isAccepted) {
        static_cast<void>(m_storage.remove(acceptFile(call.id)));
        answer.note = u"accepted over serial %1 of lineage %2"_s.arg(old.serial).arg(QString::fromUtf8(old.lineage));
    } else if (!state->hasSerial) {
        answer.note = u"the state has no serial, so stale writes cannot be detected"_s;
    }
    return answer;
}

Result<StateHeader> States::install(const StateCall &call, const StateDocument &state, QByteArrayView body, const StateHeader *replaced, const StateKey &key)
{
    const StateHeader header{.id = call.id, .path = call.path.text(), .by = call.by, .at = timeText(m_clock.now()), .lineage = state.lineage,
                             .serial = state.serial, .hasSerial = state.hasSerial, .isEmpty = state.isEmpty};
    const Result<QByteArray> sealed = sealState(header, body, key, m_random);
    if (!sealed)
        return std::unexpected(sealed.error());
    const Result<KeptVersion> kept = replaced ? keepOld(call.id, *replaced) : KeptVersion();
    if (!kept)
        return std::unexpected(kept.error());
    if (const auto done = m_storage.replace(fileOf(call.id), *sealed); !done) {
        forget(call.id, kept->name);
        return std::unexpected(done.error());
    }
    prune(call.id, *kept);
    return Inventory(m_storage).add(call.id, header.path).transform([&header] { return header; });
}

Result<StateHeader> States::reinstate(const StateCall &call, const QString &name)
{
    if (const auto holder = m_locks.holder(call.id)) {
        return failure(u"state.locked"_s, u"%1 is locked by %2; wait for that operation to finish, or unlock the state"_s.arg(
                                              QString::fromUtf8(call.path.text()), QString::fromUtf8(holder->field("Who"))));
    }
    Result<QByteArray> body = version(call.id, name);
    Result<StateDocument> state = body.and_then(readStateDocument);
    if (!state)
        return std::unexpected(state.error());
    const Result<StateHeader> current = standing(call.id);
    if (!current && isBusy(current.error()))
        return current;
    const bool isDeleted = !current && isMissing(current.error());
    const QList<StateVersion> history = versions(call.id);
    StateHeader newest = current.value_or(history.value(0).header);
    if (!current && !isDeleted)
        ++newest.serial; // the damaged state came after the newest version
    // An undeleted state comes back unchanged, and a client-encrypted one has its serial inside the ciphertext.
    if (!state->isEncrypted && !(isDeleted && name == history.value(0).name)) {
        state->serial = std::max(state->serial, newest.serial) + 1;
        body = withSerial(*body, state->serial);
    }
    // A running server does not know a key that was added after it started.
    const StateKey *key = m_options.sharedKey ? m_options.sharedKey : m_keys.find(newest.key);
    return install(call, *state, *body, isDeleted || (!current && isLost(current.error())) ? nullptr : &newest, key ? *key : m_keys.active());
}

Answer States::remove(const StateCall &call)
{
    const Result<std::optional<LockRecord>> holder = m_locks.knownHolder(call.id);
    if (!holder)
        return trouble(holder.error());
    if (*holder)
        return {.status = 423, .body = (*holder)->forOthers(), .note = u"locked by %1"_s.arg(QString::fromUtf8((*holder)->field("Who")))};
    const Result<QByteArray> file = m_storage.read(fileOf(call.id), longestHeader);
    Inventory inventory(m_storage);
    if (!file) {
        const auto unlisted = isMissing(file.error()) ? inventory.remove(call.id) : std::unexpected(file.error());
        return unlisted ? repeated(call.id, {.note = u"there was no such state"_s}) : trouble(unlisted.error());
    }
    const Result<StateHeader> header = readHeader(*file);
    if (const auto elsewhere = header ? belongsElsewhere(*header, call) : std::nullopt)
        return *elsewhere;
    const Result<KeptVersion> kept = keepOld(call.id, header.value_or(StateHeader()));
    if (!kept)
        return trouble(kept.error());
    // The version is about to be the only copy, so it must be durable first.
    const Result<void> settled = kept->name.isEmpty() ? Result<void>() : m_storage.settle(folderOfVersions(call.id) + u'/' + kept->name);
    const auto done = settled.and_then([&] { return inventory.remove(call.id); }).and_then([&] { return m_storage.remove(fileOf(call.id)); });
    if (!done) {
        forget(call.id, kept->name);
        if (m_storage.sizeOf(fileOf(call.id)))
            std::ignore = inventory.add(call.id, call.path.text());
        return trouble(done.error());
    }
    prune(call.id, *kept);
    return {};
}

// Lets the state that stands here stand among the versions too; its name there, empty where none are kept.
Result<States::KeptVersion> States::keepOld(const QByteArray &id, const StateHeader &before)
{
    if (m_options.versions <= 0)
        return {};
    const QStringList older = m_storage.list(folderOfVersions(id));
    if (!older.isEmpty() && isCopyOfCurrent(id, older.back(), before.serial))
        return KeptVersion{older.back(), older.first(older.size() - 1)};
    const QString name = nextVersionName(older, m_clock.now(), before.serial);
    if (const auto kept = m_storage.keep(fileOf(id), folderOfVersions(id) + u'/' + name); !kept)
        return std::unexpected(kept.error());
    return KeptVersion{name, older};
}

// An interrupted write and an undelete both leave the current state among the versions.
bool States::isCopyOfCurrent(const QByteArray &id, const QString &name, quint64 serial) const
{
    if (!name.endsWith(u"-%1.tfstate"_s.arg(serial)))
        return false;
    const Result<QByteArray> kept = m_storage.read(folderOfVersions(id) + u'/' + name);
    const Result<QByteArray> current = m_storage.read(fileOf(id));
    if (!kept || !current)
        return false;
    if (*kept == *current)
        return true;
    const Result<QByteArray> keptState = openState(*kept, id, m_keys);
    const Result<QByteArray> currentState = openState(*current, id, m_keys);
    return keptState && currentState && *keptState == *currentState;
}

// Removes the oldest versions above the number that is kept.
void States::prune(const QByteArray &id, const KeptVersion &kept)
{
    if (kept.name.isEmpty())
        return;
    QStringList prunable = kept.older;
    prunable.removeIf(isPermanentVersion);
    for (qsizetype i = 0; i <= prunable.size() - m_options.versions; ++i)
        m_storage.discard(folderOfVersions(id) + u'/' + prunable.at(i));
}

// The state was not replaced, so what was kept of it is no version. A disk that failed late may have replaced it: then it is.
void States::forget(const QByteArray &id, const QString &kept)
{
    if (kept.isEmpty() || isPermanentVersion(kept))
        return;
    const QString name = folderOfVersions(id) + u'/' + kept;
    const Result<QByteArray> stands = m_storage.read(fileOf(id), longestHeader);
    const Result<QByteArray> version = m_storage.read(name, longestHeader);
    if (stands && version && *stands == *version)
        static_cast<void>(m_storage.remove(name));
}

Result<void> States::accept(const QByteArray &id)
{
    return m_storage.replace(acceptFile(id), "the next write passes\n");
}

QList<StateVersion> States::versions(const QByteArray &id) const
{
    QList<StateVersion> found;
    QStringList names = m_storage.list(folderOfVersions(id));
    if (const auto current = storedHeader(m_storage, fileOf(id)); current && !names.isEmpty() && isCopyOfCurrent(id, names.back(), current->serial))
        names.removeLast();
    for (const QString &name : std::as_const(names)) {
        const Result<StateHeader> header = storedHeader(m_storage, folderOfVersions(id) + u'/' + name);
        found.prepend({name, header.value_or(StateHeader())});
    }
    return found;
}

Result<QByteArray> States::version(const QByteArray &id, const QString &name) const
{
    if (!m_storage.list(folderOfVersions(id)).contains(name))
        return failure(u"storage.missing"_s, u"the state has no version %1"_s.arg(name));
    const Result<QByteArray> file = m_storage.read(folderOfVersions(id) + u'/' + name);
    return file ? openState(*file, id, m_keys) : file;
}

} // namespace csis::statestore
