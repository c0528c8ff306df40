// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/renames.h"

#include "core/gate/judge.h"
#include "core/stateless/deposedobjects.h"
#include "core/stateless/numerickeys.h"

#include <algorithm>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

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

/// Where the moved blocks take a resource.
struct Route
{
    Placed start;
    QStringList addresses; ///< from the first to the last
    QStringList targets;   ///< the `to` of each moved block on the way, as an absolute address
};

// Captures the module instance, and matches up to the end of `from`.
QRegularExpression patternOf(const MovedBlock &block)
{
    QString module;
    const QStringList names = block.module.split(u'.', Qt::SkipEmptyParts);
    for (const QString &name : names)
        module += QRegularExpression::escape(name) + uR"((?:\[(?:\d+|"(?:[^"\\]|\\.)*")\])?\.)"_s;
    // With a key on either side, the block moves one instance instead of all.
    const bool movesOne = block.from.endsWith(u']') || block.to.endsWith(u']');
    return QRegularExpression(u"^(%1)(?:%2|%3)(?=$|[.%4])"_s.arg(
        module, QRegularExpression::escape(block.from), QRegularExpression::escape(asTagged(block.from)),
        movesOne ? QString() : u"["_s));
}

// The most specific block goes first, as in OpenTofu. None applies twice, so a cycle ends.
Route routeOf(const Placed &start, QList<std::pair<QRegularExpression, QString>> blocks)
{
    Route route{start, {start.address.text()}, {}};
    for (;;) {
        const QString address = route.addresses.last();
        const auto next = std::ranges::max_element(blocks, {}, [&address](const auto &block) {
            return block.first.match(address).capturedLength();
        });
        const QRegularExpressionMatch match =
            next == blocks.end() ? QRegularExpressionMatch() : next->first.match(address);
        if (!match.hasMatch())
            return route;
        route.targets.append(match.captured(1) + next->second);
        route.addresses.append(route.targets.last() + address.sliced(match.capturedLength()));
        blocks.erase(next);
    }
}

// Whether the resource gets to `target` by another way than the block that names it.
bool occupies(const Route &route, const QString &target)
{
    return !route.targets.contains(target) &&
           std::ranges::any_of(route.addresses, [&](const QString &address) {
               return gate::sanctions(target, address) || gate::sanctions(asTagged(target), address);
           });
}

// A successor is newer and further along the way. It deposes the other object, and both go to one address.
bool collides(const Route &moving, const Route &other)
{
    const qint64 newer = moving.start.generation - other.start.generation;
    return moving.start.address != other.start.address && moving.start.id != other.start.id &&
           (newer == 0 || (newer > 0 && moving.targets.size() >= other.targets.size()));
}

// The targets of the blocks that OpenTofu would ignore, and of the others that move the same resources.
QSet<QString> unfinishedTargets(const QList<Route> &routes)
{
    QHash<QString, bool> isOccupied;
    QSet<QString> unfinished;
    for (const Route &route : routes) {
        for (const QString &target : route.targets) {
            if (!isOccupied.contains(target))
                isOccupied[target] =
                    std::ranges::any_of(routes, [&](const Route &other) { return occupies(other, target); });
            if (isOccupied[target])
                unfinished += QSet<QString>(route.targets.begin(), route.targets.end());
        }
    }
    return unfinished;
}

} // namespace

QList<std::pair<QString, QString>> unfinishedRenames(const QList<LiveObject> &owned, const Records &records,
                                                     const BindingScope &scope)
{
    QList<std::pair<QRegularExpression, QString>> blocks;
    for (const MovedBlock &block : scope.movedBlocks)
        blocks.append({patternOf(block), block.to});
    QList<Route> routes;
    QMultiHash<QString, Route> byDestination;
    for (const Placed &one : blocks.isEmpty() ? QList<Placed>() : placesOf(owned, records, scope.estate)) {
        const Route &route = routes.emplace_back(routeOf(one, blocks));
        byDestination.insert(asTagged(route.addresses.last()), route);
    }
    QSet<QString> staying; // blocks
    for (const Route &route : std::as_const(routes)) {
        const QList<Route> rivals = byDestination.values(asTagged(route.addresses.last()));
        if (parseAddress(route.addresses.last()).value_or(Address()).type != route.start.address.type ||
            std::ranges::any_of(rivals, [&route](const Route &other) { return collides(route, other); }))
            staying.insert(route.start.address.block());
    }
    const QSet<QString> unfinished = unfinishedTargets(routes);
    QList<std::pair<QString, QString>> moves;
    for (const Route &route : std::as_const(routes)) {
        if (!staying.contains(route.start.address.block()) &&
            std::ranges::any_of(route.targets, [&](const QString &one) { return unfinished.contains(one); }))
            moves.append({route.addresses.first(), route.addresses.last()});
    }
    return moves;
}

} // namespace csis::stateless
