// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/records.h"

namespace csis::stateless {

/// OpenTofu ignores a moved block once its destination exists, which it does after an apply that retagged
/// only some resources. Returns the old and new address of the remaining ones. A resource block that would
/// move onto another resource is left out, as OpenTofu leaves it.
QList<std::pair<QString, QString>> unfinishedRenames(const QList<LiveObject> &owned, const Records &records,
                                                     const BindingScope &scope);

} // namespace csis::stateless
