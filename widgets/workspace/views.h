// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/rules/verdict.h"
#include "widgets/outline/outlinerows.h"
#include "widgets/preview/comparison.h"
#include "widgets/effect/effect.h"
#include "widgets/workspace/machinetypelists.h"
#include "widgets/workspace/rootmodules.h"
#include "widgets/workspace/shownproject.h"

namespace csis::shell {

/// What the views show of a verdict, with what became other since the verdict before. Immutable; it is made in the thread
/// that judged, because it costs as much as the tree is large.
struct Views {
    ShownProject shown; ///< from which the others are made
    RootModules roots;
    outline::OutlineRowsPtr outline;
    Effects effects;
    cost::PriceBook prices;
    cost::Estimate cost;
    cost::Estimate appliedCost; ///< of the deployed items that have pending changes
    MachineTypeLists machineTypes;
    preview::ComparisonPtr preview; ///< of the last verdict that had an emission; null: there was none yet
};
using ViewsPtr = std::shared_ptr<const Views>;

/// `files`: the configuration files of the tree; `before`: the views of the verdict shown last, or null.
ViewsPtr viewsOf(const rules::Verdict &latest, const QStringList &files, const ViewsPtr &before, const cost::PriceBook &prices = {});

} // namespace csis::shell
