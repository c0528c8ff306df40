// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/answer.h"

#include <chrono>

namespace csis::statestore {

/// One request, as the log tells it. No password, no header and no byte of a state is in it.
struct LogEntry {
    QByteArray at;     ///< RFC 3339
    QByteArray peer;   ///< address of the client
    QByteArray by;     ///< who it was; empty when nobody proved to be anybody
    QByteArray method; ///< empty for other words than the server knows
    QByteArray path;   ///< project/name; empty when the address was none
    QByteArray lockId; ///< that the client says it holds
    qint64 received = 0; ///< bytes of the body
    std::chrono::microseconds took{0};
    QByteArray route; ///< Route::name; empty if no route matched
    QByteArray user;  ///< who the client claimed to be, if that was not proved
    QString certificate; ///< subject of a rejected client certificate
};

/// One line of JSON, without a line end.
QByteArray logLine(const LogEntry &entry, const Answer &answer);

} // namespace csis::statestore
