// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/renames.h"

#include "core/stateless/deposedobjects.h"

#include <algorithm>

namespace csis::stateless {
namespace {

/// Where a tag or a record puts a resource.
struct Placed
{
    Address address;
    QString id;
    qint64 generation = 0;
};

QList<Placed> placesOf(const QList<LiveObject> &owned, const Records &records, const QString &estate)
{
    QList<Placed> places;
    QSet<QString> deposed;
    for (const auto &[key, record] : records.asKeyValueRange()) {
        const Seed seed = seedOfRecord(addressOfRecord(key).value_or(Address()), record);
        if (seed.deposed.isEmpty())
            places.append({seed.address, seed.id});
        else
            deposed.insert(seed.id);
    }
    for (const LiveObject &object : owned) {
        const std::optional<Address> address = unescaped(readMarker(object.tags, estate).address);
        if (address && !deposed.contains(object.id))
            places.append({*address, object.id, generationOf(object.tags)});
    }
    return places;
}

// A successor at the new address is no obstacle: it deposes the object that moves there.
bool collides(const Placed &moving, const Placed &other)
{
    return moving.address.key == other.address.key && moving.address.name != other.address.name &&
           moving.id != other.id && moving.generation >= other.generation;
}

} // namespace

QList<std::pair<QString, QString>> unfinishedRenames(const QList<LiveObject> &owned, const Records &records,
                                                     const BindingScope &scope)
{
    QMap<QString, QList<Placed>> byDestination;
    for (const Placed &one :
         scope.renames.isEmpty() ? QList<Placed>() : placesOf(owned, records, scope.estate)) {
        Address moved = one.address;
        moved.name = scope.renames.value(one.address.declaration(), one.address.name);
        byDestination[moved.block()].append(one);
    }
    QList<std::pair<QString, QString>> moves;
    for (const auto &[to, places] : byDestination.asKeyValueRange()) {
        QMap<QString, bool> isBlocked; // by block
        for (const Placed &one : std::as_const(places))
            isBlocked[one.address.block()] |=
                std::ranges::any_of(places, [&one](const Placed &other) { return collides(one, other); });
        for (const QString &from : isBlocked.keys(false)) {
            if (from != to && isBlocked.size() > 1)
                moves.append({from, to});
        }
    }
    return moves;
}

} // namespace csis::stateless
