// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/sandboxed.h"

#include "core/config/runtimes.h"

using namespace Qt::StringLiterals;

namespace csis::lifecycle {

config::ConfigurationPtr sandboxed(const config::Configuration &configuration)
{
    auto copy = std::make_shared<config::Configuration>(configuration);
    copy->settings.generationDirectory = sandboxFolder + u"/generated"_s;
    for (config::BuilderPtr &backend : copy->builders[config::BuilderClass::StateBackend]) {
        if (backend->type == "stateless"_L1)
            continue;
        auto local = std::make_shared<model::LocalBackend>();
        static_cast<model::Builder &>(*local) = *backend;
        local->type = u"local"_s;
        local->path = sandboxFolder + u"/state"_s;
        backend = local;
    }
    for (config::BuilderPtr &builder : copy->builders[config::BuilderClass::Runtime]) {
        if (const auto *declared = dynamic_cast<const model::AwsRuntime *>(builder.get())) {
            auto runtime = std::make_shared<model::AwsRuntime>(*declared);
            runtime->accountId = config::awsRuntimes(configuration).first()->accountId;
            runtime->credentials = {.profileName = declared->credentials.profileName};
            builder = runtime;
        }
    }
    if (configuration.sealed)
        copy->sealed = sandboxed(*configuration.sealed);
    return copy;
}

} // namespace csis::lifecycle
