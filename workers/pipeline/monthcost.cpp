// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/monthcost.h"

#include "core/aws/addresses.h"
#include "core/aws/recordedsettings.h"
#include "core/meta/applied.h"
#include "workers/pipeline/remains.h"
#include "workers/project/spending.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// A quick status has no storages, but the estimate counts those of meta-state.
operations::DeploymentStatus withRecordedStorages(operations::DeploymentStatus status, const LoadedTree &tree)
{
    const meta::Resources resources(tree.meta);
    for (const auto &[name, storage] : tree.meta.storageState.asKeyValueRange()) {
        if (storage.state != "active"_L1)
            continue;
        const aws::RecordedSettings recorded(resources.find(aws::storagesKind, name),
                                             tree.configuration->opened.get());
        operations::StorageStatus &listed = status.storages.emplace_back();
        listed.id = recorded.record().id;
        listed.address = u"s3://"_s + recorded.value(u"bucket_name"_s);
    }
    return status;
}

QList<overview::OtherResource> otherResources(const Remains &remains, const LoadedTree &tree,
                                              const operations::DeploymentStatus &status)
{
    QList<overview::OtherResource> others;
    for (const qsizetype i : billedBesides(remains, tree, withRecordedStorages(status, tree))) {
        const cloud::Leftover &one = remains.resources[i];
        others.append({.id = one.id,
                       .kind = one.kind,
                       .name = one.name,
                       .source = one.instance.isEmpty() ? model::ItemRef{aws::storagesKind, one.storage}
                                                        : model::ItemRef{aws::instancesKind, one.instance},
                       .since = one.since,
                       .lines = remains.estimate.items[i].lines,
                       .runtime = remains.runtimes[i]->name,
                       .region = remains.runtimes[i]->region});
    }
    return others;
}

} // namespace

MonthCost readMonthCost(const DeployedProject &project, const operations::DeploymentStatus &status,
                        const cost::PriceBook &prices, const UsageScope &scope)
{
    const LoadedTree &tree = project.tree();
    // A project that was never applied needs no sign-in.
    const bool wasApplied = !meta::appliedRoots(tree.meta).isEmpty() || !tree.meta.storageState.isEmpty() ||
                            !tree.meta.launchParams.isEmpty();
    const Remains remains =
        scope.names.isEmpty() && wasApplied ? findRemains(project.aws(), false) : Remains();
    MonthCost month{queryUsage(project, status, prices, scope, otherResources(remains, tree, status)),
                    readSpending(tree)};
    const QString problem = remains.problems.value(0);
    month.usage.othersProblem =
        tree.configuration->opened ? tree.configuration->opened->conceal(problem) : problem;
    if (month.budget)
        month.usage.accountSpent = month.budget->spent;
    return month;
}

} // namespace csis::runs
