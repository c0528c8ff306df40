// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/jsonview.h"
#include "core/gate/plan.h"

namespace csis::gate {

/// Adds an update from a plan's `resource_drift` to the facts, unless it is explained without anyone having
/// changed the resource.
void noteDrift(const QString &address, const json::dom::element &change, GuardFacts &facts);
/// Notes the volume of an `aws_volume_attachment`, given its values in the state.
void noteAttachment(const json::dom::element &values, GuardFacts &facts);
/// Drops the instances that only show the plan's own attachments. Call it when the whole plan has been read.
void dropAttachmentDrift(GuardFacts &facts);

} // namespace csis::gate
