// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// A budget as AWS reports it, in US dollars.
struct BudgetReport
{
    double limit = 0;
    std::optional<double> spent; ///< this month, by the whole account
};

/// The budget that bootstrap creates. Nothing if it does not exist.
Result<std::optional<BudgetReport>> findBudget(const AwsClient &client, const aws::BootstrapInputs &needs);
Result<live::AwsTags> budgetTags(const AwsClient &client, const aws::BootstrapInputs &needs);
/// Who gets its mail at 100%, sorted.
Result<QStringList> budgetSubscribers(const AwsClient &client, const aws::BootstrapInputs &needs);

} // namespace csis::cloud
