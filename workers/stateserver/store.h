// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"
#include "workers/stateserver/archivefolder.h"
#include "workers/stateserver/diskstorage.h"

#include <functional>
#include <memory>

namespace csis::stateserver {

/// Where states, versions and locks are kept, and how access to them is serialized. Thread-safe.
class Store
{
public:
    using Work = std::function<void(statestore::Storage &)>;
    /// Completes a snapshot from the contents that it is about to replace. An error cancels the replacement.
    using Merge = std::function<Result<void>(statestore::Storage &)>;

    virtual ~Store() = default;

    /// Runs work that changes nothing. After an error, discard whatever `work` computed.
    virtual Result<void> read(const Work &work) = 0;
    /// Runs work while nothing else changes the state `id`, or any state if `id` is empty. The changes are
    /// durable only if this succeeds.
    virtual Result<void> write(const QByteArray &id, const Work &work) = 0;
    /// Copies a consistent snapshot into an empty directory.
    virtual Result<void> exportTo(const QString &directory) = 0;
    /// Atomically replaces the contents with a snapshot. Returns the directory that now holds the previous
    /// contents, or an empty string if there were none. No server writes between `merge`, if given, and the
    /// replacement.
    virtual Result<QString> replaceWith(ArchiveFolder &snapshot, const Merge &merge) = 0;
    /// Identifies the current contents of a state without blocking. A zero `node` means "do not cache".
    virtual FileStamp stampOf(const QByteArray &id) const = 0;
    /// Fails unless the store accepts writes, and runs `work` as read() does. May block.
    virtual Result<void> probe(const Work &work) = 0;
    virtual Result<bool> exists() = 0;
    /// Creates whatever is missing of an empty store.
    virtual Result<void> create() = 0;

    /// Tells a server's store that requests begin. Not thread-safe.
    virtual void startServing() {}

    /// From now on, all work fails with "store.lost" unless the store has this ID. Not thread-safe.
    void requireId(const QByteArray &id, const QString &data)
    {
        m_requiredId = id;
        m_idHolder = data;
    }

    /// read() for work that returns a Result.
    template<class F> auto query(const F &work)
    {
        std::invoke_result_t<F, statestore::Storage &> result;
        const auto done = read([&](statestore::Storage &storage) { result = work(storage); });
        return done.and_then([&] { return std::move(result); });
    }
    /// write() with exclusive access, for work that returns a Result.
    template<class F> auto update(const F &work)
    {
        std::invoke_result_t<F, statestore::Storage &> result;
        const auto done = write({}, [&](statestore::Storage &storage) { result = work(storage); });
        return done.and_then([&] { return std::move(result); });
    }

protected:
    Result<void> checkId(const statestore::Storage &storage) const;
    bool hasRequiredId() const { return !m_requiredId.isEmpty(); }

private:
    QByteArray m_requiredId;
    QString m_idHolder;
};

/// Who opens a store. Only a server creates one. A command that root runs acts as the owner of the data
/// directory. Only a migration or restore can open a store that is missing or was migrated away.
enum class StoreUser { Server, Command, Migration };

/// The file that marks a store whose contents were migrated away. It holds the time of the migration.
inline constexpr QLatin1StringView migratedMarker("meta/migrated");

/// Errors: "store.absent" (not created yet), "store.lost", "store.migrated", "store.unavailable".
Result<std::unique_ptr<Store>> openStore(const statestore::ServerSettings &settings, StoreUser user);
Result<void> checkNotMigrated(const statestore::Storage &storage);
/// Whether a file of a store belongs in a backup or a migration.
bool belongsInSnapshot(const QString &name);
/// A new name in the data directory for contents that are being replaced.
QString previousStoreFolder(const QString &data);

} // namespace csis::stateserver
