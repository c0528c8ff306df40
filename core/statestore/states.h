// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/access.h"
#include "core/statestore/document.h"
#include "core/statestore/envelope.h"
#include "core/statestore/locks.h"

namespace csis::statestore {

/// Which state is meant, and by whom.
struct StateCall {
    StatePath path;
    QByteArray id;     ///< stateId of the path
    QByteArray lockId; ///< what the client says it holds
    QByteArray by;     ///< who asks
    bool isAmbiguous = false; ///< AccessRules::isAmbiguous of the path
};

/// A state as it was before a later write.
struct StateVersion {
    QString name; ///< what `restore` takes
    StateHeader header;
};

/// Reads only the header of a stored state or version.
Result<StateHeader> storedHeader(const Storage &storage, const QString &file);

/// The states themselves, each encrypted in a file, with those before it beside. Calls about one state must not overlap,
/// except `read`.
class States
{
public:
    struct Options {
        int versions = 100;                 ///< how many old versions of a state are kept
        QList<Pattern> writtenWithoutLock;  ///< states that may be written although nobody locked them
        bool writesNeverLocked = false;     ///< so may a state that no client has ever locked
        const StateKey *sharedKey = nullptr; ///< if set, writes use it instead of the first key
    };
    States(Storage &storage, const KeyRing &keys, Random &random, const Clock &clock, Options options);

    /// 200 with the state's bytes as they came; 404 when there is none; 500 when it is lost or cannot be read: a client
    /// takes every other answer for "no state yet" and would make everything anew.
    Answer read(const StateCall &call) const;

    /// 200 when the state stands on the disk. 400: no state, or not the bytes that the client's digest is of. 423: locked by
    /// another. 409: nobody holds the lock that the client names, or the state is older than the one here, or of another
    /// lineage; `accept` lets one such write pass.
    Answer write(const StateCall &call, const QByteArray &digest, QByteArrayView body);

    /// 200 when there is no state any more; 423 while it is locked. What stood there stays as a version.
    Answer remove(const StateCall &call);

    /// 409 when the state that stands here goes by another path with the same id; nothing when it may be meant.
    std::optional<Answer> misnamed(const StateCall &call) const;

    /// Lets the next write of a state pass whatever its serial and lineage.
    Result<void> accept(const QByteArray &id);
    /// The kept versions, the newest first.
    QList<StateVersion> versions(const QByteArray &id) const;
    /// The bytes of one of them.
    Result<QByteArray> version(const QByteArray &id, const QString &name) const;

    /// Makes a version current, with a serial above all earlier ones. The state it replaces becomes a version.
    /// Error: "state.locked".
    Result<StateHeader> reinstate(const StateCall &call, const QString &name);

    static QString fileOf(const QByteArray &id);

private:
    std::optional<Answer> lockedOut(const StateCall &call) const;
    Result<StateHeader> standing(const QByteArray &id) const;
    Result<QByteArray> opened(const QByteArray &id) const;
    std::optional<Answer> outdated(const StateCall &call, const StateHeader &before, const StateDocument &state, QByteArrayView body) const;
    Answer repeated(const QByteArray &id, Answer answer) const;
    struct KeptVersion {
        QString name;      ///< empty if no version was kept
        QStringList older; ///< oldest first
    };
    std::optional<Answer> claimedElsewhere(const StateCall &call) const;
    Result<StateHeader> install(const StateCall &call, const StateDocument &state, QByteArrayView body, const StateHeader *replaced, const StateKey &key);
    Result<KeptVersion> keepOld(const QByteArray &id, const StateHeader &before);
    bool isCopyOfCurrent(const QByteArray &id, const QString &name, quint64 serial) const;
    void prune(const QByteArray &id, const KeptVersion &kept);
    void forget(const QByteArray &id, const QString &kept);

    Storage &m_storage;
    const KeyRing &m_keys;
    Random &m_random;
    const Clock &m_clock;
    Options m_options;
    Locks m_locks;
};

} // namespace csis::statestore
