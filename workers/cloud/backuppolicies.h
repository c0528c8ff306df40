// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

#include <QSet>

namespace csis::cloud {

/// A policy of Data Lifecycle Manager.
struct BackupPolicy
{
    QString id;
    QString target; ///< the value of its volume's tag `csis_backup`
    QString cause;  ///< of its failure
};

/// Those of any project in the region that are in the state ERROR, and so neither take nor delete snapshots.
Result<QList<BackupPolicy>> failedBackupPolicies(const AwsClient &client);
/// Those of the project that has this role, other than the ones with these IDs.
Result<QList<BackupPolicy>> backupPoliciesOf(const AwsClient &client, const QString &role,
                                             const QSet<QString> &except);

} // namespace csis::cloud
