// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QString>

namespace csis::statestore {

/// What a client is told, and what only the log is told.
struct Answer {
    int status = 200;
    QByteArray body;      ///< JSON for clients; empty where they need none
    int retryAfter = 0;   ///< seconds; 0: nothing is said
    QString note;         ///< for the log: why, or what else happened
    QByteArray serial;    ///< of the state that was written
    QByteArray lockId;    ///< that the client named in its record
    QByteArray allow;     ///< the Allow header of a 405
    QByteArrayView contentType = "application/json";
};

/// An answer whose reason is for the log. Clients show no text of a refusal, so none is sent.
inline Answer refusal(int status, QString note)
{
    return {.status = status, .note = std::move(note)};
}

inline Answer outOfMemory()
{
    return {.status = 503, .retryAfter = 2, .note = QStringLiteral("the system has no memory for the request; lower limits.bodies_mb or add memory")};
}

/// For what went wrong on our side: 507 for a full disk, else 500. Clients try both again.
inline Answer trouble(const Error &error)
{
    return refusal(error.id == QLatin1StringView("storage.full") ? 507 : 500, error.message);
}

} // namespace csis::statestore
