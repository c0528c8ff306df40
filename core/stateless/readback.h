// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Arguments that the provider does not read back unless the prior state has them.
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/planview.h"

#include <QSet>

#include <functional>

namespace csis::stateless {

/// The configured values that can go into the prior state without hiding a real change. `written` holds the
/// arguments that the block sets. `hasSameBody` compares an S3 object or a function's code with the
/// configured content.
QJsonObject restorableArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written, const std::function<bool()> &hasSameBody);

/// For a resource that is replaced without a record: the values that keep its data, for those arguments whose
/// configured value would not. A state would hold the values of the last apply, which nothing shows.
QJsonObject protectiveArguments(const TypeRow &row, const PlannedInstance &instance);

/// The provider reads a tag that equals one of its `default_tags` back into `tags` only if the prior state
/// has it there. Returns `tags` for that state, or nothing if no tag is hidden.
QJsonObject tagsThatRepeatDefaults(const PlannedInstance &instance);

/// The arguments whose value a later run could not verify without a record store.
QStringList unverifiableArguments(const TypeRow &row, const PlannedInstance &instance,
                                  const QSet<QString> &written, const QSet<QString> &nonEmpty = {});

/// True if a function's code differs from its package and no SHA-256 hash is configured. With a state, the
/// code is uploaded only if the package's name or hash changed, which AWS shows only for a location in S3.
bool hasUnexplainedCode(const TypeRow &row, const PlannedInstance &instance, const QSet<QString> &written);

/// The paths of the arguments in TypeRow::unrecorded that a block sets to something other than their default.
QStringList unrecordedArguments(const TypeRow &row, const PlannedInstance &instance,
                                const QSet<QString> &written);

} // namespace csis::stateless
