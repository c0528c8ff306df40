// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "core/live/readiness.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// A role as IAM reports it.
struct Role
{
    live::AwsTags tags;
    QString boundary;
    bool exists = false;

    /// A boundary that bootstrap did not set stays, whatever is declared.
    aws::Boundary boundaryFor(const QString &declared) const;
};

Result<Role> findRole(const AwsClient &client, const QString &name);
/// The ARNs of its managed policies.
Result<QStringList> attachedPolicies(const AwsClient &client, const QString &role);

/// Where the roles that `bootstrap` created differ from what the project needs now. Other roles can get their
/// permissions in ways that cannot be read, so they are not compared.
Result<live::Readiness> compareRoles(const AwsClient &client, const aws::BootstrapInputs &needs);
/// For when that fails: a warning if the project has settings that only the roles could confirm.
QList<live::Shortfall> unreadRoleShortfalls(const aws::BootstrapInputs &needs);

/// A shortfall that an apply removes.
live::Shortfall repairable(live::Shortfall::Kind kind, const QString &sentence, bool isWarning,
                           const QString &role = {});

} // namespace csis::cloud
