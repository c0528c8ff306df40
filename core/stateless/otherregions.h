// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/inventory.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// The provider configuration with which the plan creates the estate's first resource in a region, if it
/// does. After a change of the provider's region, every plan looks like that.
std::optional<QString> providerOfFirstResource(const PlanView &view, const Inventory &inventory);

/// Looks for the estate in the account's enabled regions other than `place`. Returns notes about the regions
/// that could not be searched. Errors: "stateless.other-region" if it is found, "http.cancelled".
Result<QStringList> checkOtherRegions(const CloudPlace &place, const DiscoveryScope &scope,
                                      const std::function<Transport(const QString &region)> &transportTo);

} // namespace csis::stateless
