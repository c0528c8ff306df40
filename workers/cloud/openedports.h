// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

namespace csis::cloud {

/// The first port of each rule that the generated security group of these instances has, and that is not one
/// of the `sshSources` declared sources of port 22.
Result<QStringList> openedPorts(const AwsClient &client, const QStringList &instanceIds,
                                qsizetype sshSources);

} // namespace csis::cloud
