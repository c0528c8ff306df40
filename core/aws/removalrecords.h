// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/resources.h"

namespace csis::aws {

/// Tells a recorded storage or instance from every other that had or will have its name. This is its AWS ID.
/// A bucket, and a resource whose ID is not recorded, has NAME@RUN with the run that created it.
QString resourceId(const meta::MetaState &meta, const model::ItemRef &item);

/// The last entry of `removed` that names a resource, or null.
const model::RemovalRequest *requestFor(const config::Configuration &configuration, const QString &kind,
                                        const QString &id);

/// The record of an item, with the policies that its request and the project's settings add for its removal.
meta::ResourceRecord recordAtRemoval(const config::Configuration &configuration, const meta::MetaState &meta,
                                     const model::ItemRef &item);

/// The value of `final_snapshot` that is in effect.
bool takesFinalSnapshot(const config::Configuration &configuration, const model::Storage &storage);
bool takesFinalSnapshot(const config::Configuration &configuration, const model::Instance &instance);

} // namespace csis::aws
