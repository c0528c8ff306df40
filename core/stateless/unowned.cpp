// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/unowned.h"

#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

bool isAutomatic(const Listing &listing, const QJsonObject &fields)
{
    // Only AWS can write these tags: CloudFormation, Auto Scaling and others put them on what they manage.
    // The launch template tags are also on instances that were launched directly.
    const auto showsManager = [](const QString &key) {
        return key.startsWith("aws:"_L1) && !key.startsWith("aws:ec2launchtemplate:"_L1) &&
               key != "aws:elasticfilesystem:default-backup"_L1;
    };
    const auto holds = [&](const QString &pattern) {
        return satisfies({{pattern, listing.automatic[pattern]}}, fields);
    };
    const bool isShared = satisfies({{u"{ownerId} {@account}"_s, uR"((\d+) (?!\1$).*)"_s}}, fields);
    return isShared || std::ranges::any_of(tagsAt(fields, listing.tags).keys(), showsManager) ||
           std::ranges::any_of(listing.automatic.keys(), holds);
}

// The value of {@defaultVpc}, which is only requested for a listing that uses it.
Result<QString> defaultVpcFor(Lister &lister, const Listing &listing)
{
    const TypeRow *vpc = rowOf(u"aws_vpc"_s);
    if (!vpc || listing.automatic.keys().filter(u"@defaultVpc"_s).isEmpty())
        return QString();
    Listing defaults = vpc->listings.value(0);
    defaults.where = defaults.automatic;
    return lister.list(defaults).transform([](const QList<ListedItem> &items) { return items.value(0).id; });
}

} // namespace

Result<QList<UnownedResource>> listUnowned(Lister &lister, const TypeRow &row, const QString &estate)
{
    QList<UnownedResource> found;
    if (!row.isTaggable())
        return found;
    for (const Listing &listing : lister.usableListings(row)) {
        Result<QList<ListedItem>> items = lister.list(listing);
        const Result<QString> defaultVpc = defaultVpcFor(lister, listing);
        if (!items || !defaultVpc)
            return std::unexpected(items ? defaultVpc.error() : items.error());
        for (ListedItem &item : *items) {
            const Result<bool> exists = lister.readDetails(listing, item);
            if (!exists)
                return std::unexpected(exists.error());
            const Tags tags = tagsAt(item.fields, listing.tags);
            if (!*exists || tags.value(QLatin1StringView(estateTag)) == estate)
                continue;
            item.fields.insert("@defaultVpc"_L1, *defaultVpc);
            const QJsonObject match = expandAll(listing.match, item.fields);
            found.append(
                {{row.type, item.id, {}, {}, tags, false, expandAll(listing.attributes, item.fields)},
                 match.size() == listing.match.size() ? match : QJsonObject(),
                 isAutomatic(listing, item.fields)});
        }
    }
    return found;
}

bool canMatch(const TypeRow &row)
{
    return !row.listings.value(0).match.isEmpty();
}

} // namespace csis::stateless
