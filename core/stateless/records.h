// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/projection.h"

#include <QMap>

namespace csis::stateless {

/// What the last apply left for each resource instance, by address: {"provider": ..., "instance": ...} as in
/// a state.
using Records = QMap<QString, QJsonObject>;

/// Errors: "stateless.state".
Result<Records> recordsInState(const QByteArray &state);

/// Errors: "stateless.records" (damaged, a newer format, or another estate's).
Result<Records> decodeRecords(const QByteArray &json, const QString &estate);
QByteArray encodeRecords(const Records &records, const QString &estate);

/// Applies the differences between `base` and `ours` to `theirs`.
Records mergeRecords(const Records &base, const Records &ours, Records theirs);

Seed seedOfRecord(const Address &address, const QJsonObject &record);

} // namespace csis::stateless
