// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/launchsources.h"

#include "core/aws/instanceroot.h"
#include "core/aws/stockimage.h"
#include "core/aws/storageroot.h"
#include "core/aws/volumemoves.h"
#include "core/meta/resources.h"
#include "core/model/instancekeys.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

bool startsFromSnapshot(const model::Storage &storage, const meta::MetaState &meta)
{
    static const QRegularExpression snapshotId(uR"(\Asnap-[0-9a-f]{8,17}\z)"_s);
    if (storage.state != "active"_L1 || !snapshotId.match(storage.snapshotId).hasMatch())
        return false;
    const auto record = meta.storageState.constFind(storage.name);
    return record == meta.storageState.cend() || record->state == "destroyed"_L1 ||
           aws::isRestoredInPlace(storage, meta) ||
           !meta::Resources(meta).find(storage.kind, storage.name).lost.isEmpty();
}

std::optional<LaunchSource> amiOf(const aws::Scope &scope, const model::Instance &instance,
                                  const model::AwsRuntime &runtime)
{
    const model::Image *image = scope.configuration.image(instance.image);
    // Its volumes would be in the other zone before its own plan notices.
    const bool moves = std::ranges::any_of(instance.storages, [&](const model::StorageMapping &mapping) {
        const model::Storage *storage = scope.configuration.storage(mapping.storage);
        return storage && aws::changesZone(*storage, scope.meta);
    });
    if (!image || instance.ephemeral || (scope.meta.launchParams.value(instance.name).launched && !moves))
        return std::nullopt;
    const auto stock = aws::stockImageOf(scope.configuration, *image, runtime.name);
    const meta::BuildRecord *newest = aws::newestBuild(scope.meta, image->name, runtime.name);
    QString id = scope.meta.pins.instances.value(instance.name, newest ? newest->buildId : QString());
    const bool isUnknown =
        stock && !stock->knownDistribution() && (!newest || aws::originOf(*newest) == "stock"_L1);
    // A run looks a stock image up again if it follows its source, or if that has changed.
    if (stock && (!newest || (aws::originOf(*newest) == "stock"_L1 &&
                              (instance.imagePolicy == "follow"_L1 || image->parentPolicy == "follow"_L1 ||
                               newest->raw[u"source"_s].text() != stock->description()))))
        id = stock->amiId.isEmpty() && isUnknown ? stock->ssmParameter : stock->amiId;
    if (!id.startsWith("ami-"_L1) && !id.startsWith(u'/'))
        return std::nullopt;
    LaunchSource source{instance.ref(), runtime.name, id, !stock || id != stock->description()};
    if (isUnknown)
        source.architecture =
            model::isArmType(aws::machineTypeOf(scope.configuration, instance)) ? u"arm64"_s : u"x86_64"_s;
    return source;
}

} // namespace

QList<LaunchSource> launchSources(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QList<LaunchSource> sources;
    for (const aws::StorageOwner &owner : aws::storageOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        for (const model::Storage *storage : owner.storages) {
            if (runtime && owner.builder->traits().capability == "ebs"_L1 &&
                startsFromSnapshot(*storage, meta))
                sources.append({storage->ref(), runtime->name, storage->snapshotId});
        }
    }
    const aws::Scope scope{.configuration = configuration, .meta = meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        for (const model::Instance *instance : owner.instances) {
            if (const auto source = runtime ? amiOf(scope, *instance, *runtime) : std::nullopt)
                sources.append(*source);
        }
    }
    return sources;
}

} // namespace csis::lifecycle
