// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/requests.h"

// The small resources of the modules, found by the names and tags that the modules give them. An interrupted
// provider does not wait for the answer to its request, so any of them can exist without being in a state.
namespace csis::cloud {

/// `action` is a key of aws::scheduleActions(). Returns the schedule's ID, or nothing.
Result<QString> findSchedule(const AwsClient &client, const QString &instance, const QString &action);

/// The names of the parameters that begin with this text.
Result<QStringList> parametersBelow(const AwsClient &client, const QString &prefix);

struct TaggedPart
{
    QString id;
    live::AwsTags tags;
};

/// The security groups whose names begin with this text.
Result<QList<TaggedPart>> groupsNamed(const AwsClient &client, const QString &prefix);
/// The IDs of the network interfaces that have this security group.
Result<QStringList> usersOfGroup(const AwsClient &client, const QString &group);

struct ElasticAddress : TaggedPart
{
    QString association;
    QString instance;
    bool isFromAmazon = true; ///< only those count against the quota
};

Result<QList<ElasticAddress>> elasticAddresses(const AwsClient &client);

Result<QList<TaggedPart>> accessPointsOf(const AwsClient &client, const QString &fileSystem);

struct MountTarget
{
    QString id;
    QString networkInterface;
};

Result<QList<MountTarget>> mountTargetsOf(const AwsClient &client, const QString &fileSystem);
Result<QStringList> groupsOfMountTarget(const AwsClient &client, const QString &target);

/// Empty if it has none on EBS.
Result<QString> rootVolumeOf(const AwsClient &client, const QString &instance);

/// Deletes any aws::LeftoverKind, and waits where its successor needs that. It is safe to repeat.
Result<void> deleteLeftover(const AwsClient &client, const QString &id);

} // namespace csis::cloud
