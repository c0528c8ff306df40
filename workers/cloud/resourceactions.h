// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/requests.h"

#include <functional>

namespace csis::cloud {

// Each action is safe to repeat after an interruption.

/// Fails unless the volume is attached to no instance.
Result<void> requireDetached(const AwsClient &client, const QString &volume);
/// Detaches a volume from this instance, never by force, and waits until it is available.
Result<void> detachVolume(const AwsClient &client, const QString &volume, const QString &instance,
                          const Progress &progress);
/// Fails unless a usable volume was created from the snapshot.
Result<void> requireRestored(const AwsClient &client, const QString &snapshot);
/// Starts a snapshot and returns its ID. No other snapshot of the volume may have the same Name tag.
Result<QString> startSnapshot(const AwsClient &client, const QString &volume, const live::AwsTags &tags);
/// Waits as long as the snapshot takes, which can be hours.
Result<void> awaitSnapshot(const AwsClient &client, const QString &snapshot, const Progress &progress);
Result<void> deleteSnapshot(const AwsClient &client, const QString &snapshot);
/// Only requests the reboot, because EC2 reports no progress of one.
Result<void> rebootInstance(const AwsClient &client, const QString &instance);
/// Up to 64 KB of what the instance wrote to its serial console.
Result<QString> consoleOutputOf(const AwsClient &client, const QString &instance);
/// The user data of an instance.
Result<QString> launchScriptOf(const AwsClient &client, const QString &instance);

/// Deletes all objects, versions and delete markers. S3 rejects the requests unless `owner` owns the bucket.
Result<void> emptyBucket(const AwsClient &client, const QString &bucket, const QString &owner,
                         const Progress &progress);

} // namespace csis::cloud
