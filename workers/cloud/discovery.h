// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/starter.h"

#include <QProcessEnvironment>

namespace csis::cloud {

/// Reads the account, region and subnets of a profile. An empty `region` means the profile's. An empty `vpc`
/// means the default VPC, or the only one. Subnets with a NAT route are preferred, then private ones.
Result<live::StarterValues> discoverAccount(const QString &profile, const QString &region, const QString &vpc,
                                            const QProcessEnvironment &environment);

} // namespace csis::cloud
