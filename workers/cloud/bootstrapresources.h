// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// What bootstrap created for a runtime in any checkout, found by its tags. Of an older bootstrap, which set
/// only Name tags, `includesOlder` finds the endpoints. A request that fails is an error, never an absence.
Result<QList<aws::BootstrapResource>> findBootstrapResources(const AwsClient &client,
                                                             const model::GlobalSettings &settings,
                                                             const model::AwsRuntime &runtime,
                                                             const aws::BootstrapInputs &needs,
                                                             bool includesOlder);

/// Only the roles among those, with their policies and profiles.
Result<QList<aws::BootstrapResource>> findBootstrapRoles(const AwsClient &client,
                                                         const model::GlobalSettings &settings,
                                                         const model::AwsRuntime &runtime,
                                                         const aws::BootstrapInputs &needs);

/// The tags of a bucket; none if it does not exist.
Result<live::AwsTags> bucketTags(const AwsClient &client, const QString &bucket);
/// A key in the bucket, current or not, that is not one of `keys`; empty if there is none.
Result<QString> otherKeyIn(const AwsClient &client, const QString &bucket, const QStringList &keys);

} // namespace csis::cloud
