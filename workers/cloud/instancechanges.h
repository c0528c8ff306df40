// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

// Changes that the provider could make only by starting or replacing an instance.
namespace csis::cloud {

/// EC2 rejects this unless the instance is stopped.
Result<void> setInstanceType(const AwsClient &client, const QString &instance, const QString &type);

/// Switches the automatic public address of the primary network interface, and waits until a running
/// instance has or lacks it. An Elastic IP stays.
Result<void> setPublicAddress(const AwsClient &client, const QString &instance, bool isOn);

} // namespace csis::cloud
