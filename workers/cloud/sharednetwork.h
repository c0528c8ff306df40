// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/lookups.h"

namespace csis::cloud {

/// Where the endpoints that a subnet lacks would take over the traffic of others: its route table and its
/// VPC, each with a sentence that names them.
Result<QMap<QString, QString>> sharedNetworkOf(const AwsClient &client, const SubnetNetwork &network,
                                               const QString &project);

} // namespace csis::cloud
