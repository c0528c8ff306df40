// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"
#include "core/model/accountkeys.h"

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
        Unfinished, ///< a part of what the project created is missing, or has the tag of its former ID
        RouteToSsm,
        InternetGateway,
        Offering,
        Quota,
        Key,
        ForeignRole,
        UnreadBudget
    };

    Kind kind = Kind::Role;
    QString message;        ///< the cause and the fix
    bool isWarning = false; ///< deployed instances suggest that it works anyway
    Advice advice = {};
    QString role = {}; ///< set if it concerns one that exists

    bool needsBootstrap() const { return kind <= Kind::RouteToSsm; }
    /// An apply adds no billed endpoints for instances that may be doing without them.
    bool isRepairedByApply() const
    {
        return kind < Kind::RouteToSsm || (kind == Kind::RouteToSsm && !isWarning);
    }
    /// Without its state, no root module can even be planned.
    bool stopsEveryPlan() const { return kind <= Kind::StateBucket; }
};

/// What IAM reports about the roles that a project needs.
struct RoleFacts
{
    QStringList foreign; ///< somebody else created them
    QStringList absent;
    QMap<QString, model::Access> access; ///< of the project's own instance roles
};

/// Whether an account can take a project's instances.
struct Readiness
{
    QList<Shortfall> shortfalls;
    QStringList unchecked;               ///< what could not be read; it blocks nothing
    bool areOnlyLimitsUnchecked = false; ///< quotas or offerings, which a launch checks by itself
    std::optional<RoleFacts> roles = {}; ///< nothing if they could not be read
    QStringList causes = {};             ///< the errors behind `unchecked`, as AWS words them

    void addUnchecked(const QString &what, const QString &cause);
    /// One plain message for all of `unchecked`, without the causes.
    QString uncheckedSentence() const;
    QString causesSentence() const;
};

} // namespace csis::live
