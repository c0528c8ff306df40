// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"

namespace csis::stateless {

/// Removes these tag keys from one resource in a single write, and changes nothing else. `attributes` are the
/// provider's refreshed attributes. Errors: "stateless.untag", "aws.answer" and those of the transport.
Result<void> removeTags(const Transport &transport, const CloudPlace &place, const TypeRow &row,
                        const QJsonObject &attributes, const QStringList &keys);

/// Adds the tag tofu-tainted to one resource. The arguments and errors are those of removeTags().
Result<void> addTaintedTag(const Transport &transport, const CloudPlace &place, const TypeRow &row,
                           const QJsonObject &attributes);

} // namespace csis::stateless
