// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/convergence.h"

#include "core/base/remedies.h"
#include "core/stateless/argumentstag.h"
#include "core/stateless/bucketdefaults.h"
#include "core/stateless/children.h"
#include "core/stateless/declaredsettings.h"
#include "core/stateless/destroyorder.h"
#include "core/stateless/estatemembers.h"
#include "core/stateless/numerickeys.h"
#include "core/stateless/originalvalues.h"
#include "core/stateless/planchecks.h"
#include "core/stateless/readback.h"
#include "core/stateless/renames.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// What says which object was looked for where.
QString trace(const Address &address, const QString &id)
{
    return address.text() + u'\n' + id;
}

QString typed(const QString &type, const QString &id)
{
    return type + u' ' + id;
}

// Some IDs, such as the name of an API's stage, are unique only together with the seeds that the listing gives.
bool agreesWithListing(const LiveObject &object, const QJsonObject &attributes)
{
    const TypeRow *row = rowOf(object.type);
    return !row || std::ranges::all_of(row->seeds, [&](const QString &name) { return !object.attributes.contains(name) || object.attributes[name] == attributes[name]; });
}

QString keptNote(const Seed &seed)
{
    return tr("%1 (%2) is not in the configuration and is kept").arg(seed.address.text(), seed.id);
}

bool changesOnlyOwnershipTags(const PlannedInstance &instance)
{
    const auto rest = [](QJsonObject attributes) {
        Tags tags = tagsIn(attributes);
        tags.removeIf([](const auto &tag) { return isMarkerTag(tag.key()); });
        attributes.remove("tags"_L1);
        attributes.remove("tags_all"_L1);
        return std::pair(attributes, tags);
    };
    return instance.isNoOp() || rest(instance.before) == rest(instance.after);
}

} // namespace

Convergence::Convergence(BindingScope scope, Policy policy, CloudAccess cloud, QHash<QString, BlockFacts> blocks, BlockGraph graph)
    : m_scope(std::move(scope)), m_policy(std::move(policy)), m_cloud(std::move(cloud)), m_blocks(std::move(blocks)), m_graph(std::move(graph))
{
}

Lister &Convergence::lister(const QString &provider)
{
    return m_listers.try_emplace(provider, m_cloud.transport(provider), m_cloud.places.value(provider).context()).first->second;
}

void Convergence::note(const QString &text)
{
    if (!m_notes.contains(text))
        m_notes.append(text);
}

bool Convergence::isMarkedAs(const Marker &marker, const PlannedInstance &instance) const
{
    const std::optional<Address> previous = parseAddress(instance.previousAddress);
    const std::optional<Address> read = unescaped(marker.address);
    return marker.address.isEmpty() || spellings(instance.address).contains(marker.address)
        || (previous && spellings(*previous).contains(marker.address)) || (read && asTagged(m_policy.moved(*read).text()) == asTagged(instance.address.text()));
}

// An object goes by the address that it has in the source now; the next apply writes that into its tags.
void Convergence::rename(LiveObject &object) const
{
    const Marker marker = readMarker(object.tags, m_scope.estate);
    const std::optional<Address> address = marker.kind == Marker::Kind::Mine ? unescaped(marker.address) : std::nullopt;
    if (!address || m_policy.moved(*address) == *address)
        return;
    if (const Result<Tags> tags = markerTags(m_scope.estate, m_policy.moved(*address), marker.slot)) {
        object.tags.removeIf([](const auto &tag) { return tag.key().startsWith(QLatin1StringView(addressTag)); });
        object.tags.insert(*tags);
    }
}

void Convergence::remember(const QList<Seed> &known)
{
    m_known.emplace();
    for (Seed seed : known) {
        const TypeRow &row = *rowOf(seed.address.type);
        seed.attributes = seedOfListed(seed.address, {row.type, seed.id, {}, {}, {}, false, seed.attributes}).attributes;
        m_known->insert(seed.address.text(), seed);
        add({seed, row.isTaggable() ? Standing::Named : Standing::Owned, true});
    }
}

void Convergence::start(Inventory inventory, const std::optional<Records> &records, qint64 revision)
{
    m_inventory = std::move(inventory);
    m_tagging = Tagging(revision);
    m_hasRecords = records.has_value();
    m_policy.moves += unfinishedRenames(m_inventory.owned, records.value_or(Records()), m_scope);
    for (LiveObject &object : m_inventory.owned)
        rename(object);
    const Records stored = records.value_or(Records());
    for (auto one = stored.begin(); one != stored.end(); ++one) {
        const Seed seed = seedOfRecord(m_policy.moved(addressOfRecord(one.key()).value_or(Address())), *one);
        if (!seed.deposed.isEmpty()) {
            m_deposed.addRecorded(seed);
            continue;
        }
        const TypeRow *row = rowOf(seed.address.type);
        m_recordsById.insert(typed(seed.address.type, seed.id), *one);
        // A record never overrides tags: bind() replaces this entry if the resource was listed, and isOurs() checks it otherwise.
        // The provider creates a few resources without their tags, such as a restored table; the next plan adds them.
        const bool hasNoTags = !tagsIn(attributesOf(*one)).contains(QLatin1StringView(estateTag));
        add({seed, row && row->isTaggable() && !isRecordOnly(seed.address) ? Standing::Named : Standing::Owned, hasNoTags});
    }
    m_deposed.separate(m_inventory.owned, m_scope.estate);
    bind();
    QHash<QString, Tags> listed;
    for (const BoundObject &bound : std::as_const(m_binding.bound))
        listed.insert(bound.address.text(), bound.object.tags);
    for (const auto &[address, entry] : m_entries.asKeyValueRange())
        m_tagging.assume(entry.seed.address, listed.value(address, liveMarkers(attributesOf(entry.seed.record))), tagContext());
}

QList<Seed> Convergence::seeds() const
{
    QList<Seed> seeds = m_deposed.seeds(m_binding);
    for (Seed &seed : seeds) {
        if (seed.record.isEmpty())
            seed.dependencies += m_graph.dependenciesOf(seed.address.declaration());
    }
    for (const Entry &entry : m_entries)
        seeds.append(entry.seed);
    for (const Seed &seed : m_vanished) {
        if (!m_entries.contains(seed.address.text()))
            seeds.append(seed);
    }
    return seeds;
}

void Convergence::add(const Entry &entry)
{
    if (!m_passed.contains(trace(entry.seed.address, entry.seed.id)))
        m_entries.insert(entry.seed.address.text(), entry);
}

void Convergence::bind()
{
    m_binding = bindObjects(m_inventory.owned, m_scope);
    m_problems += m_binding.problems;
    const QMap<QString, Entry> before = m_entries;
    QSet<QString> listed;
    for (const LiveObject &object : std::as_const(m_inventory.owned))
        listed.insert(typed(object.type, object.id));
    m_entries.removeIf([&listed](const auto &one) { return listed.contains(typed(one->seed.address.type, one->seed.id)); });
    for (const BoundObject &bound : std::as_const(m_binding.bound)) {
        const TypeRow *row = rowOf(bound.object.type);
        if (!row)
            continue;
        Entry entry = before.value(bound.address.text());
        if (entry.seed.id != bound.object.id) {
            const QJsonObject record = m_recordsById.value(typed(row->type, bound.object.id));
            entry = {seedOfListed(bound.address, bound.object)};
            entry.seed.record = agreesWithListing(bound.object, attributesOf(record)) ? record : QJsonObject();
        }
        entry.seed.isTainted = bound.object.tags.contains(QLatin1StringView(taintedTag));
        entry.isClaimed = bound.object.isClaimed;
        entry.imported = entry.isClaimed ? argumentsInTag(*row, bound.object.tags) : QJsonObject();
        entry.standing = entry.isClaimed ? Standing::Named : row->finding == Finding::Name ? Standing::Listed : Standing::Marked;
        add(entry);
    }
}

// Whether an object that the last plan was told of goes on to the next.
bool Convergence::keeps(Entry &entry, const PlannedInstance *instance)
{
    const QString address = entry.seed.address.text();
    if (!instance || !instance->stands()) {
        if (entry.standing == Standing::Marked && instance) {
            problem(u"stateless.vanished"_s,
                    tr("%1: AWS lists %2, but the provider cannot find it. It was just deleted, or the provider uses another "
                       "region or account.").arg(address, entry.seed.id));
        }
        if (m_policy.adoptIds.value(address) == entry.seed.id && !entry.seed.id.isEmpty())
            problem(u"stateless.adopt"_s, tr("%1: cannot adopt %2 because it does not exist").arg(address, entry.seed.id));
        if (m_known && m_known->value(address).id == entry.seed.id)
            m_vanished.append(entry.seed);
        if (entry.isLeftover) // AWS lists it, but the provider cannot read it
            keep(entry.seed);
        return false;
    }
    if (entry.standing == Standing::Named && !isOurs(entry, *instance))
        return false;
    const auto release = [&] { m_released.insert(address, {entry.seed.address, entry.seed.id, entry.seed.provider, 0, instance->before, {}}); };
    const bool isUndeclared = !instance->isDeclared() && !entry.isLeftover;
    if (instance->forgets() || (isUndeclared && m_policy.undeclaredTagged == Policy::Undeclared::Untag)) {
        release();
        return instance->forgets();
    }
    if (isUndeclared && (m_policy.undeclaredTagged == Policy::Undeclared::Keep || m_policy.preserves(tagsIn(instance->before)))) {
        keep(entry.seed);
        return false;
    }
    // The provider leaves a default VPC, route table or security group in place, with its tags.
    if (isUndeclared && entry.seed.address.type.startsWith("aws_default_"_L1))
        release();
    complete(entry, *instance);
    return true;
}

bool Convergence::isOurs(const Entry &entry, const PlannedInstance &instance)
{
    const QString address = entry.seed.address.text();
    const Marker marker = readMarker(tagsIn(instance.before), m_scope.estate);
    if (marker.kind == Marker::Kind::Mine && isMarkedAs(marker, instance))
        return true;
    if (!instance.isDeclared()) {
        leaveUntagged(entry.seed);
        return false;
    }
    if (marker.kind == Marker::Kind::None && (entry.isClaimed || m_policy.adopts(address))) {
        note(tr("%1: adopting %2").arg(address, entry.seed.id));
        return true;
    }
    if (marker.kind == Marker::Kind::None && m_policy.declaredUntagged == Policy::Taken::Report) {
        m_obstacles.append({address, entry.seed.id, rowOf(entry.seed.address.type)->seeds, true});
    } else if (marker.kind == Marker::Kind::None) {
        problem(u"stateless.unowned"_s, tr("%1: %2 already exists and has no ownership tags. Use another name, or pass --adopt '%1'. "
                                           "If it is in a state, run `stateless import-state`.")
                                            .arg(address, entry.seed.id));
    } else if (marker.kind == Marker::Kind::OtherEstate) {
        problem(u"stateless.other-estate"_s, tr("%1: %2 belongs to estate %3. Use another name.").arg(address, entry.seed.id, marker.estate));
    } else if (marker.kind == Marker::Kind::Malformed) {
        problem(u"stateless.malformed-marker"_s, tr("%1: %2: %3").arg(address, entry.seed.id, marker.problem));
    } else {
        problem(u"stateless.other-address"_s, tr("%1: %2 is tagged as %3. If you renamed the block, add a moved block or run `stateless mv`.")
                                                  .arg(address, entry.seed.id, marker.address),
                {tr("%1: %2 is tagged as %3. If you renamed the block, rename the resource too.").arg(address, entry.seed.id, marker.address),
                 {Remedies::retag(marker.address, address)}});
    }
    return false;
}

void Convergence::keep(const Seed &seed)
{
    if (!m_kept.contains(seed.address.text()))
        m_kept.append(seed.address.text());
    note(keptNote(seed));
}

// An undeclared resource without our tags is not in the estate. After an import, nothing would manage it any more.
void Convergence::leaveUntagged(const Seed &seed)
{
    // bind() is about to correct a key that was read as an index.
    const QString tag = escaped(seed.address).value_or(QString());
    if (std::ranges::any_of(m_scope.declared, [&tag](const Address &declared) { return spellings(declared).contains(tag); }))
        return;
    const bool isImported = std::ranges::any_of(m_inventory.owned, [&seed](const LiveObject &one) { return one.isClaimed && one.id == seed.id; });
    if (isImported && m_policy.undeclaredTagged != Policy::Undeclared::Keep) {
        problem(u"stateless.import"_s, tr("%1 (%2) is in the state but not in the configuration. Check the variables, or apply the removal with the "
                                          "state first.").arg(seed.address.text(), seed.id));
    } else {
        note(tr("%1 (%2) is neither declared nor tagged for this estate, and stays in AWS").arg(seed.address.text(), seed.id));
    }
}

// A tag does not tell the key "10" from the index 10. A resource that looked undeclared may be bound to another address now.
void Convergence::reconsider(const QMap<QString, Entry> &earlier)
{
    for (const Entry &entry : earlier) {
        const Seed &seed = entry.seed;
        const auto isRebound = [&seed](const BoundObject &bound) {
            return bound.object.id == seed.id && bound.object.type == seed.address.type && bound.object.provider == seed.provider && bound.address != seed.address
                && agreesWithListing(bound.object, merged(attributesOf(seed.record), seed.attributes));
        };
        if (m_entries.contains(seed.address.text()) || std::ranges::none_of(m_binding.bound, isRebound))
            continue;
        m_released.remove(seed.address.text());
        m_kept.removeAll(seed.address.text());
        m_notes.removeAll(keptNote(seed));
    }
}

// Gives the provider the arguments that it only reads back from the prior state.
void Convergence::complete(Entry &entry, const PlannedInstance &instance)
{
    const TypeRow *row = rowOf(entry.seed.address.type);
    if (!row || !entry.seed.record.isEmpty())
        return;
    const QJsonObject tagged = merged(entry.imported, argumentsInTag(*row, tagsIn(instance.before)));
    entry.seed.attributes = merged(entry.seed.attributes, tagged);
    if (instance.isNoOp() || !instance.isDeclared())
        return;
    const QSet<QString> written = m_blocks.value(instance.address.declaration()).written;
    QJsonObject arguments = restorableArguments(*row, instance, written, [&] {
        const Result<bool> same = m_cloud.hasSameBody(entry.seed.provider, instance);
        if (!same)
            note(tr("%1 is uploaded again because its content cannot be compared: %2").arg(instance.address.text(), same.error().message));
        return same.value_or(false);
    });
    // A first record must not claim a value that was never applied, so the provider sends it again if it can do so in place.
    for (const QString &path : m_hasRecords ? unrecordedArguments(*row, instance, written) : QStringList()) {
        const QString name = path.section(u'.', 0, 0);
        if (!instance.isReplacedBy(name)) {
            if (!row->evidence.contains(name))
                arguments.remove(name);
        } else if (m_policy.initsRecords && instance.after.contains(name) && !entry.restored.contains(name) && std::ranges::all_of(valuesAt(instance.before, path), [&](const QJsonValue &live) { return live == row->unrecorded[path]; })) {
            arguments.insert(name, instance.after[name]);
            note(tr("%1: AWS does not report `%2`, so its configured value is recorded").arg(instance.address.text(), path));
        }
    }
    if (usesArgumentsTag(instance, mustRevealRemovals()))
        arguments = merged(arguments, priorDefaults(*row, instance, written, entry.isClaimed));
    if (instance.destroys() && !m_known)
        arguments = merged(arguments, protectiveArguments(*row, instance));
    arguments = merged(merged(arguments, tagged), earlierCodeLocation(*row, instance));
    entry.seed.attributes = merged(entry.seed.attributes, tagsThatRepeatDefaults(instance));
    for (auto one = arguments.begin(); one != arguments.end(); ++one) {
        // Nested blocks contain computed values, which could differ in each plan.
        if (!one.value().isArray() || !entry.restored.contains(one.key()))
            entry.seed.attributes.insert(one.key(), one.value());
        entry.restored.insert(one.key());
    }
}

void Convergence::deleteForeign(const QList<LiveObject> &resources, const PlanView &view)
{
    for (const LiveObject &object : resources) {
        const Address address{{}, object.type, QString::fromLatin1(foreignName), object.id};
        add({seedOfListed(address, object), Standing::Owned, false, true});
    }
    orderDestroys(view);
}

void Convergence::removeUndeclared(const Seed &child, bool mustStay)
{
    if (m_entries.contains(child.address.text()) || m_policy.isForeign(child.address.text()))
        return;
    if (mustStay)
        keep(child);
    else
        add({child, Standing::Owned, false, true});
}

void Convergence::sweep(const TypeRow &row, const Entry &parent, const PlannedInstance &instance, const QSet<QString> &managed, const QSet<QString> &declaredTypes)
{
    const QSet<QString> written = m_blocks.value(instance.address.declaration()).written;
    const QJsonObject arguments{{row.parentArgument, instance.before[row.parentAttribute]}};
    if (managed.contains(typed(row.type, childKeys(row, arguments).value(0))))
        return; // the parent can have only one, and it is declared
    if (!instance.destroys() && declaresSettingThatStays(instance.before, row) && !declaresSettingThatStays(instance.after, row)) {
        const QString id = arguments[row.parentArgument].toString();
        removeUndeclared({{{}, row.type, QString::fromLatin1(undeclaredName), id}, id, parent.seed.provider, row.schemaVersion, arguments, {}},
                         m_policy.undeclaredTagged != Policy::Undeclared::Delete || m_policy.untagsDeclared);
    }
    // A launch configuration cannot be deleted before its group has stopped using it.
    const bool isInUse = row.layer < layerOf(instance.address) && !instance.destroys();
    for (const Listing &listing : row.listings) {
        if ((instance.destroys() && !listing.blocksParent) || isManagedElsewhere(listing, instance.destroys() ? QSet<QString>() : written, declaredTypes))
            continue;
        const auto children = listChildren(lister(parent.seed.provider), row, listing, arguments, instance.before);
        if (!children)
            m_inventory.gaps.insert(row.type, children.error().message);
        for (const ChildResource &child : children.value_or(QList<ChildResource>())) {
            const QString key = childKeys(row, child.attributes).value(0, child.id);
            const bool isShared = !row.peerArgument.isEmpty() && !managed.contains(child.attributes[row.peerArgument].toString());
            const Address address{{}, row.type, QString::fromLatin1(undeclaredName), row.needsLookup ? child.id : key};
            if (isShared || managed.contains(typed(row.type, key)) || (!listing.id.isEmpty() && managed.contains(child.id)))
                continue;
            removeUndeclared({address, child.id, parent.seed.provider, row.schemaVersion, child.attributes, {}},
                             m_known || isInUse || (m_policy.undeclaredTagged != Policy::Undeclared::Delete && !parent.isLeftover));
        }
    }
}

void Convergence::noteProtection(const TypeRow &row, const PlannedInstance &instance)
{
    const QSet<QString> written = m_blocks.value(instance.address.declaration()).written;
    QStringList names = protectiveArguments(row, instance).keys();
    names.removeIf([&](const QString &name) { return !written.contains(name) || instance.before[name] == instance.after[name]; });
    const QString address = instance.previousAddress.isEmpty() ? instance.address.text() : instance.previousAddress;
    if (!names.isEmpty() && m_entries.value(address).seed.record.isEmpty())
        note(tr("%1 is replaced, and its configured `%2` does not apply to the old resource").arg(instance.address.text(), names.join(u"`, `"_s)));
}

void Convergence::noteLimits(const PlanView &view)
{
    const EstateMembers members(view, m_blocks);
    QStringList unnoticed;
    for (const PlannedInstance &instance : view.instances) {
        const TypeRow *row = rowOf(instance.address.type);
        if (row && instance.isDeclared() && instance.destroys() && !m_known)
            noteProtection(*row, instance);
        if (instance.isDeclared() && tagsIn(instance.before).contains(QLatin1StringView(taintedTag)))
            note(tr("%1 is replaced because its creation failed. To keep it, remove its tag %2.").arg(instance.address.text(), QLatin1StringView(taintedTag)));
        if (!row || instance.stands() || !instance.isDeclared())
            continue;
        if (!row->isTested && row->finding != Finding::Record)
            note(tr("Discovery of %1 is untested. After applying, check that the next plan is empty.").arg(row->type));
        if (!m_hasRecords && !m_known && !row->isTaggable() && !members.revealRemovalOf(*row, instance))
            unnoticed.append(instance.address.text());
    }
    if (!unnoticed.isEmpty())
        note(tr("Without --records, these stay in AWS unnoticed if you remove their blocks later: %1").arg(unnoticed.join(u", "_s)));
    if (!isComplete())
        note(tr("Could not check for removed resources of these types: %1. First error: %2").arg(m_inventory.gaps.keys().join(u", "_s), m_inventory.gaps.first()));
}

// An untagged resource that exists outside the estate's own resources and has no record is someone else's.
void Convergence::checkTakeovers(const PlanView &view)
{
    if (!m_hasRecords)
        return;
    const EstateMembers members(view, m_blocks);
    for (const auto &[address, entry] : m_entries.asKeyValueRange()) {
        const TypeRow *row = rowOf(entry.seed.address.type);
        const PlannedInstance *instance = view.find(address);
        if (!row || row->finding != Finding::Parents || !entry.seed.record.isEmpty() || !instance || !instance->stands() || !instance->isDeclared())
            continue;
        // An estate that gets its first store has no records yet for what it created earlier.
        const bool isUnchanged = m_policy.initsRecords && !instance->destroys() && changesOnlyOwnershipTags(*instance);
        if (isUnchanged || members.includeOwnerOf(*row, *instance) || m_policy.adopts(address) || instance->after["allow_overwrite"_L1].toBool())
            continue;
        const QString id = instance->before["id"_L1].toString();
        if (m_policy.declaredUntagged != Policy::Taken::Report)
            problem(u"stateless.unowned"_s, tr("%1: %2 already exists, and neither tags nor a record show that it belongs to this estate. Use another name, or pass --adopt '%1'.").arg(address, id));
        else if (!std::ranges::contains(m_obstacles, address, &AdoptionCandidate::address))
            m_obstacles.append({address, id, row->seeds, true});
    }
}

// Returns true if the revision changes any tags.
bool Convergence::revise(const PlanView &view)
{
    if (!m_hasRecords || m_policy.untagsDeclared)
        return false;
    const QMap<QString, Tags> before = m_tagging.tags();
    m_tagging.revise(view, tagContext());
    mark(view);
    return m_tagging.tags() != before;
}

bool Convergence::settle(const PlanView &view)
{
    m_problems += checkPlannedValues(view, {m_scope.estate, m_policy, m_cloud.places, m_blocks, m_hasRecords});
    m_problems += checkCopiedTags(view, markers());
    checkTakeovers(view);
    QSet<QString> managed; // IDs and names of resources, and typed keys of children
    QSet<QString> declaredTypes;
    for (const PlannedInstance &instance : view.instances) {
        if (instance.isDeclared())
            declaredTypes.insert(instance.address.type);
        const TypeRow *row = rowOf(instance.address.type);
        if (!row)
            continue;
        managed.insert(instance.before["id"_L1].toString());
        if (row->isTaggable())
            managed.insert(expand(u"{name|bucket|function_name}"_s, instance.after).value_or(QString()));
        for (const QString &key : childKeys(*row, instance.before))
            managed.insert(typed(row->type, key));
    }
    managed.remove({});
    const QMap<QString, Entry> parents = m_entries;
    for (const Entry &parent : parents) {
        const PlannedInstance *instance = view.find(parent.seed.address.text());
        const TypeRow *parentRow = rowOf(parent.seed.address.type);
        if (!instance || !parentRow || instance->forgets())
            continue;
        for (const TypeRow &row : catalog().types) {
            if (row.parentType == parentRow->family)
                sweep(row, parent, *instance, managed, declaredTypes);
        }
    }
    if (!revise(view) && m_entries.size() == parents.size()) {
        if (mustRevealRemovals()) {
            m_problems += findDeclaredSettings(view, m_blocks).errors;
            m_problems += checkBucketDefaults(view, [this](const QString &provider) -> Lister & { return lister(provider); });
        }
        noteLimits(view);
        return false;
    }
    orderDestroys(view);
    return true;
}

// The ID that a taggable resource without our tags would have, if anything identifies it.
QString Convergence::existingId(const TypeRow &row, const PlannedInstance &instance, const QString &provider) const
{
    if (m_policy.adoptIds.contains(instance.address.text()))
        return m_policy.adoptIds.value(instance.address.text());
    const CloudPlace place = m_cloud.places.value(provider);
    for (const LiveObject &other : m_inventory.others) {
        if (other.type == row.type && m_cloud.places.value(other.provider).context() == place.context()
            && merged(instance.after, other.attributes) == instance.after)
            return other.id;
    }
    return idOf(row, instance.after, place).value_or(QString());
}

// Finds an untagged resource whose ID only AWS knows.
void Convergence::lookUp(const TypeRow &row, const PlannedInstance &instance, Seed seed, bool wasDeclared)
{
    std::optional<ChildResource> current; // later listings describe it more exactly
    for (const Listing &listing : row.listings) {
        const auto children = listChildren(lister(seed.provider), row, listing, instance.after);
        if (!children)
            return problem(u"stateless.discovery"_s, tr("Cannot tell whether %1 exists: %2").arg(instance.address.text(), children.error().message));
        QMap<QString, QJsonObject> matches; // by ID
        for (const ChildResource &child : *children) {
            current = child;
            if (childKeys(row, child.attributes) == childKeys(row, instance.after))
                matches.insert(child.id, child.attributes);
        }
        if (matches.size() > 1)
            return problem(u"stateless.ambiguous"_s, tr("Several resources match %1: %2. Delete or rename all but one.").arg(instance.address.text(), matches.keys().join(u", "_s)));
        if (matches.isEmpty())
            continue;
        seed.id = matches.firstKey();
        seed.attributes = merged(seed.attributes, matches.first());
        return add({seed, Standing::Owned});
    }
    // A parent has only one setting of a type, so a block with another key is an edit of the one that was declared.
    if (wasDeclared && current) {
        seed.id = current->id;
        seed.attributes = current->attributes;
        add({seed, Standing::Owned});
    }
}

// An instance that the plan would make, though it may stand.
void Convergence::seek(const PlannedInstance &instance, const PlanView &view)
{
    const TypeRow *row = rowOf(instance.address.type);
    if (!row || row->finding == Finding::Record || (row->isTaggable() && isRecordOnly(instance.address)))
        return;
    const DeclaredBlock block = view.blocks.value(instance.address.declaration());
    Seed seed{instance.address, {}, block.provider, block.schemaVersion, seedsOf(*row, instance.after), {}};
    if (row->isTaggable()) {
        seed.id = existingId(*row, instance, block.provider);
        if (!seed.id.isEmpty())
            add({seed, Standing::Named});
        else if (m_inventory.gaps.contains(row->type))
            problem(u"stateless.discovery"_s, tr("Cannot tell whether %1 exists: %2").arg(instance.address.text(), m_inventory.gaps.value(row->type)));
        return;
    }
    // With part of its identity missing, the provider could match another resource.
    const CloudPlace place = m_cloud.places.value(block.provider);
    seed.id = idOf(*row, instance.after, place).value_or(QString());
    if (seed.id.isEmpty() || childKeys(*row, merged(instance.after, place.context())).isEmpty())
        return;
    if (row->needsLookup)
        lookUp(*row, instance, seed, parentThatDeclared(*row, instance.after, view) != nullptr);
    else
        add({seed, Standing::Owned});
}

void Convergence::mark(const PlanView &view)
{
    m_problems += m_tagging.update(view, tagContext());
}

void Convergence::orderDestroys(const PlanView &view, bool destroysAll)
{
    QList<Destroyed> destroyed;
    for (Entry &entry : m_entries) {
        const PlannedInstance *instance = view.find(entry.seed.address.text());
        entry.seed.dependencies.clear();
        entry.seed.createsBeforeDestroy = false;
        if (destroysAll || entry.isLeftover || (instance && instance->destroys()))
            destroyed.append({&entry.seed, instance && instance->isDeclared(), entry.isLeftover});
    }
    stateless::orderDestroys(destroyed, view, m_graph);
}

void Convergence::destroyAll(const PlanView &view)
{
    const EstateMembers members(view, m_blocks);
    for (const QString &address : m_entries.keys()) {
        Seed &seed = m_entries[address].seed;
        const PlannedInstance *instance = view.find(address);
        const TypeRow *row = rowOf(seed.address.type);
        if (!instance || !row || !instance->isDeclared())
            continue;
        if (seed.address.type.startsWith("aws_default_"_L1))
            m_released.insert(address, {seed.address, seed.id, seed.provider, 0, instance->before, {}});
        if (!seed.record.isEmpty())
            continue;
        // An apply may take over a resource that only its name identifies, but it is not the estate's until then.
        if (m_hasRecords && row->finding == Finding::Parents && !members.includeOwnerOf(*row, *instance))
            m_entries.remove(address);
        else
            seed.attributes = merged(merged(seed.attributes, protectiveArguments(*row, *instance)), argumentsInTag(*row, tagsIn(instance->before)));
    }
    orderDestroys(view, true);
}

void Convergence::findTwins()
{
    QHash<QString, QString> holders;
    for (const Entry &entry : std::as_const(m_entries)) {
        if (!entry.seed.record.isEmpty())
            continue;
        const QString identity = entry.seed.address.type + u' ' + entry.seed.provider + u' ' + entry.seed.id + u' '
            + QString::fromUtf8(QJsonDocument(entry.seed.attributes).toJson(QJsonDocument::Compact));
        const QString address = entry.seed.address.text();
        if (const QString other = holders.value(identity); !other.isEmpty())
            problem(u"stateless.same-identity"_s, tr("%1 and %2 both describe %3. Remove one of them.").arg(other, address, entry.seed.id));
        holders.insert(identity, address);
    }
}

// OpenTofu does not move a module or block to an address that has resources already, and resources are sought by name under the
// new address. In that case the move is made here.
void Convergence::followMoves(const PlanView &view, const QMap<QString, Address> &movedKeys)
{
    QList<std::pair<Address, Address>> moves;
    for (const PlannedInstance &instance : view.instances + view.deposed) {
        if (const std::optional<Address> from = parseAddress(instance.previousAddress))
            moves.append({*from, instance.address});
    }
    for (const auto &[to, from] : movedKeys.asKeyValueRange())
        moves.append({from, parseAddress(to).value_or(from)});
    const auto isBlocked = [this](const std::pair<Address, Address> &move) {
        const auto &[from, to] = move;
        const bool movesModule = !from.module.isEmpty() && from.module != to.module;
        const QString call = to.declaration().section(u'.', 0, 1) + u'.';
        return from.block() != to.block() && std::ranges::any_of(std::as_const(m_entries), [&](const Entry &entry) {
            return movesModule ? entry.seed.address.declaration().startsWith(call) : entry.seed.address.block() == to.block();
        });
    };
    if (std::ranges::none_of(moves, isBlocked))
        return;
    for (const auto &[from, to] : std::as_const(moves)) {
        m_deposed.move(from, to);
        if (!m_entries.contains(from.text()))
            continue;
        Entry entry = m_entries.take(from.text());
        entry.seed.address = to;
        add(entry);
        m_policy.moves.append({from.text(), to.text()});
    }
    for (LiveObject &object : m_inventory.owned)
        rename(object);
    // A listed deposed object takes its address from the binding of its successor.
    if (m_problems.isEmpty())
        bind();
}

bool Convergence::learn(const PlanView &view)
{
    const QMap<QString, Entry> entriesBefore = m_entries;
    const QList<Seed> deposedBefore = m_deposed.seeds(m_binding);
    const QMap<QString, Tags> markersBefore = m_tagging.tags();
    m_scope.declared.clear();
    for (const PlannedInstance &instance : view.instances) {
        if (instance.isDeclared())
            m_scope.declared.append(instance.address);
    }
    const QMap<QString, Address> movedKeys = movedNumericKeys(view, m_scope.declared);
    m_scope.declared += movedKeys.values();
    m_deposed.dropReleased(view, m_scope.estate);
    bool leftOut = false;
    for (auto one = m_entries.begin(); one != m_entries.end();) {
        const PlannedInstance *instance = view.find(one.key());
        if (keeps(*one, instance)) {
            ++one;
            continue;
        }
        // A name that was only tried must not show as a vanished resource in a project's plan.
        leftOut = leftOut || (instance && instance->stands()) || (m_known && m_known->value(one.key()).id != one->seed.id);
        m_passed.insert(trace(one->seed.address, one->seed.id));
        one = m_entries.erase(one);
    }
    if (m_problems.isEmpty())
        bind();
    reconsider(entriesBefore);
    for (const PlannedInstance &instance : view.instances) {
        const QString address = instance.previousAddress.isEmpty() ? instance.address.text() : instance.previousAddress;
        if (instance.isDeclared() && !instance.stands() && !m_entries.contains(address) && !movedKeys.contains(address))
            seek(instance, view);
    }
    mark(view);
    orderDestroys(view);
    followMoves(view, movedKeys);
    findTwins();
    // A resource that turned out not to exist does not change the plan.
    const auto isNew = [&entriesBefore](const Entry &entry) { return entriesBefore.value(entry.seed.address.text()).seed != entry.seed; };
    return leftOut || m_tagging.tags() != markersBefore || m_deposed.seeds(m_binding) != deposedBefore
        || std::ranges::any_of(std::as_const(m_entries), isNew);
}

} // namespace csis::stateless
