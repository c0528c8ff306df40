// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/launchsources.h"
#include "core/live/account.h"
#include "workers/cloud/awsclient.h"

namespace csis::cloud {

Result<bool> isAmiAvailable(const AwsClient &client, const QString &ami);

/// The sources of this runtime from which the account cannot create their item.
Result<live::UnusableSources> unusableSources(const AwsClient &client,
                                              const QList<lifecycle::LaunchSource> &sources,
                                              const QString &runtime);

} // namespace csis::cloud
