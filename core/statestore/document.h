// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>

namespace csis::statestore {

/// What the server has to know of a state. The rest of its text is the client's.
struct StateDocument {
    QByteArray lineage;
    quint64 serial = 0;
    bool hasSerial = false;   ///< an early form of encrypted states has none
    bool isEncrypted = false; ///< by the client itself
    bool isEmpty = false;     ///< neither resources nor outputs
};

/// Reads a state of version 4, or one that the client encrypted. Error: "state.syntax" with what it is instead.
Result<StateDocument> readStateDocument(QByteArrayView text);

/// A valid state with its serial replaced. Every other byte stays as it is.
QByteArray withSerial(const QByteArray &state, quint64 serial);

} // namespace csis::statestore
