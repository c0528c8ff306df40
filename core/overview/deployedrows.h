// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/directssh.h"
#include "core/model/schedule.h"
#include "core/overview/facts.h"

namespace csis::overview {

/// An instance, a storage or a person in the overview.
struct DeployedRow
{
    model::ItemRef item;
    QString type; ///< "instance", "ebs", "efs", "s3" or "user"
    QString size; ///< the instance type or volume size that was last applied
    std::optional<operations::ResizedItem> resized; ///< if AWS has another
    QString state;                                  ///< as AWS reported it; empty if it was not read
    QString id;
    QString address;
    std::optional<aws::SshEndpoint> ssh; ///< if the last apply left its SSH port open
    /// Its entry in the list of pending changes. A person also has those of the instances on which their
    /// access changes.
    QList<events::PendingItem> pending;
    /// The complete ones, newest first. Nothing if they are unknown.
    std::optional<QList<operations::SnapshotStatus>> snapshots;
    bool archived = false;
    meta::InstanceReport report;
    operations::StopReason stopReason;
    bool isDeployed = true; ///< otherwise it is only declared
    bool isDeclared = true;
    bool hasOnlyStatus = false;                        ///< the project has not been read yet
    QString formerName;                                ///< under which it is still deployed
    std::optional<meta::InstanceReport::DiskUse> disk; ///< as an instance last reported it
    bool areSettingsKnown = true;                      ///< the following three, which are those in effect
    std::optional<model::Schedule> schedule;
    int idleMinutes = 0;
    bool hasBackups = false;
    QStringList logins; ///< the instances on which a person has an account
    bool hasSudo = false;
    bool hasKey = false;
    bool hasUpdates = false;             ///< an instance installs security updates
    int imageMonths = 0;                 ///< the age of its AMI; 0 if it is unknown
    QString actualType;                  ///< of an instance, as AWS reports it
    QDateTime since;                     ///< when an instance last started, or a storage was created
    std::optional<QStringList> loggedIn; ///< at the time of `report`
    QString loginsProblem;
    QStringList people;   ///< who has an account on an instance
    QStringList storages; ///< that an instance mounts
    QStringList hosts;    ///< the instances that mount a storage
    int backupHours = 0;
    int gibibytes = 0;         ///< of a volume, or of an instance's root volume; 0 if it is unknown
    bool isUnfinished = false; ///< an apply was interrupted while it worked on this
    std::optional<cost::ItemCost> monthly;
    std::optional<double> hourly;   ///< of an instance while it runs
    std::optional<ItemUsage> usage; ///< nothing until it has been read
    QString root;                   ///< the root module that an instance was applied in
    bool hasLostSchedule = false;   ///< it was deleted or changed in AWS, so `schedule` is empty
    bool canReport = false;         ///< an instance can be asked for its report

    bool isInstance() const { return isDeployed && type == QLatin1StringView("instance"); }
    bool isVolume() const { return isDeployed && type == QLatin1StringView("ebs"); }
    bool isRunning() const
    {
        return state == QLatin1StringView("running") || state == QLatin1StringView("pending");
    }
    /// Of a disk; nothing if no instance has reported it.
    std::optional<int> percentUsed() const
    {
        return disk && disk->total > 0 ? std::optional(int(100 * disk->used / disk->total)) : std::nullopt;
    }
    /// The change of this key that waits for an apply, or null.
    const SettingChange *pendingValue(const QString &key) const
    {
        return pending.isEmpty() ? nullptr : pending.first().setting(key);
    }
    bool isPerson() const { return type == QLatin1StringView("user"); }
};

/// Instances, storages and people, each kind by name. Empty while nothing is deployed. Reading a large
/// project takes a moment, and until then there are only the instances of the status.
QList<DeployedRow> deployedRows(const Facts &facts);

} // namespace csis::overview
