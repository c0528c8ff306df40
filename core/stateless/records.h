// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/projection.h"

#include <QMap>

namespace csis::stateless {

/// What the last apply left for each resource instance, by address: {"provider": ..., "instance": ...} as in
/// a state. The key of a deposed object is "ADDRESS (deposed KEY)".
using Records = QMap<QString, QJsonObject>;

/// The address in a key of Records.
std::optional<Address> addressOfRecord(const QString &key);

/// Errors: "stateless.state".
Result<Records> recordsInState(const QByteArray &state);

/// The contents of an estate's records.json.
struct StoredRecords
{
    Records records;
    qint64 revision = 0;         ///< no resource of the estate has a higher one in its tags
    QStringList recipients = {}; ///< the age keys that the file is encrypted to
    bool exists = false;

    bool operator==(const StoredRecords &) const = default;
};

/// Errors: "stateless.records" (damaged, a newer format, or another estate's).
Result<StoredRecords> decodeRecords(const QByteArray &json, const QString &estate);
QByteArray encodeRecords(const StoredRecords &stored, const QString &estate);

/// The attributes of the resource as the last apply left it.
QJsonObject attributesOf(const QJsonObject &record);

/// Applies the differences between `base` and `ours` to `theirs`.
Records mergeRecords(const Records &base, const Records &ours, Records theirs);

/// The addresses for which two sets of records disagree about something that a refresh would not correct.
QStringList conflictingRecords(const Records &one, const Records &other);

Seed seedOfRecord(const Address &address, const QJsonObject &record);

} // namespace csis::stateless
