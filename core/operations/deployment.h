// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/events/forecast.h"
#include "core/meta/instancereport.h"
#include "core/operations/drift.h"
#include "core/operations/peoplereport.h"
#include "core/operations/resizeditem.h"
#include "core/operations/stopreason.h"

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

namespace csis::operations {

struct InstanceStatus
{
    QString name;
    QString state; ///< EC2's, or "not-launched", "missing" or "unknown"
    QString id;
    QString hostname;
    QStringList pending; ///< as far as meta-state knows
    QString address;     ///< the IP address
    meta::InstanceReport report = {};
    StopReason stopReason = {};
    QString machineType = {}; ///< as AWS reports it
    QDateTime started = {};   ///< when it was last started
    /// Who was logged in at the time of `report`. Nothing if the instance was not asked, or did not answer.
    std::optional<QStringList> logins = {};
    QString loginsProblem = {};              ///< why it did not answer
    std::optional<PeopleReport> people = {}; ///< its last answer, which can be older than `report`

    bool operator==(const InstanceStatus &) const = default;
};

struct SnapshotStatus
{
    QString id;
    QDateTime taken;
    bool complete = false;
    QString name = {}; ///< its Name tag, as `snapshot list` shows it

    /// Whether a backup policy took it.
    bool isBackup() const { return name.startsWith(u"csis-") && name.endsWith(u"-backup"); }
    bool operator==(const SnapshotStatus &) const = default;
};

struct StorageStatus
{
    QString name;
    QString state; ///< what AWS reports, or "missing" or "unknown"
    QString id;
    QString address;                 ///< a DNS name or an s3:// URL, if it has one
    QList<SnapshotStatus> snapshots; ///< newest first; EBS only
    bool snapshotsKnown = false;     ///< false for EFS and S3, and when the request failed

    bool operator==(const StorageStatus &) const = default;
};

/// A resource that costs money, but is none of the project's instances and storages.
struct BilledResource
{
    QString id;
    QString kind;    ///< deployed::ResourceKind::billedAs, or "bucket"
    QString name;    ///< its Name tag
    QString storage; ///< the one that a snapshot was taken of
    QDateTime created;
    std::optional<double> monthly; ///< nothing if it is unknown or depends on usage
    QString instance = {};         ///< the one whose root volume a snapshot was taken of

    bool operator==(const BilledResource &) const = default;
};

/// A resource that has the project's tag, and no record.
struct UnrecordedResource
{
    QString id;
    QString kind; ///< "instance", "volume" or "address"
    QString name; ///< its Name tag
    QString text; ///< the same in sentences, with the next step

    bool operator==(const UnrecordedResource &) const = default;
};

/// The result of `status`: what is deployed, as AWS and the backends report it.
struct DeploymentStatus
{
    QList<InstanceStatus> instances;
    QList<StorageStatus> storages; ///< those that were applied and not destroyed
    QStringList appliedElsewhere;  ///< what other checkouts applied and this one lacks
    QStringList problems;          ///< why something is missing or unknown
    QDateTime read;
    QStringList warnings = {}; ///< what could not be checked
    std::optional<QList<BilledResource>> billed =
        {};                         ///< with `--billed`; `warnings` says if it is incomplete
    events::Remaining changes = {}; ///< not read back from JSON: Studio compares the unsaved text
    QMap<QString, QStringList> roles =
        {}; ///< by ARN: the `s3://` addresses that the project declares for it; not read back either

    QList<UnrecordedResource> unrecorded = {};
    QString age = {}; ///< if a backend could not be read, a sentence on how old the knowledge is
    QList<ResizedItem> resized = {};
    bool isShutDown = false;             ///< by `destroy`
    bool needsSignIn = false;            ///< one of the problems is a missing or expired sign-in
    QStringList stalledWork = {};        ///< why AWS does not run a backup or a schedule, without the fix
    QList<Drift> drift = {};             ///< the resources that are not as they were applied
    cost::Reported::Settings inAws = {}; ///< of the instances and volumes; not in JSON

    bool operator==(const DeploymentStatus &) const = default;
};

QJsonObject toJson(const DeploymentStatus &status);
/// Reads the output of `status --all --json`. Error: "status.unreadable".
Result<DeploymentStatus> deploymentStatusFromJson(const QByteArray &json);
/// The instances in the output of any `status --json`.
QList<InstanceStatus> instanceStatusesFromJson(const QByteArray &json);

} // namespace csis::operations
