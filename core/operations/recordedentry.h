// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::operations {

/// An entry with the settings that meta-state has for a resource, as block YAML. It leaves out what the
/// project gives every entry. `singleFile` is the content of csis.yaml, if the project has one.
QString recordedEntry(const config::Configuration &configuration, const meta::MetaState &meta,
                      const model::ItemRef &item, const yaml::Node &singleFile);
/// The entry of a new storage with the builder, the groups, the backups and the protection of a recorded one.
QString entryOfCopy(const config::Configuration &configuration, const meta::MetaState &meta,
                    const QString &original, const QString &name);
/// An entry of an instance's `storages`.
QString mountEntry(const meta::LaunchMount &mount);

} // namespace csis::operations
