// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

#include <QJsonObject>

// The requests that read and write who may use a bucket or a parameter.
namespace csis::cloud {

/// Nothing if the bucket does not exist, and empty if it has no policy.
Result<std::optional<QJsonObject>> bucketPolicy(const AwsClient &client, const QString &bucket);
Result<void> putBucketPolicy(const AwsClient &client, const QString &bucket, const QJsonObject &policy);

/// Its tags that begin with aws::readersTagPrefix. Nothing if the parameter does not exist.
Result<std::optional<live::AwsTags>> readerTagsOf(const AwsClient &client, const QString &parameter);
Result<void> replaceReaderTags(const AwsClient &client, const QString &parameter, const live::AwsTags &before,
                               const live::AwsTags &after);

/// The ARN of the role in an instance profile. Empty if there is none.
Result<QString> roleOfProfile(const AwsClient &client, const QString &profile);

} // namespace csis::cloud
