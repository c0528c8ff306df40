// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/place.h"
#include "core/model/singlefile.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/namehints.h"

#include <QMap>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

struct Placement {
    QString zone;
    QString who;
};

/// Who puts an instance into a zone, and where it is written.
struct Claim {
    QString zone;
    QString who;
    model::ItemRef item;
    QString key;
};

/// Where a runtime puts what names no zone: its default zone for storages, its default subnet for instances.
Placement runtimePlacement(const model::AwsRuntime &runtime, bool forStorage)
{
    if (!runtime.networking)
        return {};
    if (forStorage) {
        if (const QString zone = runtime.networking->defaultAvailabilityZone(); !zone.isEmpty())
            return {zone, RuleText::tr("runtime '%1'").arg(runtime.name)};
    }
    const model::AwsSubnet *subnet = runtime.networking->defaultSubnet();
    if (!subnet || subnet->availabilityZone.isEmpty())
        return {};
    return {subnet->availabilityZone,
            RuleText::tr("runtime '%1' subnet '%2'").arg(runtime.name, subnet->name.isEmpty() ? subnet->subnetId : subnet->name)};
}

void explainConflict(Diagnostic &problem, const config::Configuration &project, const model::Item &item, const model::AwsRuntime *runtime,
                     const QList<Claim> &claims = {})
{
    const QString own = item.node.find(u"availability_zone").text();
    if (runtime && !mayBeZoneOf(own, runtime->region)) {
        explainZoneName(problem, project, item, runtime->region);
        return;
    }
    if (!runtime || !project.isSingleFile)
        return;
    const QString usual = runtimePlacement(*runtime, false).zone;
    const QString zone = own.isEmpty() ? usual : own;
    const auto other = std::ranges::find_if(claims, [&](const Claim &one) { return one.item.kind == "storages"_L1 && one.zone != zone; });
    if (other == claims.end())
        problem.message = RuleText::tr("'%1' cannot be in %2, because the project's subnet is in %3. Remove its `availability_zone`.")
                                     .arg(item.name, own, usual);
    else if (!zone.isEmpty())
        problem.message = RuleText::tr("'%1' is in %2, so it cannot attach '%3', which is in %4. Give both the same `availability_zone`.")
                                     .arg(item.name, zone, other->item.name, other->zone);
}

void judgeZones(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    for (const model::Storage &storage : configuration.storages) {
        const Facts::Stored &known = subject.facts->of(storage);
        if (!known.isZoned)
            continue;
        const auto *runtime = configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, known.builder->runtime);
        const Placement place = runtime && !aws::hasInstanceZones(*runtime) ? runtimePlacement(*runtime, true) : Placement{};
        if (place.zone.isEmpty() || place.zone == storage.availabilityZone)
            continue;
        Diagnostic &found =
            findings.add(storage.ref(), u"availability_zone"_s,
                         RuleText::tr("storage '%1' declares availability zone '%2' but %3 is in '%4': a zonal storage must be where its "
                         "runtime puts it (changing a zone REPLACES the storage)")
                             .arg(storage.name, storage.availabilityZone, place.who, place.zone));
        found.arguments = {{u"zone"_s, place.zone}, {u"source"_s, place.who}};
        explainConflict(found, configuration, storage, runtime);
    }
    for (const model::Instance &instance : configuration.instances) {
        const auto mounted = subject.facts->mounted(instance);
        const auto isZoned = [&](const model::Storage *storage) {
            return storage && subject.facts->of(*storage).isZoned;
        };
        // A volume without a zone is where its own runtime puts it. Another region is storage.unreachable.
        const auto zoneInOtherRuntime = [&](const model::Storage *storage) {
            const Facts::Stored known = storage ? subject.facts->of(*storage) : Facts::Stored();
            if (!known.traits || !known.traits->zonal || known.isZoned || known.builder->runtime == instance.runtime)
                return QString();
            const auto *own = configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, instance.runtime);
            const model::AwsRuntime *other = aws::runtimeOf(configuration, *known.builder);
            return own && other && own->region == other->region ? runtimePlacement(*other, true).zone : QString();
        };
        const auto hasZone = [&](const model::Storage *storage) { return isZoned(storage) || !zoneInOtherRuntime(storage).isEmpty(); };
        if (instance.availabilityZone.isEmpty() && std::ranges::none_of(mounted, hasZone))
            continue; // nothing but its runtime places it
        QList<Claim> claims;
        if (const auto *runtime = configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, instance.runtime)) {
            const Placement place = runtimePlacement(*runtime, false);
            const bool hasOwnZone = !aws::ownZoneOf(instance, *runtime).isEmpty() && model::regionOfZone(instance.availabilityZone) == runtime->region;
            if (!hasOwnZone)
                claims.append({place.zone, place.who, runtime->ref(), u"networking"_s});
            for (const model::Storage *storage : mounted) {
                const model::StorageTraits *traits = storage ? subject.facts->of(*storage).traits : nullptr;
                if (hasOwnZone && traits && traits->zonal && !hasZone(storage))
                    claims.append({place.zone, RuleText::tr("storage '%1'").arg(storage->name), storage->ref(), u"name"_s});
            }
        }
        claims.append({instance.availabilityZone, RuleText::tr("instance '%1'").arg(instance.name), instance.ref(), u"availability_zone"_s});
        for (const model::Storage *storage : mounted) {
            if (isZoned(storage))
                claims.append({storage->availabilityZone, RuleText::tr("storage '%1'").arg(storage->name), storage->ref(), u"availability_zone"_s});
            else if (const QString zone = zoneInOtherRuntime(storage); !zone.isEmpty())
                claims.append({zone, RuleText::tr("storage '%1'").arg(storage->name), storage->ref(), u"type"_s});
        }
        QMap<QString, QStringList> zones; // zone -> claimants, in the order met
        for (const Claim &claim : std::as_const(claims)) {
            if (!claim.zone.isEmpty() && !zones[claim.zone].contains(claim.who))
                zones[claim.zone].append(claim.who);
        }
        if (zones.size() < 2)
            continue;
        QStringList parts;
        for (auto zone = zones.cbegin(); zone != zones.cend(); ++zone)
            parts.append(u"%1 (%2)"_s.arg(zone.key(), zone->join(u", "_s)));
        const QString key = instance.availabilityZone.isEmpty() ? QString() : u"availability_zone"_s;
        Diagnostic &found = findings.add(
            instance.ref(), key,
            RuleText::tr("instance '%1' cannot be in more than one availability zone: %2").arg(instance.name, parts.join(u"; "_s)));
        const auto *runtime = configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, instance.runtime);
        explainConflict(found, configuration, instance, runtime, claims);
        for (const Claim &claim : std::as_const(claims)) {
            const bool isImplied = configuration.isSingleFile && runtime && claim.item == runtime->ref();
            if (!claim.zone.isEmpty() && claim.item != instance.ref() && !isImplied)
                found.related.append(findings.claimant(claim.item, claim.key, RuleText::tr("%1 is in '%2'").arg(claim.who, claim.zone)));
        }
    }
}

} // namespace

QList<Rule> placementRules()
{
    return {
        {u"placement.zones"_s, Severity::Error, judgeZones},
    };
}

} // namespace csis::rules
