// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "core/meta/preparedaccount.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// Where to look for the resources of an account.
struct AccountSearch
{
    const model::GlobalSettings &settings;
    const model::AwsRuntime &runtime;
    const aws::BootstrapInputs &needs;
    meta::PreparedAccount recorded; ///< it names the roles and buckets that are no longer needed
    /// What a failed apply or an earlier version left in this checkout. A resource in it counts even without
    /// the project's tags.
    TofuState left;
    /// A removal also finds the endpoints that have only a Name tag, and has to read the tags of each bucket.
    bool isForRemoval = false;
};

/// What the project has created for a runtime from any checkout, found by its tags. A request that fails is
/// an error, never an absence.
Result<QList<aws::BootstrapResource>> findBootstrapResources(const AwsClient &client,
                                                             const AccountSearch &search);

/// The tags of a bucket; none if it does not exist.
Result<live::AwsTags> bucketTags(const AwsClient &client, const QString &bucket);
/// A key in the bucket, current or not, that is not one of `keys`; empty if there is none.
Result<QString> otherKeyIn(const AwsClient &client, const QString &bucket, const QStringList &keys);

} // namespace csis::cloud
