// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/policytag.h"

#include "core/aws/place.h"
#include "core/aws/removalrecords.h"
#include "core/model/statelessbackend.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

template<typename T>
model::Tags withPolicyTag(const config::Configuration &configuration, config::BuilderClass builders,
                          const T &item)
{
    model::Tags tags = item.tags;
    const QString value =
        policyTagValue(item.protect, item.onRemove == "retain"_L1, takesFinalSnapshot(configuration, item));
    const model::Builder *builder = value.isEmpty() ? nullptr : configuration.builder(builders, item.type);
    if (!builder || !configuration.settings.config.useStateBackends)
        return tags;
    const auto *backend = dynamic_cast<const model::StatelessBackend *>(
        terraform::bindWorkspace(configuration, *builder, runtimeOf(configuration, *builder)).backend);
    if (backend && backend->leaseStore.isEmpty())
        tags.insert(policyTag, value);
    return tags;
}

} // namespace

QString policyTagValue(bool protect, bool retain, bool finalSnapshot)
{
    QStringList names;
    if (protect)
        names.append(u"protect"_s);
    if (retain)
        names.append(u"retain"_s);
    if (finalSnapshot)
        names.append(u"final_snapshot"_s);
    return names.join(u' ');
}

model::Tags tagsOf(const config::Configuration &configuration, const model::Storage &storage)
{
    return withPolicyTag(configuration, config::BuilderClass::Storage, storage);
}

model::Tags tagsOf(const config::Configuration &configuration, const model::Instance &instance)
{
    return withPolicyTag(configuration, config::BuilderClass::Instance, instance);
}

} // namespace csis::aws
