// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/snapshotgate.h"
#include "workers/stateserver/store.h"
#include "workers/stateserver/versionpruner.h"
#include "workers/stateserver/writecache.h"

#include <array>
#include <mutex>

namespace csis::stateserver {

/// The default store: files on a local disk, used by one server. Commands coordinate with that server
/// through the snapshot gate.
class DirectoryStore : public Store
{
public:
    DirectoryStore(const statestore::ServerSettings &settings, StoreUser user);

    Result<void> read(const Work &work) override;
    Result<void> write(const QByteArray &id, const Work &work) override;
    Result<void> exportTo(const QString &directory) override;
    Result<QString> replaceWith(ArchiveFolder &snapshot, const Merge &merge) override;
    FileStamp stampOf(const QByteArray &id) const override;
    Result<void> probe(const Work &work) override;
    Result<bool> exists() override;
    Result<void> create() override;
    void startServing() override { m_pruner.emplace(m_storage, m_gate); }

private:
    /// Serializes the writes of the states whose IDs have one hash.
    struct Lane
    {
        std::mutex mutex;
        std::unique_ptr<WriteCache> cache; ///< of the state that was written last
        FileStamp checkedId;               ///< of the file with the store's ID, when it was last read
    };

    Result<Descriptor> pauseWriters() const;
    Result<void> checkPresent(FileStamp *checkedId = nullptr) const;
    Result<void> runChecked(const Work &work);

    QString m_data;
    QString m_ownerFolder; ///< for AsOwner; empty in a server, whose threads share one user
    QString m_folder;
    DiskStorage m_storage;
    SnapshotGate m_gate;
    std::optional<VersionPruner> m_pruner;
    std::array<Lane, 1024> m_lanes;
};

} // namespace csis::stateserver
