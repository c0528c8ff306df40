// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/remedylocation.h"

using namespace Qt::StringLiterals;

namespace csis::runreview {

Location locationOf(const Remedy &remedy, const config::Configuration &configuration)
{
    const auto *storage =
        remedy.item.kind == "storages"_L1 ? configuration.storage(remedy.item.name) : nullptr;
    const model::Builder *builder =
        storage ? configuration.builder(config::BuilderClass::Storage, storage->type) : nullptr;
    for (const QString &attribute : builder ? remedy.attributes : QStringList()) {
        const QString key = attribute == "bucket"_L1 ? u"bucket_name"_s : attribute;
        if (!storage->node.find(key).isMissing())
            return configuration.locate(remedy.item, key);
        if (!builder->node.find(u"variables").find(key).isMissing())
            return configuration.locate(builder->ref(), u"variables."_s + key);
        if (!builder->node.find(key).isMissing())
            return configuration.locate(builder->ref(), key);
        if (const model::Builder *runtime =
                configuration.builder(config::BuilderClass::Runtime, builder->runtime);
            runtime && key == "availability_zone"_L1)
            return configuration.locate(runtime->ref(), u"networking"_s);
    }
    return configuration.locate(remedy.item, remedy.attributes.value(0));
}

} // namespace csis::runreview
