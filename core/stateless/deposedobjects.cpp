// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/deposedobjects.h"

#include "core/base/text.h"
#include "core/stateless/argumentstag.h"
#include "core/stateless/records.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

qint64 generationOf(const Tags &tags)
{
    return tags.value(QLatin1StringView(generationTag)).toUInt();
}

Seed seedOfListed(const Address &address, const LiveObject &object)
{
    const TypeRow &row = *rowOf(object.type);
    QJsonObject attributes;
    for (const QString &name : row.switches) // the usual value, which saves a plan
        attributes.insert(name, false);
    if (row.id == u"{%1}"_s.arg(row.seeds.value(0)))
        attributes.insert(row.seeds.first(), object.id);
    return {.address = address,
            .id = object.id,
            .provider = object.provider,
            .schemaVersion = row.schemaVersion,
            .attributes = merged(merged(attributes, object.attributes), argumentsInTag(row, object.tags)),
            .dependencies = {}};
}

void DeposedObjects::separate(QList<LiveObject> &owned, const QString &estate)
{
    owned.removeIf([this](const LiveObject &object) {
        return std::ranges::any_of(std::as_const(m_recorded), [&](const Seed &seed) {
            return seed.address.type == object.type && seed.id == object.id;
        });
    });
    const auto placeOf = [&estate](const LiveObject &object) -> QString {
        return object.type + u' ' + readMarker(object.tags, estate).address;
    };
    QHash<QString, LiveObject> newest;
    for (const LiveObject &object : std::as_const(owned)) {
        if (generationOf(object.tags) > 0 &&
            generationOf(object.tags) > generationOf(newest.value(placeOf(object)).tags))
            newest.insert(placeOf(object), object);
    }
    owned.removeIf([&](const LiveObject &object) {
        const LiveObject successor = newest.isEmpty() ? LiveObject() : newest.value(placeOf(object));
        if (object.isClaimed || generationOf(successor.tags) <= generationOf(object.tags))
            return false;
        m_listed.append({object, successor.id});
        return true;
    });
}

void DeposedObjects::dropReleased(const PlanView &view, const QString &estate)
{
    for (const PlannedInstance &instance : view.deposed) {
        const Marker::Kind owner = readMarker(tagsIn(instance.before), estate).kind;
        if (owner == Marker::Kind::Mine)
            continue;
        const std::pair found(instance.address.type, instance.entry.priorId());
        m_listed.removeIf(
            [&](const Listed &one) { return std::pair(one.object.type, one.object.id) == found; });
        // A resource that never had the tags is the estate's by its record alone.
        m_recorded.removeIf([&](const Seed &seed) {
            return std::pair(seed.address.type, seed.id) == found &&
                   (owner == Marker::Kind::OtherEstate ||
                    tagsIn(attributesOf(seed.record)).contains(QLatin1StringView(estateTag)));
        });
    }
}

void DeposedObjects::move(const Address &from, const Address &to)
{
    for (Seed &seed : m_recorded) {
        if (seed.address == from)
            seed.address = to;
    }
}

QList<Seed> DeposedObjects::seeds(const Binding &binding) const
{
    QList<Seed> seeds = m_recorded;
    for (const Listed &one : m_listed) {
        const auto successor = std::ranges::find_if(binding.bound, [&one](const BoundObject &bound) {
            return bound.object.type == one.object.type && bound.object.id == one.successor;
        });
        if (successor == binding.bound.end())
            continue; // binding has reported why
        constexpr qsizetype keyLength = 8;
        seeds.emplace_back(seedOfListed(successor->address, one.object)).deposed =
            sha256Hex(one.object.id.toUtf8()).first(keyLength);
    }
    return seeds;
}

} // namespace csis::stateless
