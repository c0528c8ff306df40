// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instancegrants.h"

#include <QJsonArray>
#include <QJsonObject>

// How InstanceGrants are written into AWS. A role allows what any of its instances needs, and these deny the
// rest.
namespace csis::aws {

/// S3's limit, in bytes.
inline constexpr qsizetype largestBucketPolicy = 20480;

/// The instances that may use one bucket.
struct BucketUsers
{
    QString partition;
    QString bucket;
    QStringList prefixes;                          ///< of the storage's groups
    QStringList roles;                             ///< the patterns of their ARNs
    QList<std::pair<QString, BucketGrant>> grants; ///< each with the ID of its instance
    bool isListed = false;                         ///< by an instance, which may not exist yet

    /// `policy` with current statements in place of ours. Other statements stay. A bucket that no instance
    /// has ever listed needs none.
    QJsonObject appliedTo(QJsonObject policy) const;
};

/// S3 returns a policy with its lists shortened and in another order.
bool isSamePolicy(const QJsonObject &a, const QJsonObject &b);

/// The start of the tags that list the ARNs of the instances which may read a parameter.
inline constexpr QLatin1StringView readersTagPrefix{"csis_readers_"};
inline constexpr qsizetype mostSecretReaders = 51;
/// The first tag exists even without a reader, because a parameter without it is open to the whole role.
QMap<QString, QString> readerTags(QStringList instanceArns);
/// The role's statement that obeys those tags, as tfmodules/aws_bootstrap has it.
QJsonObject otherInstancesStatement(const QString &parameters);
inline constexpr QLatin1StringView otherInstancesSid{"OtherInstances"};

} // namespace csis::aws
