// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// A policy of Data Lifecycle Manager in the state ERROR, in which it neither takes nor deletes snapshots.
struct FailedBackupPolicy
{
    QString id;
    QString target; ///< the value of its volume's tag `csis_backup`
    QString cause;
};

/// Those of the whole region that back up a volume of any project.
Result<QList<FailedBackupPolicy>> failedBackupPolicies(const AwsClient &client);

} // namespace csis::cloud
