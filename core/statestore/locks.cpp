// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/locks.h"

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

QString nameIn(const char *folder, const QByteArray &id, const char *ending)
{
    return QLatin1StringView(folder) + QString::fromLatin1(id) + QLatin1StringView(ending);
}

// The last lock that was released: its holder may ask a second time, when the first answer got lost.
QString releasedFile(const QByteArray &id)
{
    return nameIn("locks/", id, ".released");
}

// A file that cannot be read may exist.
bool mayExist(const Storage &storage, const QString &name)
{
    const Result<QByteArray> start = storage.read(name, 1);
    return start || !isMissing(start.error());
}

QString described(const LockRecord &record)
{
    return u"%1, taken by %2"_s.arg(QString::fromUtf8(record.id()), QString::fromUtf8(record.field("Who")));
}

Answer held(int status, const LockRecord &holder)
{
    return {.status = status, .body = holder.forOthers(), .note = u"locked: "_s + described(holder)};
}

} // namespace

QString Locks::fileOf(const QByteArray &id)
{
    return nameIn("locks/", id, ".lock");
}

std::optional<LockRecord> Locks::holder(const QByteArray &id) const
{
    return knownHolder(id).value_or(LockRecord::unknown(m_storage.writtenAt(fileOf(id))));
}

Result<std::optional<LockRecord>> Locks::knownHolder(const QByteArray &id) const
{
    const Result<QByteArray> text = m_storage.read(fileOf(id));
    if (!text && isMissing(text.error()))
        return std::nullopt;
    if (!text && isBusy(text.error()))
        return std::unexpected(text.error());
    if (text) {
        if (const Result<LockRecord> record = LockRecord::read(*text); record && !record->id().isEmpty())
            return *record;
    }
    return LockRecord::unknown(m_storage.writtenAt(fileOf(id)));
}

// The client asks once more, perhaps because the disk failed after the change. It counts once it is durable.
Answer Locks::repeated(const QByteArray &id, Answer answer)
{
    const auto settled = m_storage.settle(fileOf(id));
    return settled ? std::move(answer) : trouble(settled.error());
}

Answer Locks::lock(const QByteArray &id, const QByteArray &text)
{
    const Result<LockRecord> record = LockRecord::read(text);
    if (!record)
        return refusal(400, record.error().message);
    if (record->id().isEmpty() || !record->isKnown())
        return refusal(400, u"the lock record has no ID"_s);
    Result<std::optional<LockRecord>> known = knownHolder(id);
    if (known && !*known) {
        const Result<bool> made = m_storage.create(fileOf(id), text);
        if (!made)
            return trouble(made.error());
        if (*made)
            return {.body = text};
        known = knownHolder(id); // another program was faster
    }
    if (!known)
        return trouble(known.error());
    const std::optional<LockRecord> &before = *known;
    if (before && before->isSameAs(*record))
        return repeated(id, {.body = before->text(), .note = u"the client already holds this lock"_s});
    return before ? held(423, *before) : refusal(503, u"the lock changed during the request"_s);
}

Answer Locks::unlock(const QByteArray &id, const QByteArray &text, bool mayForce)
{
    QByteArray asked;
    QByteArray who;
    if (!text.trimmed().isEmpty()) {
        const Result<LockRecord> record = LockRecord::read(text);
        if (!record)
            return refusal(400, record.error().message);
        asked = record->id();
        who = record->field("Who");
    }
    const Result<std::optional<LockRecord>> known = knownHolder(id);
    if (!known)
        return trouble(known.error());
    const std::optional<LockRecord> &before = *known;
    if (!before || (!asked.isEmpty() && !isSameSecret(asked, before->id()))) {
        // The client may be repeating an unlock, even after another client has taken the lock.
        const Result<QByteArray> last = m_storage.read(releasedFile(id));
        if (!last && isBusy(last.error()))
            return trouble(last.error());
        const Result<LockRecord> released = last ? LockRecord::read(*last) : std::unexpected(last.error());
        if (asked.isEmpty() || (released && isSameSecret(released->id(), asked)))
            return repeated(id, {.note = u"already unlocked"_s});
        return before ? held(409, *before) : refusal(409, u"the state is not locked"_s);
    }
    const bool isForced = asked.isEmpty() || !before->isKnown();
    if (isForced && !mayForce)
        return refusal(403, u"force-unlock is disabled (force_unlock)"_s);
    if (const auto done = release(id, before->isKnown()); !done)
        return trouble(done.error());
    if (isForced)
        return {.note = u"forced unlock without an ID: "_s + described(*before)};
    // The holder sends its whole record again, and `tofu force-unlock` only the ID.
    return {.note = who == before->field("Who") ? QString() : u"forced unlock: "_s + described(*before)};
}

Result<std::optional<LockRecord>> Locks::force(const QByteArray &id)
{
    Result<std::optional<LockRecord>> before = knownHolder(id);
    if (!before || !*before)
        return before;
    if (const auto done = release(id, (*before)->isKnown()); !done)
        return std::unexpected(done.error());
    return before;
}

Result<void> Locks::recordPath(const QByteArray &id, const QByteArray &path)
{
    return recordedPath(id) == path ? Result<void>() : m_storage.replace(nameIn("locks/", id, ".path"), path);
}

Result<QByteArray> Locks::recordedPath(const QByteArray &id) const
{
    const Result<QByteArray> path = m_storage.read(nameIn("locks/", id, ".path"));
    return !path && isMissing(path.error()) ? QByteArray() : path;
}

bool Locks::wasEverLocked(const QByteArray &id) const
{
    return mayExist(m_storage, nameIn("locks/", id, ".path")) || mayExist(m_storage, releasedFile(id));
}

Result<void> Locks::recordUnlockByDelete(const QByteArray &id)
{
    return unlocksByDelete(id) ? Result<void>() : m_storage.replace(nameIn("locks/", id, ".method"), "DELETE");
}

bool Locks::unlocksByDelete(const QByteArray &id) const
{
    return mayExist(m_storage, nameIn("locks/", id, ".method"));
}

Result<void> Locks::release(const QByteArray &id, bool isReadable)
{
    if (isReadable)
        return m_storage.rename(fileOf(id), releasedFile(id));
    // Kept for whoever wants to know what happened to it; it may be a folder even.
    const qint64 since = m_storage.writtenAt(fileOf(id)).sinceEpoch.count();
    return m_storage.rename(fileOf(id), nameIn("damaged/", id, ".lock-") + QString::number(since));
}

} // namespace csis::statestore
