// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// A bucket's public access block and ownership controls look the same whether AWS set them or a block that
/// has been removed, so a plan without records never deletes them while they have the default values. That
/// matters once the plan adds an ACL or a public policy that they forbid. Returns an error for each of those.
/// `listerOf` takes the alias of a provider configuration.
QList<Error> checkBucketDefaults(const PlanView &view,
                                 const std::function<Lister &(const QString &provider)> &listerOf);

} // namespace csis::stateless
