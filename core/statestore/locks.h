// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/answer.h"
#include "core/statestore/lockrecord.h"
#include "core/statestore/storage.h"

#include <optional>

namespace csis::statestore {

/// The locks of all states, a file each. A lock has no end of its own: its holder releases it, or a person does by force.
/// Calls about one state must not overlap.
class Locks
{
public:
    explicit Locks(Storage &storage) : m_storage(storage) {}

    /// Who holds the state; nothing when nobody does. A lock that cannot be read holds.
    std::optional<LockRecord> holder(const QByteArray &id) const;
    /// The same for who decides by it: an error when the storage is too busy to tell ("storage.busy").
    Result<std::optional<LockRecord>> knownHolder(const QByteArray &id) const;

    /// 200 when the lock is taken, or was by the same request before; 423 with the holder's record; 400 for no record.
    Answer lock(const QByteArray &id, const QByteArray &record);
    /// 200 when the lock is released, or was before. A record without an ID releases any lock where `mayForce` is set, else
    /// 403; one with another ID gets 409 and the holder's record.
    Answer unlock(const QByteArray &id, const QByteArray &record, bool mayForce);
    /// Releases whatever lock there is; the record of who held it.
    Result<std::optional<LockRecord>> force(const QByteArray &id);

    /// Records the path that locks an ID. Before the first write, nothing else says whose lock it is.
    Result<void> recordPath(const QByteArray &id, const QByteArray &path);
    /// Empty if none is recorded.
    Result<QByteArray> recordedPath(const QByteArray &id) const;
    bool wasEverLocked(const QByteArray &id) const;
    /// Records that a client of this state has `unlock_method = "DELETE"`.
    Result<void> recordUnlockByDelete(const QByteArray &id);
    bool unlocksByDelete(const QByteArray &id) const;

    static QString fileOf(const QByteArray &id);

private:
    Result<void> release(const QByteArray &id, bool isReadable);
    Answer repeated(const QByteArray &id, Answer answer);

    Storage &m_storage;
};

} // namespace csis::statestore
