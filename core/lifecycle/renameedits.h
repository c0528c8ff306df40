// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// Writes out the mount points that follow from a storage's name, on the launched instances that mount it.
/// `declared` is its name in the loaded project, and `recorded` the one in meta-state.
void keepMountPoints(config::ProjectEdit &edit, const meta::MetaState &meta, const QString &declared,
                     const QString &recorded);

/// Renames an item so that it keeps its resource, and stays where it is mounted.
Result<QList<FileEdit>> renameEdits(const config::Loaded &loaded, const QMap<QString, QByteArray> &files,
                                    const meta::MetaState &meta, const model::ItemRef &item,
                                    const QString &name);

} // namespace csis::lifecycle
