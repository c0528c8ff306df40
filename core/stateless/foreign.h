// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/estate.h"
#include "core/stateless/binding.h"
#include "core/stateless/cloudaccess.h"
#include "core/stateless/policy.h"

namespace csis::stateless {

using events::AdoptionCandidate;

/// The resources that no estate owns, except those that AWS or another resource created.
struct ForeignReport
{
    QList<LiveObject> resources; ///< the region is empty for a global service
    QList<AdoptionCandidate> candidates;
    QSet<QString> lookalikes; ///< IDs that match a declared resource, even ambiguously
    QMap<QString, int> otherEstates;
    QStringList searched;
    QMap<QString, QString> notSearched; ///< the error, by type
};

/// Lists the foreign resources of `types` and compares them with the resources that the plan would create.
ForeignReport findForeign(const CloudAccess &cloud, const QString &estate, const QSet<QString> &types,
                          const PlanView &view);

/// The types that a scope covers. An empty scope covers none.
QSet<QString> typesInScope(const PolicyScope &scope);

/// The foreign resources that the policy deletes. Those whose ID appears anywhere in `planJson` are in use
/// and are spared. Errors: "stateless.policy-threshold".
Result<QList<LiveObject>> foreignToDelete(const ForeignReport &report, const Policy &policy,
                                          const QByteArray &planJson);

} // namespace csis::stateless
