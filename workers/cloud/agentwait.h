// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/requests.h"

namespace csis::cloud {

/// Waits up to five minutes for the SSM agent of an instance that has just started, because EC2 reports it as
/// running before the agent has connected. `onWait` is called if the agent is not there yet. It does not wait
/// if AWS will not say whether the agent is connected. Errors: "machine.unreachable".
Result<void> awaitStartingAgent(const AwsClient &client, const QString &name, const QString &instance,
                                const std::function<void()> &onWait);

} // namespace csis::cloud
