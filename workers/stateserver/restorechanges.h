// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/keyring.h"
#include "core/statestore/storage.h"

namespace csis::stateserver {

class ArchiveFolder;

/// What a restore does to the states that a store has now. Each is named by its path, or else by its ID.
struct RestoreChanges
{
    QMap<QString, QString> absent; ///< those that the backup lacks, by ID
    QStringList reverted;          ///< those that were written after the backup
};

RestoreChanges compareWithBackup(statestore::Storage &store, statestore::Storage &backup);

/// Copies a state that the backup lacks into its contents, with its versions and its lock. One that `keys`
/// and `idSecret` cannot serve is recorded as lost, so that no client takes it for a new one; the result is
/// then false. Its unreadable versions and locks are added to `leftOut`.
Result<bool> carryOver(const statestore::Storage &store, const QString &id, const QString &path,
                       const ArchiveFolder &backup, const statestore::KeyRing &keys,
                       const QByteArray &idSecret, QStringList &leftOut);

} // namespace csis::stateserver
