// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/otherregions.h"

#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

bool isRegional(const QString &type)
{
    const TypeRow *row = rowOf(type);
    return row && row->isTaggable() && !isGlobalService(row->service);
}

// The tag index keeps deleted resources for a while, so only their own services can confirm that they exist.
Result<std::optional<LiveObject>> findOwned(Lister &lister, const QString &region,
                                            const DiscoveryScope &scope)
{
    const Result<QList<ListedItem>> index = lister.list(catalog().tagIndex);
    if (!index)
        return std::unexpected(index.error());
    if (index->isEmpty())
        return std::nullopt;
    Inventory found;
    if (const Result<void> listed = discover(lister, {{}, region, false}, scope, found); !listed)
        return std::unexpected(listed.error());
    if (!found.owned.isEmpty())
        return found.owned.first();
    for (const auto &[type, reason] : found.gaps.asKeyValueRange()) {
        if (scope.types.contains(type))
            return failure(u"aws.fault"_s, reason);
    }
    return std::nullopt;
}

Error existsElsewhere(const QString &estate, const QString &region, const LiveObject &example)
{
    return {u"stateless.other-region"_s,
            tr("The plan would create estate %1 in %2, but it exists in %3, for example as %4 %5. To move "
               "it, set the region back and destroy its resources first. For a second estate, choose "
               "another name, or apply once with --allow-unrecorded.")
                .arg(estate, region, example.region, example.type, example.id)};
}

} // namespace

std::optional<QString> providerOfFirstResource(const PlanView &view, const Inventory &inventory)
{
    if (std::ranges::any_of(inventory.owned, isRegional, &LiveObject::type))
        return std::nullopt;
    for (const PlannedInstance &one : view.instances) {
        if (one.isNew() && isRegional(one.address.type))
            return view.blocks.value(one.address.declaration()).provider;
    }
    return std::nullopt;
}

Result<QStringList> checkOtherRegions(const CloudPlace &place, const DiscoveryScope &scope,
                                      const std::function<Transport(const QString &region)> &transportTo)
{
    const auto listerIn = [&](const QString &region) {
        const CloudPlace there{region, place.account, place.partition};
        return Lister(transportTo(region), merged(there.context(), {{u"@estate"_s, scope.estate}}));
    };
    const Result<QList<ListedItem>> regions = listerIn(place.region).list(catalog().regions);
    std::optional<Error> gap = regions ? std::nullopt : std::optional(regions.error());
    QStringList skipped;
    for (const ListedItem &region : regions.value_or(QList<ListedItem>())) {
        if (region.id == place.region)
            continue;
        // A policy can deny single regions, but without a connection each further one would only time out.
        if (gap && gap->id != "aws.fault"_L1) {
            skipped.append(region.id);
            continue;
        }
        Lister lister = listerIn(region.id);
        if (const Result<std::optional<LiveObject>> owned = findOwned(lister, region.id, scope); !owned) {
            gap = owned.error();
            skipped.append(region.id);
        } else if (*owned) {
            return std::unexpected(existsElsewhere(scope.estate, place.region, **owned));
        }
    }
    if (!gap)
        return QStringList();
    if (gap->id == "http.cancelled"_L1)
        return std::unexpected(*gap);
    if (!regions)
        return QStringList{tr("Could not check whether estate %1 exists in another region: %2")
                               .arg(scope.estate, gap->message)};
    return QStringList{tr("Could not check whether estate %1 exists in %2: %3")
                           .arg(scope.estate, skipped.join(u", "_s), gap->message)};
}

} // namespace csis::stateless
