// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"
#include "core/model/storages.h"

namespace csis::aws {

/// How an EFS storage is reached.
struct EfsOptions
{
    bool createsMountTargets = true;
    bool requiresAccessPoints = false;
    bool admitsAttachedOnly = false; ///< its clients are the members of its own security group

    friend bool operator==(const EfsOptions &, const EfsOptions &) = default;
};

/// `config.file_system_id`, unless the storage already has a file system of its own: adopting another would
/// destroy that one.
QString adoptedFileSystem(const model::Storage &storage, const meta::MetaState &meta);

EfsOptions efsOptionsOf(const model::Storage &storage, bool adopted);

} // namespace csis::aws
