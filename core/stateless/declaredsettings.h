// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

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

} // namespace csis::stateless
