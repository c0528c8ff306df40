// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/storage.h"

#include <QMap>

namespace csis::test {

/// Files in memory, on a disk that can be told to be full, or to fail.
class MemoryStorage : public statestore::Storage
{
public:
    QMap<QString, QByteArray> files;
    bool isFull = false;
    bool isBusy = false;  ///< no file can be opened
    bool isTorn = false;  ///< changes are seen, but not durable
    Clock::Instant written{std::chrono::seconds(1764576000), {}};

    Result<QByteArray> read(const QString &name, qint64 most = -1) const override
    {
        if (isBusy)
            return failure(QStringLiteral("storage.busy"), name);
        if (!files.contains(name))
            return failure(QStringLiteral("storage.missing"), name);
        return most < 0 ? files.value(name) : files.value(name).left(most);
    }
    Result<void> replace(const QString &name, QByteArrayView bytes) override
    {
        if (isFull)
            return failure(QStringLiteral("storage.full"), name);
        files.insert(name, bytes.toByteArray());
        return settle(name);
    }
    Result<bool> create(const QString &name, QByteArrayView bytes) override
    {
        if (files.contains(name))
            return false;
        const auto done = replace(name, bytes);
        return done ? Result<bool>(true) : std::unexpected(done.error());
    }
    Result<void> keep(const QString &name, const QString &as) override
    {
        files.insert(as, files.value(name));
        return {};
    }
    Result<void> rename(const QString &name, const QString &as) override
    {
        files.insert(as, files.take(name));
        return settle(name);
    }
    Result<void> remove(const QString &name) override
    {
        return files.remove(name) > 0 ? settle(name) : failure(QStringLiteral("storage.missing"), name);
    }
    Result<void> settle(const QString &name) override { return isTorn ? failure(QStringLiteral("storage.failed"), name) : Result<void>(); }
    QStringList list(const QString &folder) const override
    {
        QStringList names;
        for (auto file = files.cbegin(); file != files.cend(); ++file) {
            if (file.key().startsWith(folder + QLatin1Char('/')))
                names.append(file.key().sliced(folder.size() + 1));
        }
        return names;
    }
    QStringList folders(const QString &folder) const override
    {
        QStringList names;
        for (const QString &name : list(folder).filter(u"/"))
            names.append(name.section(u'/', 0, 0));
        names.removeDuplicates();
        return names;
    }
    Clock::Instant writtenAt(const QString &) const override { return written; }
};

} // namespace csis::test
