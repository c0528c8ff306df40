// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/guards.h"
#include "core/stateless/foreign.h"
#include "core/stateless/lint.h"

namespace csis::stateless {

struct PlanCheckContext
{
    const QString &estate;
    const Policy &policy;
    const QMap<QString, CloudPlace> &places; ///< by provider alias
    const QHash<QString, BlockFacts> &blocks;
    bool hasRecords = false;
};

/// Whether a new tag value would replace the instances of this Auto Scaling group.
bool refreshesInstancesForTags(const PlannedInstance &instance);

/// The errors in planned values that the configuration alone did not show.
QList<Error> checkPlannedValues(const PlanView &view, const PlanCheckContext &context);

/// Runs the gate on a stateless plan, with the rules that the estate's policy adds.
gate::Verdict gateEstate(gate::Plan plan, const gate::Whitelist &whitelist,
                         const QList<gate::GuardSanction> &allowed, const Policy &policy,
                         const QList<AdoptionCandidate> &candidates, const QStringList &released);

} // namespace csis::stateless
