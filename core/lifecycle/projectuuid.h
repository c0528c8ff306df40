// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/block.h"
#include "core/lifecycle/sharedrecords.h"

// An `id` is only a name. The UUID tells a project from others that have chosen the same one.
namespace csis::lifecycle {

/// The key of applied.yaml that has the UUID from the first approval on.
inline constexpr QLatin1StringView uuidKey{"uuid"};

/// The declared one, or else the one that meta-state has. Empty if there is neither.
QString projectUuid(const config::Configuration &configuration, const meta::MetaState &meta);

/// The one that the records in a root module's backend have.
QString uuidIn(const SharedRecords &records, const QString &root);

/// `sentence` says what belongs to another project. `ifSame` is for someone who knows that it does not.
gate::Block namesakeBlock(const QString &sentence, const QList<Remedy> &ifSame = {});

} // namespace csis::lifecycle
