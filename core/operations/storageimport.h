// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/recording.h"
#include "core/live/resources.h"

namespace csis::operations {

/// Keys of a YAML entry, each with its value as YAML.
using EntryKeys = QList<std::pair<QString, QString>>;

/// The keys that a storage's entry needs so that importing `found` neither replaces nor reconfigures it. Keys
/// that the entry has stay. Error "import.mismatch" if one of those cannot be applied to the resource.
Result<EntryKeys> keysToMatch(const config::Configuration &configuration, const model::Storage &storage,
                              const live::Resource &found);

/// The name of the existing storage that has this ID or bucket; empty if there is none.
QString storageWithId(const meta::MetaState &meta, const QString &id);

/// Records in `meta` that the next apply imports the resource, and returns the changed files.
lifecycle::RecordFiles recordImport(const config::Configuration &configuration, const model::Storage &storage,
                                    const QString &id, const QString &run, meta::MetaState &meta);

} // namespace csis::operations
