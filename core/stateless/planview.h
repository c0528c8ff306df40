// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/detailedplan.h"
#include "core/stateless/markers.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>
#include <QList>
#include <QSet>
#include <QStringList>

namespace csis::stateless {

/// What a plan says of one instance of a managed resource, those without a change among them.
struct PlannedInstance {
    Address address;
    QString previousAddress; ///< when the source moved it
    QStringList actions;
    QString actionReason;
    QJsonObject before; ///< empty when nothing stands there
    QJsonObject after;  ///< what is known of it; empty when it would go
    gate::ResourceChange entry;

    bool stands() const { return !before.isEmpty(); }
    bool isDeclared() const { return !after.isEmpty() || actions.contains(QStringLiteral("create")); }
    bool destroys() const { return actions.contains(QStringLiteral("delete")); }
    bool forgets() const { return actions.contains(QStringLiteral("forget")); }
    bool isNew() const { return isDeclared() && !stands(); }
    /// True if a change of this top-level argument forces the replacement.
    bool isReplacedBy(const QString &argument) const;
    bool isNoOp() const { return actions == QStringList{QStringLiteral("no-op")}; }
};

/// The tags among the attributes of a resource.
Tags tagsIn(const QJsonObject &attributes);

/// The `tag` blocks of an Auto Scaling group, without the ownership tags.
QJsonArray ownTagBlocks(const QJsonObject &attributes);

/// What the source declares for all instances of a block.
struct DeclaredBlock {
    QString provider; ///< the alias of its provider's configuration in the root; empty: the one without
    int schemaVersion = 0;
};

/// A plan, as far as identities need it.
struct PlanView {
    QList<PlannedInstance> instances;
    QList<PlannedInstance> deposed; ///< objects that unfinished replacements have left
    QHash<QString, DeclaredBlock> blocks; ///< by Address::declaration
    QJsonObject variables; ///< of the root, as the tool took them: value by name
    QSet<QString> deferredReads; ///< declarations of the data sources that only the apply reads

    void add(PlannedInstance instance);
    /// The instance that stood at an address before the plan.
    const PlannedInstance *find(const QString &address) const;

private:
    QHash<QString, qsizetype> m_places; ///< by the address before the plan
};

/// Error "stateless.plan" if the plan has no configuration.
Result<PlanView> readPlanView(const gate::DetailedPlan &plan);

} // namespace csis::stateless
