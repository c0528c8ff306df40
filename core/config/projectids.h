// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"
#include "core/config/projectedit.h"

namespace csis::config {

inline constexpr qsizetype longestProjectId = 24;

/// A name as roles and buckets can have it. A longer one than that ends in a digest of the whole.
QString shortProjectId(const QString &name);

/// Writes `uuid` beside the `id` of a file.
void setUuid(ProjectEdit &edit, const QString &file, const QString &uuid);

/// The edited files by path. `texts` are those that `loaded` was read from.
using EditedFiles = QMap<QString, QByteArray>;

/// Sets `id`, lists `former` in `former_ids`, and keeps the first ID in `original_id`.
Result<EditedFiles> renameProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                  const QString &id);

/// Sets `id` and `uuid` in a copy of the project `former`, drops that project's requests and earlier IDs, and
/// gives the copy its own state locations and bucket names. The local backends in `ownStates` keep their
/// paths.
Result<EditedFiles> separateProject(const Loaded &loaded, const EditedFiles &texts, const QString &former,
                                    const QString &id, const QString &uuid, const QStringList &ownStates);

} // namespace csis::config
