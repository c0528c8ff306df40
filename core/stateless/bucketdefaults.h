// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// A plan without records deletes a bucket's default public access block and ownership controls only if its
/// tags show that a block declared them. Otherwise they forbid a new ACL or public policy. Returns an error
/// for each of those.
/// `listerOf` takes the alias of a provider configuration.
QList<Error> checkBucketDefaults(const PlanView &view,
                                 const std::function<Lister &(const QString &provider)> &listerOf);

} // namespace csis::stateless
