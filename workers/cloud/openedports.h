// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/place.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// The first port of each rule that the generated security group of these instances has, and that the
/// runtime does not declare.
Result<QStringList> openedPorts(const AwsClient &client, const QStringList &instanceIds,
                                const aws::RuntimeView &runtime);

} // namespace csis::cloud
