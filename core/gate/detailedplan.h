// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/tofustate.h"
#include "core/gate/plan.h"

namespace csis::gate {

/// A change as the gate reads it, with the values of its resource. They can be secret.
struct ResourceChange : Change
{
    QString module; ///< empty in the root module
    QString name;
    QJsonValue index;
    QJsonValue before; ///< null if the resource does not exist
    QJsonValue after;  ///< without what is not known yet; null if the resource is deleted
    QJsonValue afterUnknown;
    QJsonValue beforeSensitive;
    QJsonValue afterSensitive;

    bool creates() const { return actions.contains(u"create"); }
    /// False for a data source, and for an object that an unfinished replacement has left.
    bool isCurrent() const { return !isData && !isDeposed; }
    QString priorId() const { return before[u"id"].toString(); }
};

/// The plan that every check, estimate and view works on.
struct DetailedPlan
{
    Plan summary;                    ///< what the gate evaluates
    PlanTerms terms;                 ///< what an approval covers
    QList<ResourceChange> resources; ///< including those that stay as they are
    QList<ResourceChange> drift;     ///< of Change, only the address and the type are set
    QJsonObject outputs;
    QJsonObject variables;
    QJsonValue configuration;
};

/// Reads the output of `show -json` with readPlan(), so it rejects exactly what the gate cannot read.
Result<DetailedPlan> readDetailedPlan(QByteArray json, JsonNumbers numbers = JsonNumbers::Rounded);

} // namespace csis::gate
