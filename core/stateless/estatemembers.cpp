// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/estatemembers.h"

#include "core/gate/attributes.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QString familyOf(const QString &type)
{
    const TypeRow *row = rowOf(type);
    return row ? row->family : type;
}

} // namespace

EstateMembers::EstateMembers(const PlanView &view, const QHash<QString, BlockFacts> &blocks)
    : m_blocks(blocks)
{
    for (const QString &declaration : view.deferredReads)
        m_unknown.insert({declaration, {}});
    for (const PlannedInstance &instance : view.instances) {
        const QJsonObject unknown = instance.entry.afterUnknown.toObject();
        for (const QString &name : unknown.keys()) {
            if (gate::isMarked(unknown[name]))
                m_unknown.insert({instance.address.declaration(), name});
        }
        const TypeRow *row = rowOf(instance.address.type);
        if (!instance.isDeclared() || !instance.address.type.startsWith("aws_"_L1) ||
            (row && row->finding == Finding::Parents))
            continue;
        const QString family = familyOf(instance.address.type);
        m_declared.insert(family);
        if (instance.actions.contains("create"_L1))
            m_created.insert(instance.address.type);
        m_ids.insert(instance.before["id"_L1].toString());
        for (const QLatin1StringView name : {"id"_L1, "arn"_L1, "name"_L1, "bucket"_L1, "function_name"_L1}) {
            m_families.insert(instance.before[name].toString(), family);
            m_families.insert(instance.after[name].toString(), family);
        }
    }
    m_families.remove(QString());
    m_ids.remove(QString());
}

// An argument that only the apply knows gets its value from an origin that only the apply knows.
bool EstateMembers::allUnknown(QList<Origin> origins,
                               const std::function<bool(const Origin &)> &isAccepted) const
{
    origins.removeIf([this](const Origin &origin) {
        return !origin.declaration.isEmpty() && !m_unknown.contains({origin.declaration, origin.attribute});
    });
    return !origins.isEmpty() && std::ranges::none_of(origins, &Origin::isAltered) &&
           std::ranges::all_of(origins, isAccepted);
}

bool EstateMembers::isParent(const TypeRow &row, const Origin &origin) const
{
    // What AWS creates along with a VPC has no tags, unless a block adopts it.
    if (origin.attribute == u"default_%1_id"_s.arg(row.parentType.sliced(4)))
        return m_created.contains(u"aws_"_s + origin.attribute.chopped(3));
    static const QRegularExpression identifier(
        u"^(id|arn|url|name|bucket|function_name|(key|zone|allocation)_id)$"_s);
    if (familyOf(origin.type) == row.parentType)
        return origin.attribute == row.parentAttribute || origin.attribute.contains(identifier);
    // Another part of the same parent, which is checked itself.
    const TypeRow *sibling = rowOf(origin.type);
    return sibling && sibling->parentType == row.parentType &&
           (origin.attribute == sibling->parentArgument ||
            (origin.attribute == "id"_L1 && sibling->id == u"{%1}"_s.arg(sibling->parentArgument)));
}

bool EstateMembers::includeParentOf(const TypeRow &row, const PlannedInstance &instance) const
{
    if (const TypeRow *parent = rowOf(row.parentType); parent && row.layer < parent->layer)
        return m_declared.contains(
            row.parentType); // the parent refers to it, as a group does to its launch configuration
    if (instance.after.contains(row.parentArgument))
        return m_families.contains(instance.after[row.parentArgument].toString(), row.parentType);
    return allUnknown(m_blocks.value(instance.address.declaration()).parentOrigins,
                      [&](const Origin &origin) { return isParent(row, origin); });
}

bool EstateMembers::includePeerOf(const TypeRow &row, const PlannedInstance &instance) const
{
    if (instance.after.contains(row.peerArgument))
        return m_ids.contains(instance.after[row.peerArgument].toString());
    return allUnknown(m_blocks.value(instance.address.declaration()).peerOrigins, [](const Origin &origin) {
        const TypeRow *peer = rowOf(origin.type);
        return origin.attribute == "id"_L1 && origin.type.startsWith("aws_"_L1) &&
               (!peer || peer->finding != Finding::Parents);
    });
}

bool EstateMembers::includeOwnerOf(const TypeRow &row, const PlannedInstance &instance) const
{
    if (!row.parentType.isEmpty())
        return includeParentOf(row, instance);
    return std::ranges::any_of(row.seeds, [&](const QString &name) {
        return name != "name"_L1 && name != "key"_L1 && m_families.contains(instance.after[name].toString());
    });
}

bool EstateMembers::revealRemovalOf(const TypeRow &row, const PlannedInstance &instance) const
{
    return !row.parentType.isEmpty() && includeParentOf(row, instance) &&
           (row.peerArgument.isEmpty() || includePeerOf(row, instance));
}

} // namespace csis::stateless
