// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/events/sideeffect.h"
#include "core/gate/detailedplan.h"
#include "core/meta/records.h"
#include "core/terraform/gated.h"

#include <functional>

namespace csis::operations {

/// The questions to AWS that a plan does not answer.
struct EffectLookups
{
    /// The IDs of the snapshots that have a Name tag. Only for archives that were recorded by name.
    std::function<Result<QStringList>(const QString &name)> snapshotsNamed;
    /// Whether an instance can be launched from an AMI. `ami` is empty if the plan does not know it yet.
    std::function<Result<bool>(const QString &ami)> canLaunch;
};

/// Binds each of `steps` to an ID from the plan or from meta-state. A step is dropped when the
/// plan does not call for it. Error "side-effect.unsafe" when applying the plan would lose something that the
/// configuration wants to keep.
Result<QList<events::SideEffect>> resolveSideEffects(const QList<terraform::EffectStep> &steps,
                                                     const gate::DetailedPlan &plan,
                                                     const config::Configuration &configuration,
                                                     const meta::MetaState &meta,
                                                     const EffectLookups &lookups);

} // namespace csis::operations
