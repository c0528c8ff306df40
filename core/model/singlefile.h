// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/accountkeys.h"
#include "core/schema/field.h"

namespace csis::model {

/// The only file of a single-file project.
inline constexpr QLatin1StringView singleFile("csis.yaml");
/// The name under which the values that `singleFile` implies are shown. No such file exists on disk.
inline constexpr QLatin1StringView impliedFile("csis.implied.yaml");

/// The version of the implied values. `upgrade-defaults` migrates a project that has an earlier one.
inline constexpr int newestDefaults = 2;

/// Starts the name of an implied bucket until `account_id` is set. AWS lets nobody create such a bucket.
inline constexpr QLatin1StringView placeholderBucketPrefix("amzn-s3-demo-");

/// The keys that only a single-file project has. All but `defaults` describe its runtime, backend and group.
struct SingleFileKeys
{
    int defaults = 0;
    QString region;
    QString profile;
    QString accountId;
    QString network;
    QString subnetId;
    QString availabilityZone;
    QString state;
    QString stateBucket;
    QMap<QString, QString> tags;
    QStringList ignoreTags;
    QString permissionsBoundary;
    QString instanceProfile;
    QStringList securityGroups;
    QStringList internalPorts;
    std::optional<Access> access;
};

/// The key of csis.yaml that sets this key of the implied runtime.
QString singleFileKeyFor(const QString &key);

/// us-east-1 for us-east-1a; empty if `zone` is not the name of an availability zone or a local zone.
QString regionOfZone(const QString &zone);

const schema::Kind &singleFileKeysKind();
/// Those keys, and the ones under `config` that have a field in forms.
const schema::Kind &projectFormKind();
/// The lists that a single-file project can contain.
const QStringList &singleFileLists();
/// The whole file.
const schema::Kind &singleFileKind();

} // namespace csis::model
