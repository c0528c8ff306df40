// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/portrules.h"
#include "core/cost/plancost.h"
#include "core/gate/attributes.h"

#include <QHash>

namespace csis::runreview {

/// The parts of a saved plan that a run's events do not carry. Sensitive values are left out.
struct PlanDetails
{
    QHash<QString, QList<gate::Attribute>> changes; ///< by resource address
    QHash<QString, QList<gate::Attribute>> drift;   ///< by resource address; empty for provider normalisation
    QString error;                                  ///< why the plan could not be read
    cost::PlanCost cost = {};
    QHash<QString, aws::PortChanges> ports = {}; ///< by the address of a security group
};

/// Reads the output of `show -json`.
PlanDetails parsePlanDetails(const QByteArray &json, const cost::PriceBook &prices = {});

} // namespace csis::runreview
