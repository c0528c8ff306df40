// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/identity.h"
#include "core/stateless/lint.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// The resources of a plan that tags or records show to be the estate's. An untagged resource is the estate's
/// through them.
class EstateMembers
{
public:
    /// The arguments must outlive this object.
    EstateMembers(const PlanView &view, const QHash<QString, BlockFacts> &blocks);

    /// True if an untagged resource is part of a member, such as a record in the estate's zone.
    bool includeOwnerOf(const TypeRow &row, const PlannedInstance &instance) const;
    /// True if a later run without records would find an untagged resource after its block is removed.
    bool revealRemovalOf(const TypeRow &row, const PlannedInstance &instance) const;

private:
    bool includeParentOf(const TypeRow &row, const PlannedInstance &instance) const;
    bool includePeerOf(const TypeRow &row, const PlannedInstance &instance) const;
    bool isParent(const TypeRow &row, const Origin &origin) const;
    bool allUnknown(QList<Origin> origins, const std::function<bool(const Origin &)> &isAccepted) const;

    const QHash<QString, BlockFacts> &m_blocks;
    QSet<std::pair<QString, QString>> m_unknown; ///< declarations with an attribute that only the apply knows
    QMultiHash<QString, QString> m_families;     ///< by each ID, ARN and name of a member
    QSet<QString> m_ids;
    QSet<QString> m_declared; ///< families
    QSet<QString> m_created;  ///< types with a member whose ID is not known yet
};

} // namespace csis::stateless
