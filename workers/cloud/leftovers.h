// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// The IDs of the resources of a self-test that still exist, whether or not a state knows them.
/// `name` is part of the name of each, and `buckets` and `role` are the names that cannot be listed.
Result<QStringList> findLeftovers(const AwsClient &client, const QString &name, const QStringList &buckets,
                                  const QString &role);

} // namespace csis::cloud
