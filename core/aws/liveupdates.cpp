// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/liveupdates.h"

#include "core/aws/place.h"
#include "core/config/runtimes.h"

#include <algorithm>

namespace csis::aws {

bool hasLiveUpdates(const config::Configuration &configuration, const model::AwsRuntime &runtime)
{
    return configuration.settings.config.liveUpdates && !runtime.sessionMechanism.isEmpty();
}

bool hasLiveUpdates(const config::Configuration &configuration, const model::Instance &instance)
{
    const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance.type);
    const model::AwsRuntime *runtime = builder ? runtimeOf(configuration, *builder) : nullptr;
    return runtime && hasLiveUpdates(configuration, *runtime) && !instance.ephemeral;
}

bool everyRuntimeHasLiveUpdates(const config::Configuration &configuration)
{
    return std::ranges::all_of(config::awsRuntimes(configuration), [&](const model::AwsRuntime *runtime) {
        return hasLiveUpdates(configuration, *runtime);
    });
}

} // namespace csis::aws
