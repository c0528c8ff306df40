// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/inventory.h"

#include "core/live/awstables.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// With more items than this, tags are read only for those that the tag index reports.
constexpr qsizetype maxUnindexedReads = 50;

class Discovery
{
public:
    Discovery(Lister &lister, const DiscoverySite &site, const DiscoveryScope &scope, Inventory &inventory)
        : m_lister(lister), m_site(site), m_scope(scope), m_inventory(inventory),
          m_index(lister.list(catalog().tagIndex))
    {
    }

    Result<void> run()
    {
        const QSet<QString> services = servicesInUse();
        for (const ListedItem &item : m_index.value_or(QList<ListedItem>()))
            noteRecorded(tagsAt(item.fields, catalog().tagIndex.tags));
        QList<const TypeRow *> undeclaredEc2;
        for (const TypeRow &row : catalog().types) {
            if (!row.isTaggable() || !isWanted(row, services))
                continue;
            if (row.service == "ec2"_L1 && !m_scope.types.contains(row.type) && !m_scope.allServices)
                undeclaredEc2.append(&row);
            else
                scan(row);
        }
        scanUntilAccountedFor(undeclaredEc2);
        return m_fatal ? std::unexpected(*m_fatal) : Result<void>();
    }

private:
    void noteRevision(const Tags &tags)
    {
        m_inventory.revision =
            std::max<qint64>(m_inventory.revision, tags.value(QLatin1StringView(revisionTag)).toUInt());
    }

    // Returns true if the tags are those of a resource that its record identifies. Another type's listing can
    // include it.
    bool noteRecorded(const Tags &tags)
    {
        const std::optional<Address> address = unescaped(readMarker(tags, m_scope.estate).address);
        if (!address || !catalog().taggedByRecord.contains(address->type))
            return false;
        // A run with a record store would have added a revision.
        if (catalog().mapped.contains(address->type) && !tags.contains(QLatin1StringView(revisionTag)))
            m_fatal =
                Error{u"stateless.unadmitted-type"_s, tr("%1 was created with --cloud-control and has no "
                                                         "record. Pass --cloud-control to discover it.")
                                                          .arg(address->text())};
        m_inventory.hasRecordedResources = true;
        noteRevision(tags);
        return true;
    }

    // The indexes only decide where to look for removed resources. Declared types are always listed.
    QSet<QString> servicesInUse()
    {
        // The tag index does not cover all of these.
        QSet<QString> services{u"ec2"_s, u"autoscaling"_s, u"iam"_s};
        for (const QString &type : m_scope.types) {
            if (const TypeRow *row = rowOf(type))
                services.insert(row->service);
        }
        for (const ListedItem &item : m_index.value_or(QList<ListedItem>()))
            services.insert(item.id.section(u':', 2, 2));
        return services;
    }

    bool isWanted(const TypeRow &row, const QSet<QString> &services)
    {
        const QString nameInArns = catalog().services[row.service]["signingName"_L1].toString();
        const bool isNamed = services.contains(row.service) || services.contains(nameInArns);
        if (!isNamed && live::isAbsentFromPartition(row.service, m_site.region))
            return false;
        const bool inUse = m_scope.allServices || isNamed;
        if (!isGlobalService(row.service))
            return inUse || !m_index;
        return m_site.includesGlobal && (inUse || mayHaveGlobalResources(nameInArns));
    }

    bool mayHaveGlobalResources(const QString &service)
    {
        if (!m_index || !m_lister.appliesHere(catalog().globalTagIndex))
            return true;
        const Result<QList<ListedItem>> index = m_lister.list(catalog().globalTagIndex);
        return !index || std::ranges::any_of(*index, [&](const ListedItem &item) {
            return item.id.section(u':', 2, 2) == service;
        });
    }

    // Lists further EC2 types only while EC2 reports the estate's tag on a resource that has not been seen.
    void scanUntilAccountedFor(const QList<const TypeRow *> &rows)
    {
        if (rows.isEmpty() || m_fatal)
            return;
        const Result<QList<ListedItem>> tagged = m_lister.list(catalog().ec2TagIndex);
        const auto isSeen = [this](const ListedItem &item) { return m_seen.contains(item.id); };
        for (const TypeRow *row : rows) {
            if (!tagged || !std::ranges::all_of(*tagged, isSeen))
                scan(*row);
        }
    }

    void scan(const TypeRow &row)
    {
        if (m_fatal)
            return;
        for (const Listing &listing : m_lister.usableListings(row))
            scan(row, listing);
    }

    void addGap(const TypeRow &row, const Error &error, const QString &hint = {})
    {
        if (error.id == "aws.session"_L1 || error.id == "http.cancelled"_L1)
            m_fatal = error;
        m_inventory.gaps.insert(row.type, error.message + hint);
    }

    void scan(const TypeRow &row, const Listing &listing)
    {
        Result<QList<ListedItem>> items = m_lister.list(listing);
        if (!items)
            return addGap(row, items.error());
        if (m_index && items->size() > maxUnindexedReads && !listing.details.isEmpty() &&
            !m_scope.exhaustive.contains(row.type) && !m_scope.allServices &&
            !isGlobalService(serviceOf(row))) {
            m_inventory.indexedOnly.insert(row.type);
            items->removeIf([this](const ListedItem &item) {
                const QString name = expand(u"{@id!last}"_s, item.fields).value_or(QString());
                return std::ranges::none_of(
                    *m_index, [&](const ListedItem &indexed) { return indexed.id.contains(name); });
            });
        }
        for (ListedItem &item : *items) {
            if (m_fatal || (!listing.details.isEmpty() && m_scope.foreign.contains(item.id)))
                continue;
            const Result<bool> exists = m_lister.readDetails(listing, item);
            if (!exists)
                addGap(row, exists.error(), tr(" (if %1 is not yours, pass --foreign '%1')").arg(item.id));
            else if (*exists)
                classify(row, listing, item);
        }
    }

    void classify(const TypeRow &row, const Listing &listing, const ListedItem &item)
    {
        LiveObject object{
            row.type, item.id, m_site.region, m_site.provider, tagsAt(item.fields, listing.tags), false, {}};
        if (object.tags.value(QLatin1StringView(estateTag)) != m_scope.estate) {
            object.attributes = expandAll(listing.unique, item.fields);
            if (!object.attributes.isEmpty())
                m_inventory.others.append(object);
            return;
        }
        const QString marked = readMarker(object.tags, m_scope.estate).address;
        const std::optional<Address> address =
            unescaped(marked).or_else([&] { return parseAddress(marked); });
        const TypeRow *markedRow = address ? rowOf(address->type) : nullptr;
        const bool inFamily = markedRow && markedRow->family == row.family;
        if (row.type != (inFamily ? markedRow->type : row.family))
            return;
        m_seen.insert(expand(listing.indexId, item.fields).value_or(item.id));
        if (noteRecorded(object.tags) || (address && !inFamily && row.copiesTags))
            return;
        // default_tags also reach volumes that an instance creates, and named resources before their first
        // apply.
        if (marked.isEmpty() && (row.finding == Finding::Name ||
                                 (!listing.implicit.isEmpty() && satisfies(listing.implicit, item.fields))))
            return;
        object.attributes = expandAll(listing.attributes, item.fields);
        noteRevision(object.tags);
        m_inventory.owned.append(object);
    }

    Lister &m_lister;
    const DiscoverySite &m_site;
    const DiscoveryScope &m_scope;
    Inventory &m_inventory;
    Result<QList<ListedItem>> m_index;
    QSet<QString> m_seen; ///< IDs of the listed resources that have the estate's tag
    std::optional<Error> m_fatal;
};

} // namespace

Result<void> discover(Lister &lister, const DiscoverySite &site, const DiscoveryScope &scope, Inventory &into)
{
    return Discovery(lister, site, scope, into).run();
}

} // namespace csis::stateless
