// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/pendingapply.h"

#include "core/stateless/untag.h"
#include "workers/store/say.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int listingRetries = 30;
constexpr std::chrono::seconds listingPause{3};

QSet<QString> ownedIn(const Inventory &inventory)
{
    QSet<QString> owned;
    for (const LiveObject &object : inventory.owned)
        owned.insert(object.type + u' ' + object.id + u' ' +
                     object.tags.value(QLatin1StringView(addressTag)));
    return owned;
}

QStringList ownershipKeys(const QJsonObject &attributes)
{
    QStringList keys = tagsIn(attributes).keys();
    keys.removeIf(std::not_fn(isMarkerTag));
    return keys;
}

} // namespace

Error estateChanged()
{
    return {u"stateless.changed"_s,
            say("The estate changed after the plan was made. Nothing was applied; run the command again.")};
}

QStringList markTainted(const QByteArray &state, const CloudAccess &cloud)
{
    QStringList sentences;
    const Records records = recordsInState(state).value_or(Records());
    for (const auto &[key, record] : records.asKeyValueRange()) {
        const Seed seed = seedOfRecord(addressOfRecord(key).value_or(Address()), record);
        const TypeRow *row = rowOf(seed.address.type);
        if (!seed.isTainted || !seed.deposed.isEmpty() ||
            tagsIn(attributesOf(record)).contains(QLatin1StringView(taintedTag)))
            continue;
        const Result<void> tagged =
            row ? addTaintedTag(cloud.transport(seed.provider), cloud.places.value(seed.provider), *row,
                                attributesOf(record))
                : failure(u"stateless.untag"_s, say("It has no ownership tags"));
        sentences.append(tagged ? say("The creation of %1 (%2) did not finish, so the next plan replaces it.")
                                      .arg(key, seed.id)
                                : say("The creation of %1 (%2) did not finish, and later plans cannot tell "
                                      "(%3). Check it, or delete it before the next apply.")
                                      .arg(key, seed.id, tagged.error().message));
    }
    return sentences;
}

PendingApply::PendingApply(DiscoveryScope scope, const Inventory &inventory, const PlanView &view,
                           const QList<Seed> &released)
    : m_scope(std::move(scope)), m_owned(ownedIn(inventory)), m_indexedOnly(inventory.indexedOnly)
{
    for (const PlannedInstance &instance : view.instances) {
        const TypeRow *row = rowOf(instance.address.type);
        if (row && row->isTaggable() && instance.isNew() && !inventory.gaps.contains(row->type))
            m_created.insert(escaped(instance.address).value_or(QString()), instance.address.text());
    }
    for (const Seed &seed : released) {
        // `destroy` ignores `removed` blocks. A default VPC and its like outlive their destroy.
        if (const PlannedInstance *instance = view.find(seed.address.text());
            instance && instance->destroys() && !seed.address.type.startsWith("aws_default_"_L1))
            continue;
        // Terraform does not refresh a resource that a `removed` block names, so the plan may not show its
        // tags.
        QStringList keys = ownershipKeys(seed.attributes);
        for (const LiveObject &object : inventory.owned) {
            if (keys.isEmpty() && object.type == seed.address.type && object.id == seed.id)
                std::ranges::copy_if(object.tags.keys(), std::back_inserter(keys), isMarkerTag);
        }
        m_released.insert(seed.address.text(), QJsonObject{{u"type"_s, seed.address.type},
                                                           {u"provider"_s, seed.provider},
                                                           {u"attributes"_s, seed.attributes},
                                                           {u"keys"_s, QJsonArray::fromStringList(keys)}});
    }
}

QByteArray PendingApply::encode() const
{
    const auto list = [](const QSet<QString> &set) { return QJsonArray::fromStringList(set.values()); };
    const QJsonObject json{{u"estate"_s, m_scope.estate},
                           {u"types"_s, list(m_scope.types)},
                           {u"exhaustive"_s, list(m_scope.exhaustive)},
                           {u"foreign"_s, QJsonArray::fromStringList(m_scope.foreign)},
                           {u"allServices"_s, m_scope.allServices},
                           {u"owned"_s, list(m_owned)},
                           {u"indexedOnly"_s, list(m_indexedOnly)},
                           {u"created"_s, m_created},
                           {u"released"_s, m_released}};
    return QJsonDocument(json).toJson();
}

Result<PendingApply> PendingApply::decode(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    if (!object["owned"_L1].isArray())
        return failure(u"stateless.plan"_s,
                       say("There is no stateless plan to apply in this directory. Plan again."));
    const auto set = [&object](QLatin1StringView key) {
        const QStringList list = object[key].toVariant().toStringList();
        return QSet<QString>(list.begin(), list.end());
    };
    PendingApply pending;
    pending.m_scope = {object["estate"_L1].toString(), set("types"_L1), set("exhaustive"_L1),
                       set("foreign"_L1).values(), object["allServices"_L1].toBool()};
    pending.m_owned = set("owned"_L1);
    pending.m_indexedOnly = set("indexedOnly"_L1);
    pending.m_created = object["created"_L1].toObject();
    pending.m_released = object["released"_L1].toObject();
    return pending;
}

Result<void> PendingApply::checkUnchanged(CloudReader &reader) const
{
    const Result<Inventory> now = reader.inventory(m_scope);
    if (!now)
        return std::unexpected(now.error());
    const QSet<QString> owned = ownedIn(*now);
    const QSet<QString> partial = m_indexedOnly + now->indexedOnly;
    for (const QString &difference : (owned - m_owned) + (m_owned - owned)) {
        if (!partial.contains(difference.section(u' ', 0, 0)))
            return std::unexpected(estateChanged());
    }
    return {};
}

void PendingApply::skipUntagged(const Records &records)
{
    for (const QString &tag : m_created.keys()) {
        const QJsonObject record = records.value(m_created[tag].toString());
        if (!record.isEmpty() && !tagsIn(attributesOf(record)).contains(QLatin1StringView(addressTag)))
            m_created.remove(tag);
    }
}

Result<void> PendingApply::finish(CloudReader &reader, const Progress &progress,
                                  const std::stop_token &stop) const
{
    Result<void> released = release(reader.access({}), progress);
    return awaitListed(reader, progress, stop).and_then([&] { return released; });
}

// One failure does not stop the others.
Result<void> PendingApply::release(const CloudAccess &cloud, const Progress &progress) const
{
    QStringList failures;
    for (const QString &address : m_released.keys()) {
        const QJsonValue resource = m_released[address];
        const TypeRow *row = rowOf(resource["type"_L1].toString());
        const QString provider = resource["provider"_L1].toString();
        const QStringList keys = resource["keys"_L1].toVariant().toStringList();
        if (!row || !row->isTaggable() || keys.isEmpty())
            continue;
        const Result<void> removed = removeTags(cloud.transport(provider), cloud.places.value(provider), *row,
                                                resource["attributes"_L1].toObject(), keys);
        if (removed)
            progress(say("%1: ownership tags removed").arg(address));
        else if (removed.error().id != notFoundError ||
                 !row->type.startsWith("aws_default_"_L1)) // those go with their VPC
            failures.append(u"\n  %1: %2"_s.arg(address, removed.error().message));
    }
    if (failures.isEmpty())
        return {};
    return failure(
        u"stateless.untag"_s,
        say("These resources are still in the estate. Apply again, or remove their tofu- tags yourself:") +
            failures.join(QString()));
}

// Listings are eventually consistent. An apply only succeeds once the next run would find what it created.
Result<void> PendingApply::awaitListed(CloudReader &reader, const Progress &progress,
                                       const std::stop_token &stop) const
{
    QVariantMap missing = m_created.toVariantMap();
    const auto addresses = [&missing] { return QVariant(missing.values()).toStringList().join(u", "_s); };
    for (int attempt = 0; !missing.isEmpty(); ++attempt) {
        if (attempt > listingRetries || (attempt > 0 && !cloud::waitFor(listingPause, stop))) {
            return failure(u"stateless.not-listed"_s,
                           say("Created, but not listed by AWS with their ownership tags: %1. Do not apply "
                               "again while a plan "
                               "still wants to create them.")
                               .arg(addresses()));
        }
        const Result<Inventory> now = reader.inventory(m_scope);
        if (!now)
            return std::unexpected(now.error());
        for (const LiveObject &object : now->owned)
            missing.remove(readMarker(object.tags, m_scope.estate).address);
        if (attempt == 1 && !missing.isEmpty())
            progress(say("Waiting for AWS to list %1").arg(addresses()));
    }
    return {};
}

} // namespace csis::stateless
