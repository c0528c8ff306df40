// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/storecheck.h"

#include "core/stateless/folderremedies.h"
#include "core/stateless/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// Without revisions, only a declared resource that has no record shows that the store is behind.
bool lacksRecord(const Records &records, const Inventory &inventory, const QString &estate,
                 const QStringList &blocks)
{
    QSet<QString> recorded;
    for (const auto &[address, record] : records.asKeyValueRange())
        recorded << address << attributesOf(record)["id"_L1].toString();
    return std::ranges::any_of(inventory.owned, [&](const LiveObject &object) {
        const Address address = unescaped(readMarker(object.tags, estate).address).value_or(Address());
        return !recorded.contains(object.id) && !recorded.contains(address.text()) &&
               blocks.contains(address.declaration());
    });
}

} // namespace

StoreStatus compareStore(const std::optional<StoredRecords> &stored, const Inventory &inventory,
                         const QString &estate, const QStringList &blocks)
{
    using enum StoreStatus;
    if (!stored)
        return inventory.revision > 0 ? Omitted : Unused;
    if (!stored->exists)
        return inventory.owned.isEmpty() && !inventory.hasRecordedResources ? Current : Missing;
    const bool isBehind = stored->revision < inventory.revision ||
                          (stored->revision == 0 && lacksRecord(stored->records, inventory, estate, blocks));
    return isBehind ? Outdated : Current;
}

Result<void> checkStore(StoreStatus status, const Policy &policy, const QString &estate)
{
    if (status == StoreStatus::Omitted && !policy.allowsUnrecorded)
        return failure(u"stateless.records-missing"_s,
                       tr("The tags of estate %1 show that it uses a record store. Pass --records, or "
                          "--allow-unrecorded to continue without it.")
                           .arg(estate));
    if (status == StoreStatus::Missing && !policy.initsRecords)
        return failure(u"stateless.records-missing"_s,
                       tr("Estate %1 has resources, but the record store has no %1/records.json. "
                          "Check the location, or restore the file from a backup. If this is the estate's "
                          "first store, apply once with --init-records.")
                           .arg(estate));
    if (status == StoreStatus::Outdated && !policy.acceptsOutdated)
        return failureWith(
            u"stateless.records-outdated"_s,
            {tr("The record store of %1 is older than its resources: it is an old copy, or an apply is "
                "running or was killed. Enter the current store, if there is one.")
                 .arg(estate),
             {FolderRemedies::acceptOutdatedRecords()}});
    return {};
}

} // namespace csis::stateless
