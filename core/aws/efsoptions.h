// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::aws {

/// How an EFS storage is reached.
struct EfsOptions
{
    bool createsMountTargets = true;
    bool requiresAccessPoints = false;
    bool admitsAttachedOnly = false; ///< its clients are the members of its own security group

    /// The value of `mount_targets`.
    QString mountTargets() const;

    friend bool operator==(const EfsOptions &, const EfsOptions &) = default;
};

/// `config.file_system_id`, unless the storage already has a file system of its own: adopting another would
/// destroy that one.
QString adoptedFileSystem(const model::Storage &storage, const meta::MetaState &meta);

/// Without `mount_targets`, a deployed file system keeps its clients, and a new one admits only the instances
/// that attach it.
EfsOptions efsOptionsOf(const config::Configuration &configuration, const meta::MetaState &meta,
                        const model::Storage &storage);

} // namespace csis::aws
