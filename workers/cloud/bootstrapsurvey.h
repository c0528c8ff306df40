// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "workers/cloud/lookups.h"

namespace csis::cloud {

/// Reduces `needs` to what the account lacks. A request that fails is an error, never an absence.
Result<aws::BootstrapInputs> findMissing(const AwsClient &client, aws::BootstrapInputs needs);

/// One sentence if the instances rely on endpoints of somebody else; otherwise none.
Result<QStringList> noteOnBorrowedEndpoints(const AwsClient &client, const aws::BootstrapInputs &needs);

/// What stays when the resources that bootstrap manages are removed: a state bucket that is not empty, the
/// roles of backups and schedules that remain, and with `sharesEndpoints` the endpoints that another project
/// may use. Error "bootstrap.in-use" while anything in the account relies on its roles or its security group.
Result<aws::BootstrapInputs> findKept(const AwsClient &client, const aws::BootstrapInputs &managed,
                                      bool sharesEndpoints);

/// The ID of the security group that bootstrap creates, or an empty string if it does not exist.
Result<QString> findClientGroup(const AwsClient &client, const aws::BootstrapInputs &inputs);

// Each removes from `needs` what exists already.
Result<void> dropExistingBuckets(const AwsClient &client, aws::BootstrapInputs &needs);
Result<void> dropExistingProfiles(const AwsClient &client, aws::BootstrapInputs &needs);
Result<void> dropExistingServiceRoles(const AwsClient &client, aws::BootstrapInputs &needs);

/// The instances in the subnet's VPC that do not have `internet`.
Result<QStringList> usersOfEndpoints(const AwsClient &client, const QString &subnet);

Result<bool> roleExists(const AwsClient &client, const QString &name);

} // namespace csis::cloud
