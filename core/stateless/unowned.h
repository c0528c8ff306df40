// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/lister.h"

namespace csis::stateless {

/// A live resource that does not have the estate's tag.
struct UnownedResource
{
    LiveObject object; ///< without region and provider
    QJsonObject match; ///< the argument values of a block that could adopt it; empty if it is not offered
    bool isImplicit = false; ///< AWS, another resource or another account created it
};

/// The resources of a taggable type that lack the estate's tag, including those of other estates. The context
/// of `lister` must have no @estate. All types of one family give the same resources.
Result<QList<UnownedResource>> listUnowned(Lister &lister, const TypeRow &row, const QString &estate);

/// True if resources of this type are offered for adoption by their arguments.
bool canMatch(const TypeRow &row);

} // namespace csis::stateless
