// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <QStringList>

namespace csis::live {

/// Something that would make an apply fail halfway, or leave instances that nobody can reach.
struct Shortfall
{
    enum class Kind {
        AccountId,
        StateBucket,
        Role,
        RoleSettings,
        Budget,
        RouteToSsm,
        InternetGateway,
        Offering,
        Quota,
        Key,
        ForeignRole
    };

    Kind kind = Kind::Role;
    QString message;        ///< the cause and the fix
    bool isWarning = false; ///< deployed instances suggest that it works anyway
    Advice advice = {};

    bool needsBootstrap() const { return kind <= Kind::RouteToSsm; }
    /// Without its state, no root module can even be planned.
    bool stopsEveryPlan() const { return kind <= Kind::StateBucket; }
};

/// Whether an account can take a project's instances.
struct Readiness
{
    QList<Shortfall> shortfalls;
    QStringList unchecked;               ///< what could not be read, and why; it blocks nothing
    bool areOnlyLimitsUnchecked = false; ///< quotas or offerings, which a launch checks by itself
};

} // namespace csis::live
