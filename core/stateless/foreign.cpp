// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/foreign.h"

#include "core/stateless/say.h"
#include "core/stateless/templates.h"
#include "core/stateless/unowned.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

class ForeignSearch
{
public:
    ForeignSearch(const CloudAccess &cloud, const QString &estate, const PlanView &view)
        : m_cloud(cloud), m_estate(estate), m_view(view)
    {
    }

    void search(const TypeRow &row)
    {
        QSet<QString> visited;
        for (auto site = m_cloud.places.begin(); site != m_cloud.places.end(); ++site) {
            if (visited.contains(siteOf(row, site.key())))
                continue;
            visited.insert(siteOf(row, site.key()));
            Lister lister(m_cloud.transport(site.key()), site->context());
            const Result<QList<UnownedResource>> found = listUnowned(lister, row, m_estate);
            if (!found)
                m_report.notSearched.insert(row.type, found.error().message);
            for (UnownedResource resource : found.value_or(QList<UnownedResource>())) {
                resource.object.provider = site.key();
                resource.object.region = isGlobalService(serviceOf(row)) ? QString() : site->region;
                classify(row, resource);
            }
        }
        if (!m_report.notSearched.contains(row.type))
            m_report.searched.append(row.type);
    }

    // Only a one-to-one match is offered.
    ForeignReport result() const
    {
        ForeignReport report = m_report;
        for (const AdoptionCandidate &match : m_matches) {
            report.lookalikes.insert(match.id);
            if (std::ranges::count(m_matches, match.id, &AdoptionCandidate::id) == 1 &&
                std::ranges::count(m_matches, match.address, &AdoptionCandidate::address) == 1)
                report.candidates.append(match);
        }
        return report;
    }

private:
    QString siteOf(const TypeRow &row, const QString &provider) const
    {
        const CloudPlace place = m_cloud.places.value(provider);
        return isGlobalService(serviceOf(row)) ? place.account : QString(place.account + u' ' + place.region);
    }

    void classify(const TypeRow &row, const UnownedResource &resource)
    {
        const LiveObject &object = resource.object;
        if (const auto owner = object.tags.constFind(QLatin1StringView(estateTag));
            owner != object.tags.constEnd()) {
            ++m_report.otherEstates[*owner];
            return;
        }
        if (resource.isImplicit)
            return;
        QList<AdoptionCandidate> matches;
        for (const PlannedInstance &instance : m_view.instances) {
            const TypeRow *declared = rowOf(instance.address.type);
            if (!declared || declared->family != row.family ||
                siteOf(row, m_view.blocks.value(instance.address.declaration()).provider) !=
                    siteOf(row, object.provider))
                continue;
            if (instance.before["id"_L1] == object.id)
                return; // this plan adopts it
            if (instance.isNew() && !resource.match.isEmpty() &&
                merged(instance.after, resource.match) == instance.after)
                matches.append({instance.address.text(), object.id, resource.match.keys()});
        }
        m_matches += matches;
        m_report.resources.append(object);
    }

    const CloudAccess &m_cloud;
    const QString &m_estate;
    const PlanView &m_view;
    ForeignReport m_report;
    QList<AdoptionCandidate> m_matches;
};

bool isSelected(const QStringList &filter, const QString &value)
{
    return filter.isEmpty() || filter.contains(value);
}

} // namespace

ForeignReport findForeign(const CloudAccess &cloud, const QString &estate, const QSet<QString> &types,
                          const PlanView &view)
{
    QMap<QString, const TypeRow *> families;
    for (const QString &type : types) {
        if (const TypeRow *row = rowOf(type); row && row->isTaggable())
            families.insert(row->family, rowOf(row->family));
    }
    ForeignSearch search(cloud, estate, view);
    for (const TypeRow *row : std::as_const(families))
        search.search(*row);
    return search.result();
}

QSet<QString> typesInScope(const PolicyScope &scope)
{
    QSet<QString> types;
    for (const TypeRow &row : catalog().types) {
        if (!scope.isEmpty() && row.isTaggable() && isSelected(scope.types, row.type) &&
            isSelected(scope.services, serviceOf(row)))
            types.insert(row.type);
    }
    return types;
}

Result<QList<LiveObject>> foreignToDelete(const ForeignReport &report, const Policy &policy,
                                          const QByteArray &planJson)
{
    if (policy.undeclaredUntagged != Policy::Foreign::Delete)
        return {};
    const QSet<QString> types = typesInScope(policy.scope);
    QList<LiveObject> selected;
    QStringList lines;
    for (const LiveObject &object : report.resources) {
        const bool isSpared = policy.preserves(object.tags) || policy.foreign.contains(object.id) ||
                              report.lookalikes.contains(object.id);
        if (isSpared || !types.contains(object.type) || !isSelected(policy.scope.regions, object.region) ||
            planJson.contains(object.id.section(u'/', -1).toUtf8()))
            continue;
        selected.append(object);
        lines.append(u"\n  %1 %2"_s.arg(object.type, object.id));
    }
    if (selected.size() > policy.threshold) {
        return failure(u"stateless.policy-threshold"_s,
                       tr("The policy would delete %1 foreign resources, but its threshold is %2. Narrow the "
                          "scope or raise the threshold.")
                               .arg(selected.size())
                               .arg(policy.threshold) +
                           lines.join(QString()));
    }
    return selected;
}

} // namespace csis::stateless
