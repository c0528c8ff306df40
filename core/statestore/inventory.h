// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/storage.h"

namespace csis::statestore {

/// Records which states must exist, so that a lost state is never mistaken for a new one. An entry is added
/// after a state's first write and removed before its deletion, so an entry without a state means loss.
class Inventory
{
public:
    explicit Inventory(Storage &storage) : m_storage(storage) {}

    /// Does nothing if the entry exists.
    Result<void> add(const QByteArray &id, const QByteArray &path);
    /// Does nothing if there is no entry.
    Result<void> remove(const QByteArray &id);
    /// Adds the states that have no entry: those of an earlier release, imported ones, and those whose first
    /// write was interrupted.
    Result<void> addStoredStates();

private:
    Storage &m_storage;
};

/// The IDs in the inventory.
QStringList expectedStates(const Storage &storage);
/// The path in a state's entry. Empty if it is unknown.
QByteArray expectedPath(const Storage &storage, const QByteArray &id);

/// Reads a state's file, or its first `most` bytes. Errors: "storage.missing" only if the state was never
/// written or was deleted, "state.lost" if it should exist, and those of Storage.
Result<QByteArray> readStateFile(const Storage &storage, const QByteArray &id, qint64 most = -1);
bool isLost(const Error &error);

} // namespace csis::statestore
