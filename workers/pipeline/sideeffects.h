// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/resourceactions.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// The list of side effects, next to the saved plan that it belongs to.
inline constexpr QLatin1StringView sideEffectsFile{"tfplan.effects.json"};

struct SideEffectRequest
{
    TreeOptions tree;
    QString action;    ///< "list", or the kind of side effect to perform
    QStringList items; ///< for "list", `kind:name` entries; otherwise one name
    QString lifecycle; ///< "storage" or "instances"
    QString root;
    QString applyRuntime;
    QString tool = QStringLiteral("tofu");
    QString planJson; ///< the output of `show -json`, if the caller has it
};

/// Works on the plan `tfplan` in the current directory, which must have passed the gate. "list" binds the
/// side effects to resource IDs and changes nothing. Every other action acts on the ID in that list, after
/// the apply check and the account check.
Result<void> runSideEffect(const SideEffectRequest &request, const cloud::Progress &progress);

} // namespace csis::runs
