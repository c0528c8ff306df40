// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/schedule.h"
#include "core/operations/deployment.h"
#include "core/rules/verdict.h"

namespace csis::shell {

/// An instance, a storage or a person on the State page.
struct DeployedRow
{
    model::ItemRef item;
    QString type; ///< "instance", "ebs", "efs", "s3" or "user"
    QString size; ///< the instance type or volume size that was last applied
    std::optional<operations::ResizedItem> resized; ///< if AWS has another
    QString state;                                  ///< as AWS reported it; empty if it was not read
    QString id;
    QString address;
    /// Its entry in the list of pending changes. A person also has those of the instances on which their
    /// access changes.
    QList<events::PendingItem> pending;
    /// The complete ones, newest first. Nothing if they are unknown.
    std::optional<QList<operations::SnapshotStatus>> snapshots;
    bool archived = false;
    meta::InstanceReport report;
    QString stopReason;
    bool isDeployed = true; ///< otherwise it is only declared
    bool isDeclared = true;
    QString formerName;                                ///< under which it is still deployed
    std::optional<meta::InstanceReport::DiskUse> disk; ///< as an instance last reported it
    bool areSettingsKnown = true;                      ///< the following three, which are those in effect
    std::optional<model::Schedule> schedule;
    int idleMinutes = 0;
    bool hasBackups = false;
    QStringList logins; ///< the instances on which a person has an account
    bool hasSudo = false;
    bool hasKey = false;

    bool isInstance() const { return isDeployed && type == QLatin1StringView("instance"); }
    bool isVolume() const { return isDeployed && type == QLatin1StringView("ebs"); }
    bool isPerson() const { return type == QLatin1StringView("user"); }
};

/// Instances, storages and people, each kind by name. Empty while nothing is deployed.
QList<DeployedRow> deployedRows(const rules::Verdict &verdict, const operations::DeploymentStatus &status);

} // namespace csis::shell
