// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "core/live/readiness.h"
#include "core/meta/preparedaccount.h"
#include "workers/cloud/accountview.h"

namespace csis::cloud {

/// Compares what a project has set up in an account with AWS. It does not check whether instances could be
/// launched there.
struct AccountComparison
{
    const AwsClient &client;
    const model::AwsRuntime &runtime;
    const aws::BootstrapInputs &needs;
    /// The everyday policy may not read the settings of a state bucket, so a run asks for them only until
    /// some plan has finished the account.
    bool readsBuckets = false;
    bool reportsDenial = false; ///< of that, as something unchecked

    /// The roles, the budget and unfinishedParts().
    live::Readiness all() const;
    /// What the project's own state bucket and endpoints lack, after a failed apply or a change in the
    /// console.
    live::Readiness unfinishedParts() const;
};

/// A sentence for each rule that was added to a security group of the account. No apply removes those.
Result<QStringList> addedAccountRules(AccountView &account, const aws::BootstrapInputs &needs);

/// The roles that the project has created, or is to create, and that IAM does not have.
std::optional<live::Shortfall> absentRoles(const live::RoleFacts &roles, const aws::BootstrapInputs &needs,
                                           const meta::PreparedAccount &recorded);

} // namespace csis::cloud
