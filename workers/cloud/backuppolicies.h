// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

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
/// The IDs of the policies that exist for these storages, by name. The role identifies the project.
Result<QMap<QString, QString>> backupPoliciesOf(const AwsClient &client, const QString &role,
                                                const QStringList &storages);

} // namespace csis::cloud
