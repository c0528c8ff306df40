// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/remains.h"
#include "core/base/remedies.h"

#include "core/aws/bootstraproot.h"
#include "core/aws/directssh.h"
#include "core/aws/projecttag.h"
#include "core/aws/serviceroles.h"
#include "core/aws/storageroot.h"
#include "core/config/runtimes.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"
#include "core/operations/reality.h"
#include "workers/cloud/leftovers.h"
#include "workers/cloud/pricelist.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

cloud::LeftoverQuery leftoverQueryOf(const LoadedTree &tree, const model::AwsRuntime &runtime)
{
    const config::Configuration &configuration = *tree.configuration;
    const aws::BootstrapInputs needs = aws::bootstrapNeeds(configuration, runtime);
    QSet<QString> recorded;
    const meta::Resources resources(tree.meta);
    for (const auto &[kind, entries] : resources.record().map()) {
        for (const auto &[name, entry] : entries.map())
            recorded << entry[u"id"_s].text() << entry[u"snapshot"_s][u"id"_s].text();
    }
    for (const meta::BuildRecord &build : tree.meta.lineage) {
        if (!build.raw[u"external"_s].boolean())
            recorded.insert(build.buildId);
    }
    cloud::LeftoverQuery query;
    query.matches = [&tree, recorded, prefix = needs.name](const QString &id, const live::AwsTags &tags) {
        const bool looksOwn = tree.meta.storageState.contains(tags.value(u"csis_storage"_s)) ||
                              tags.value(u"Name"_s).section(u'-', 0, -2) == prefix;
        return recorded.contains(id) ||
               (tags.contains(aws::projectTag) ? aws::isOwn(tree.configuration->settings, tags) : looksOwn);
    };
    query.fileSystems =
        std::ranges::any_of(aws::storageOwners(configuration), [&](const aws::StorageOwner &owner) {
            return owner.builder->traits().capability == "efs"_L1 &&
                   aws::runtimeOf(configuration, *owner.builder) == &runtime;
        });
    for (const operations::Wanted &wanted : operations::questionsOf(configuration, tree.meta).storages) {
        if (wanted.type == "s3"_L1 && wanted.runtime == runtime.name &&
            lifecycle::isRecorded(tree.meta, {u"storages"_s, wanted.name}))
            query.buckets.append(wanted.lookup);
    }
    if (tree.target == Target::Sandbox)
        return query;
    query.buckets += needs.stateBuckets;
    query.roles = query.profiles = needs.instanceProfiles.keys();
    for (const QLatin1StringView purpose : {aws::backupsPurpose, aws::schedulesPurpose})
        query.roles.append(aws::serviceRoleName(configuration.settings, runtime, purpose));
    return query;
}

cost::ItemCost costOf(const cloud::Leftover &resource, const cost::PriceTable &prices)
{
    cost::ItemCost item{.item = {{}, resource.id}, .title = resource.name, .lines = resource.charges};
    for (cost::CostLine &line : item.lines) {
        line.rate = prices.rate(line.meter, line.variant);
        item.monthly += line.monthly().value_or(0);
        item.hasUnknown |= !line.rate;
        item.hasUsage |= !line.quantity;
    }
    return item;
}

} // namespace

Remains findRemains(AwsView &view, bool withRoles)
{
    const LoadedTree &tree = view.tree();
    Remains remains;
    const cost::PriceBook prices = cloud::cachedPrices();
    for (const model::AwsRuntime *runtime : config::awsRuntimes(*tree.configuration)) {
        const Result<cloud::AccountView *> account = view.accountOfRuntime(runtime->name);
        cloud::LeftoverQuery query = leftoverQueryOf(tree, *runtime);
        if (!withRoles)
            query.roles = query.profiles = {};
        const cloud::Leftovers found = account ? cloud::findLeftovers(**account, query)
                                               : cloud::Leftovers{{}, {account.error().message}};
        remains.problems += found.problems;
        for (const cloud::Leftover &resource : found.resources) {
            if (!remains.estimate.find({{}, resource.id})) {
                remains.estimate.append(costOf(resource, prices.tableFor(runtime->region)));
                remains.resources.append(resource);
                remains.runtimes.append(runtime);
            }
            if (resource.id.startsWith("snap-"_L1))
                remains.notes.append(tr("Snapshots do not expire; `%1` deletes one. Their cost is an upper "
                                        "limit, because AWS bills only the blocks in use.")
                                         .arg(mention(Remedies::deleteSnapshots())));
        }
        if (!found.resources.isEmpty())
            remains.notes.append(cost::CostText::source(prices, runtime->region));
        if (query.fileSystems)
            remains.notes.append(tr("Not checked: recovery points of file systems in AWS Backup."));
    }
    if (!tree.configuration->settings.config.csisConfigTag)
        remains.notes.append(tr("Without `csis_config_tag`, an instance or a storage that meta-state does "
                                "not record cannot be found."));
    remains.notes.removeDuplicates();
    remains.problems.removeDuplicates();
    return remains;
}

QList<qsizetype> billedBesides(const Remains &remains, const LoadedTree &tree,
                               const operations::DeploymentStatus &status)
{
    QSet<QString> listed;
    for (const operations::InstanceStatus &instance : status.instances)
        listed << instance.id;
    for (const operations::StorageStatus &storage : status.storages)
        listed << storage.id << storage.address;
    for (const model::ItemRef &item : lifecycle::deployedItems(tree.meta))
        listed << meta::Resources(tree.meta).find(item.kind, item.name).parts.value(aws::sshAddressPart);

    const auto &opened = tree.configuration->opened;
    QList<qsizetype> positions;
    for (qsizetype i = 0; i < remains.resources.size(); ++i) {
        const cloud::Leftover &resource = remains.resources[i];
        // A root volume counts with its instance.
        const bool isRootVolume = resource.isAttached && !tree.meta.storageState.contains(resource.name);
        if (!resource.kind.isEmpty() && !isRootVolume && !listed.contains(resource.id) &&
            !(opened && listed.contains(opened->conceal(resource.id))))
            positions.append(i);
    }
    return positions;
}

void addBilledResources(AwsView &view, operations::DeploymentStatus &status)
{
    const auto conceal = [&opened = view.tree().configuration->opened](const QString &text) {
        return opened ? opened->conceal(text) : text;
    };
    const Remains remains = findRemains(view, false); // roles are free, and each takes two requests
    QList<operations::BilledResource> &billed = status.billed.emplace();
    for (const qsizetype i : billedBesides(remains, view.tree(), status)) {
        const cloud::Leftover &resource = remains.resources[i];
        const cost::ItemCost &cost = remains.estimate.items[i];
        billed.append({conceal(resource.id), resource.kind, conceal(resource.name), resource.storage,
                       resource.created,
                       cost.hasUnknown || cost.hasUsage ? std::nullopt : std::optional(cost.monthly),
                       resource.instance});
    }
    for (const QString &problem : remains.problems)
        status.warnings.append(tr("It is unknown whether more is billed: %1").arg(conceal(problem)));
}

} // namespace csis::runs
