// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/base/world.h"

#include <QByteArray>
#include <QStringList>

namespace csis::statestore {

/// Where states and locks lie: files by relative names, as `locks/<id>.lock`. What returns without an error stands there
/// after a power cut too. Errors of all: "storage.missing", "storage.full", "storage.failed", "storage.busy" (no file can be
/// opened just now, so nothing is known of this one).
class Storage
{
public:
    virtual ~Storage() = default;

    /// The bytes of a file, or its first `most`.
    virtual Result<QByteArray> read(const QString &name, qint64 most = -1) const = 0;
    virtual Result<qint64> sizeOf(const QString &name) const
    {
        return read(name).transform([](const QByteArray &bytes) { return qint64(bytes.size()); });
    }
    /// Puts a file in place, whole or not at all.
    virtual Result<void> replace(const QString &name, QByteArrayView bytes) = 0;
    /// The same where nothing stands yet; false when something does.
    virtual Result<bool> create(const QString &name, QByteArrayView bytes) = 0;
    /// Lets what stands under `name` stand under `as` too. It is durable with the next replace.
    virtual Result<void> keep(const QString &name, const QString &as) = 0;
    virtual Result<void> rename(const QString &name, const QString &as) = 0;
    virtual Result<void> remove(const QString &name) = 0;
    /// Makes durable how a name stands now, or that it does not: an earlier call may have failed after it had changed that.
    virtual Result<void> settle(const QString &name) = 0;
    /// The names in a folder, sorted; none when it is not there.
    virtual QStringList list(const QString &folder) const = 0;
    /// The names of the folders in a folder, sorted.
    virtual QStringList folders(const QString &folder) const = 0;
    /// Removes a file that does no harm if it survives or comes back after a power cut.
    virtual void discard(const QString &name) { static_cast<void>(remove(name)); }
    /// When a file was written.
    virtual Clock::Instant writtenAt(const QString &name) const = 0;
};

inline bool isMissing(const Error &error)
{
    return error.id == QLatin1StringView("storage.missing");
}

inline bool isBusy(const Error &error)
{
    return error.id == QLatin1StringView("storage.busy");
}

} // namespace csis::statestore
