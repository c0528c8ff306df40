// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/estateowner.h"

#include "core/aws/addresses.h"
#include "core/aws/unfinishedwork.h"
#include "core/lifecycle/projectuuid.h"
#include "core/lifecycle/removals.h"
#include "core/live/resources.h"
#include "core/meta/applied.h"
#include "core/stateless/markers.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/requests.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool recordsUseOf(const Checkout &checkout, const lifecycle::Root &root)
{
    const meta::MetaState &meta = checkout.meta();
    return meta::appliedRoots(meta).value(root.name).raw[aws::unfinishedKey].boolean() ||
           std::ranges::any_of(lifecycle::deployedItems(meta), [&](const model::ItemRef &item) {
               return item.kind == lifecycle::itemKindOf(root) &&
                      lifecycle::rootOfItem(checkout.emitted(), meta, item) == root.name;
           });
}

/// Finds the IDs of the instances or storages in an estate.
struct EstateSearch
{
    const config::Configuration &configuration;
    const lifecycle::Root &root;
    const cloud::AwsClient &client;

    Result<QStringList> run() const
    {
        if (lifecycle::itemKindOf(root) == aws::instancesKind)
            return client.machinesNamed({}).transform([this](QList<live::Machine> instances) {
                instances.removeIf([](const live::Machine &one) { return !one.stands(); });
                return idsOf(instances);
            });
        const model::Builder *builder = configuration.builder(config::BuilderClass::Storage, root.name);
        if (dynamic_cast<const model::S3Builder *>(builder))
            return buckets();
        return (dynamic_cast<const model::EfsBuilder *>(builder) ? client.fileSystems()
                                                                 : client.volumesNamed({}))
            .transform([this](const auto &storages) { return idsOf(storages); });
    }

    bool isInEstate(const live::AwsTags &tags) const
    {
        return tags.value(QLatin1StringView(stateless::estateTag)) == terraform::estateAt(root.location);
    }

    QStringList idsOf(const auto &resources) const
    {
        QStringList ids;
        for (const auto &one : resources) {
            if (isInEstate(one.tags) && !one.state.startsWith("delet"_L1))
                ids.append(one.id);
        }
        return ids;
    }

    // The plan would destroy a bucket with another name, which the gate blocks.
    QStringList buckets() const
    {
        QStringList names;
        for (const model::Storage &storage : configuration.storages) {
            const QString name = lifecycle::storageFacts(configuration, storage).value(u"bucket_name"_s);
            if (storage.type == root.name && isInEstate(client.get(u"s3"_s, name + u"?tagging="_s)
                                                            .and_then(live::readBucketTags)
                                                            .value_or(live::AwsTags())))
                names.append(name);
        }
        return names;
    }
};

} // namespace

StageResult checkEstateOwners(const Checkout &checkout, Observation &seen)
{
    for (const lifecycle::Root &root : std::as_const(seen.emission.roots)) {
        const QString estate = terraform::estateAt(root.location);
        if (estate.isEmpty() || seen.accounts.value(root.runtime).isEmpty() ||
            seen.adopted.removeAll(estate) > 0 || recordsUseOf(checkout, root))
            continue;
        const auto &runtime =
            *checkout.emitted().builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime);
        const Result<QStringList> ids = process::aside([&] {
            return checkout.clientOf(runtime).and_then([&](const cloud::AwsClient &client) {
                return EstateSearch{checkout.emitted(), root, client}.run();
            });
        });
        if (!ids)
            return checkout.session.report(ids.error());
        if (ids->isEmpty())
            continue;
        const Remedy adopt = Remedy::runAgain(tr("Use that estate anyway"), {u"--adopt"_s, estate});
        return checkout.session.block(lifecycle::namesakeBlock(
            checkout.session.conceal(
                tr("The estate %1 belongs to another project, or to an apply that meta-state does not "
                   "record. It has %2.")
                    .arg(estate, ids->first())),
            checkout.request.isShutdown ? QList<Remedy>() : QList{adopt}));
    }
    return StageResult::Done;
}

} // namespace csis::runs
