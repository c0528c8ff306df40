// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/mentions.h"

// Some defaults are derived from a name. A rename writes them out, so that what is deployed stays the same.
namespace csis::config {

/// Writes the implied `uid` or `bucket_name` into an item's entry.
QList<TextEdit> keepImpliedValues(const model::Item &item);

/// Puts `text` in place of the storage's name in an attachment whose mount point comes from `mount_root`, and
/// writes that mount point. Empty for any other mention.
QList<TextEdit> renameKeepingMountPoint(const Configuration &configuration, const yaml::Node &root,
                                        const Mention &mention, const QString &storage, const QString &text);

} // namespace csis::config
