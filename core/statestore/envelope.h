// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"

#include <QByteArray>

/// The files that states lie in. Two lines tell what is inside without a key: `csis-state 1`, and a JSON object. The state
/// follows, encrypted with AES-256-GCM, which also vouches for the two lines.
namespace csis::statestore {

/// The two lines have no more bytes than this.
inline constexpr qsizetype longestHeader = 4096;

/// What the second line says.
struct StateHeader {
    QByteArray id;      ///< of the state, so that a file in another's place is noticed
    QByteArray path;    ///< project/name; empty for states of another server
    QByteArray key;     ///< id of the key
    QByteArray by;      ///< who wrote it
    QByteArray at;      ///< when, RFC 3339
    QByteArray lineage; ///< of the state
    quint64 serial = 0; ///< of the state
    bool hasSerial = false;
    bool isEmpty = false; ///< the state has neither resources nor outputs
    bool isLegacy = false; ///< a file of another server: nothing of the above is known
};

/// The file that holds a state. Errors: "envelope.random", "envelope.crypto".
Result<QByteArray> sealState(StateHeader header, QByteArrayView state, const StateKey &key, Random &random);

/// What a file says of itself; every file without our first line is taken for another server's.
Result<StateHeader> readHeader(QByteArrayView file);

/// The state in a file. Files of nonce, text and tag, as terraform-backend writes them, are read too. Errors:
/// "envelope.key" (its key is not in the ring), "envelope.place" (the file of another state), "envelope.broken".
Result<QByteArray> openState(QByteArrayView file, QByteArrayView id, const KeyRing &keys);

/// The same file under the active key. Another server's file keeps its format, which says that its path is unknown.
/// Errors: those of openState and sealState.
Result<QByteArray> resealState(QByteArrayView file, QByteArrayView id, const KeyRing &keys, Random &random);

} // namespace csis::statestore
