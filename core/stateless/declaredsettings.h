// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/lint.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// A setting such as a bucket's public access block can look the same whether a block or AWS made it. Its
/// parent's `tofu-settings` tag names the type, so that a plan without records notices when the block is
/// removed.
struct DeclaredSettings
{
    QHash<QString, QStringList> types; ///< by the parent's address
    QList<Error> errors;               ///< settings whose parent the plan does not show
};

DeclaredSettings findDeclaredSettings(const PlanView &view, const QHash<QString, BlockFacts> &blocks);

/// The value of the tag, or an empty string for none. A type stays in it until the parent is replaced, so a
/// failed or declined destroy is planned again.
QString settingsTagValue(const QString &liveValue, const QStringList &declaredTypes);

/// Removes the tag's entries for settings that stay in place. AWS shows those even after a destroy, which
/// would be planned forever, so the tag has them as `TYPE:declared` and only while a block declares them.
void forgetSettingsThatStay(Tags &tags);

/// True if a parent's attributes have such an entry for the type.
bool declaresSettingThatStays(const QJsonObject &parent, const TypeRow &row);

/// The parent, if its tag shows that the last apply declared a setting of this type that stays in place.
const PlannedInstance *parentThatDeclared(const TypeRow &row, const QJsonObject &arguments,
                                          const PlanView &view);

} // namespace csis::stateless
