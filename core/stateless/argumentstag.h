// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The `tofu-arguments` tag remembers the arguments in TypeRow::remembered, such as `force_destroy`, which
// steer the provider and which AWS does not store. Its value is a list of NAME=VALUE, without the defaults
// that delete nothing. The value of a block is a digest.
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// The values in the tag, if `tags` has it. Entries that are not valid for the type are ignored. So is the
/// location of a function's code: the provider writes tags before it uploads, so the tag proves no upload.
QJsonObject argumentsInTag(const TypeRow &row, const Tags &tags);

/// The parts of that location which the configuration has changed since the tag was written.
QJsonObject earlierCodeLocation(const TypeRow &row, const PlannedInstance &instance);

/// Sets the tag to `values`. It is added only if it has an entry, and is never removed.
void setArgumentsTag(Tags &tags, const TypeRow &row, const QJsonObject &values);

/// The planned values for the tag. `written` holds the arguments that the block sets.
QJsonObject plannedArguments(const TypeRow &row, const PlannedInstance &instance,
                             const QSet<QString> &written);

/// The defaults of the planned arguments: their prior values, unless the tag has others. A block counts as
/// absent if its digest has changed, except in an import. Empty for a destroy without the tag.
QJsonObject priorDefaults(const TypeRow &row, const PlannedInstance &instance, const QSet<QString> &written,
                          bool isImported);

/// The arguments whose planned value is unknown or sensitive, or does not fit in the tag.
QStringList untaggableArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written);

} // namespace csis::stateless
