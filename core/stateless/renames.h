// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/planview.h"
#include "core/stateless/records.h"

namespace csis::stateless {

/// OpenTofu ignores a moved block once its destination exists, which it does after an apply that retagged
/// only some instances. Returns the old and new address of those blocks. A block that would move onto another
/// resource is left out, as OpenTofu leaves it.
QList<std::pair<QString, QString>> unfinishedRenames(const QList<LiveObject> &owned, const Records &records,
                                                     const BindingScope &scope);

/// A tag does not tell the key "0" from the index 0. For each such key of a block that the plan moves: its
/// earlier address, by the one that is `declared` now.
QMap<QString, Address> movedNumericKeys(const PlanView &view, const QList<Address> &declared);

} // namespace csis::stateless
