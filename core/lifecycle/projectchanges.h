// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/intent.h"

namespace csis::lifecycle {

/// An `id` or a `region` that differs from the one with which the project's resources were applied.
struct ProjectChange
{
    model::ItemRef item; ///< the settings or a runtime
    QString key;
    QString applied; ///< as recorded, so possibly encrypted
    Block block;
};

QList<ProjectChange> projectChanges(const config::Configuration &configuration, const meta::MetaState &meta);

/// Blocks the entries whose root module was shut down by `destroy`.
std::optional<Block> shutdownBlock(const config::Configuration &configuration, const meta::MetaState &meta);

} // namespace csis::lifecycle
