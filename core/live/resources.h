// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsxml.h"

#include <QMap>

namespace csis::live {

using AwsTags = QMap<QString, QString>;

/// An EC2 instance.
struct Machine {
    QString id;
    QString image;
    QString state; ///< "pending", "running", "stopping", "stopped", "shutting-down", "terminated"
    QString hostname; ///< the provider's private name
    AwsTags tags;
    QMap<QString, QString> settings = {}; ///< machine_type
    QString stateReason = {}; ///< EC2's code for the last change of state
    QString started = {};     ///< the time of the last start
    bool isSpot = false;
    QString rootVolume = {}; ///< its ID

    QString name() const { return tags.value(QStringLiteral("Name")); }
    /// Neither gone nor on its way out.
    bool stands() const { return state != QLatin1StringView("terminated") && state != QLatin1StringView("shutting-down"); }
    friend bool operator==(const Machine &, const Machine &) = default;
};

/// An EBS volume, a snapshot, an EFS file system or an S3 bucket, as far as the records ask for it.
struct Resource {
    QString id;
    QString state; ///< as the service calls it
    int size = 0;  ///< gigabytes; 0 where there is none
    AwsTags tags;
    /// What a file system or a bucket does with old data by itself. Nothing: it was not asked.
    std::optional<bool> hasLifecycle;
    /// Named like the YAML keys where there is one. A snapshot has `volume`, `started` and `encrypted`.
    QMap<QString, QString> settings = {};

    friend bool operator==(const Resource &, const Resource &) = default;
};

/// A machine image that the account owns.
struct OwnImage {
    QString id;
    QString name;
    QString state;
    QString created;
    AwsTags tags;
    QStringList snapshots{}; ///< that its disks are made from

    friend bool operator==(const OwnImage &, const OwnImage &) = default;
};

// Answers of the services. Errors: "aws.answer".
Result<Page<Machine>> readMachines(const QByteArray &xml);
Result<Page<Resource>> readVolumes(const QByteArray &xml);
Result<Page<Resource>> readSnapshots(const QByteArray &xml);
Result<Page<OwnImage>> readOwnImages(const QByteArray &xml);
/// Of `GET /2015-02-01/file-systems`; the token goes on as `Marker`.
Result<Page<Resource>> readFileSystems(const QByteArray &json);
/// Of `GET /2015-02-01/file-systems/<id>/lifecycle-configuration`: whether it has a policy.
Result<bool> readFileSystemLifecycle(const QByteArray &json);
/// Of `GET /<bucket>?tagging`.
Result<AwsTags> readBucketTags(const QByteArray &xml);

} // namespace csis::live
