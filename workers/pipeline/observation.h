// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/sharedrecords.h"
#include "core/live/readiness.h"
#include "workers/pipeline/checkout.h"

namespace csis::runs {

class AccountSurvey;
class SharedBackend;

/// The AWS account of each runtime, as STS reported it. It is empty if STS did not answer.
using AccountIds = QMap<QString, QString>;

/// What the account of one runtime lacks.
struct AccountReadiness
{
    QString runtime;
    QString name;
    bool launches = false; ///< the run applies instances there
    bool mayChange = false;
    QList<live::Shortfall> repairs = {}; ///< those that its plan is to remove
    std::optional<live::RoleFacts> roles = {};
};

/// By instance. An instance is missing if AWS was not asked or did not answer.
struct PowerStates
{
    QHash<QString, bool> isStopped;
    QMap<QString, QString> stoppedTypes; ///< in AWS, where the project declares another
};

/// What a run has found out about the accounts, the backends and the checkout.
struct Observation
{
    lifecycle::Emission emission; ///< from meta-state as it was at first, so it only names the root modules
    AccountIds accounts;
    bool hasCheckedAccounts = false;
    QList<AccountReadiness> readiness;
    std::shared_ptr<AccountSurvey> survey; ///< only from observeAccount()
    bool lacksStateBucket = false;
    QList<std::shared_ptr<SharedBackend>> backends;
    QMap<QString, lifecycle::SharedRecords> sharedRecords; ///< as the backends had them
    QString commit;        ///< that holds the configuration of this run; empty if there is none
    QString auditedCommit; ///< the same for the history, which also names it with overlays or local states
    bool isBehind = false; ///< then no tracked file is changed, so that the user can pull
    bool followsKilledApply = false;
    QString newUuid;     ///< for a project that has none yet
    QStringList adopted; ///< the IDs of --adopt that name no role and no estate
    PowerStates power;
};

} // namespace csis::runs
