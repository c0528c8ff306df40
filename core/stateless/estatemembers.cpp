// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/estatemembers.h"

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

// A plan does not show what these refer to.
bool isIndirect(const QString &reference)
{
    return QStringList{u"var"_s, u"local"_s, u"module"_s, u"each"_s}.contains(reference.section(u'.', 0, 0));
}

} // namespace

EstateMembers::EstateMembers(const PlanView &view) : m_view(view)
{
    for (const PlannedInstance &instance : view.instances) {
        const TypeRow *row = rowOf(instance.address.type);
        if (!instance.isDeclared() || !instance.address.type.startsWith("aws_"_L1) ||
            (row && row->finding == Finding::Parents))
            continue;
        const QString family = familyOf(instance.address.type);
        m_declared.insert(family);
        if (instance.actions.contains("create"_L1))
            m_created << family << instance.address.type;
        m_ids.insert(instance.before["id"_L1].toString());
        for (const QLatin1StringView name : {"id"_L1, "arn"_L1, "name"_L1, "bucket"_L1, "function_name"_L1}) {
            m_families.insert(instance.before[name].toString(), family);
            m_families.insert(instance.after[name].toString(), family);
        }
    }
    m_families.remove(QString());
    m_ids.remove(QString());
}

QStringList EstateMembers::references(const PlannedInstance &instance, const QString &argument) const
{
    const QJsonObject expressions = m_view.blocks.value(instance.address.declaration()).expressions;
    return expressions[argument]["references"_L1].toVariant().toStringList();
}

bool EstateMembers::includeParentOf(const TypeRow &row, const PlannedInstance &instance) const
{
    if (const TypeRow *parent = rowOf(row.parentType); parent && row.layer < parent->layer)
        return m_declared.contains(
            row.parentType); // the parent refers to it, as a group does to its launch configuration
    if (instance.after.contains(row.parentArgument))
        return m_families.contains(instance.after[row.parentArgument].toString(), row.parentType);
    // The parent does not exist yet. If AWS creates it, as it does a VPC's default security group, it has no
    // tags.
    static const QRegularExpression implicit(
        uR"(\.(default_\w+|\w*main_route_table|cluster_primary_security_group)_id$)"_s);
    const QStringList found = references(instance, row.parentArgument);
    if (!found.filter(implicit).isEmpty())
        return m_created.contains(u"aws_default_"_s + row.parentType.sliced(4)) &&
               !found.filter(u"default_"_s).isEmpty();
    const auto mayBeParent = [&row](const QString &reference) {
        const QString type = reference.section(u'.', 0, 0);
        return isIndirect(reference) || familyOf(type) == row.parentType ||
               type.startsWith(row.parentType + u'_');
    };
    return m_created.contains(row.parentType) && std::ranges::any_of(found, mayBeParent);
}

bool EstateMembers::includePeerOf(const TypeRow &row, const PlannedInstance &instance) const
{
    if (instance.after.contains(row.peerArgument))
        return m_ids.contains(instance.after[row.peerArgument].toString());
    static const QRegularExpression otherThanId(uR"(^data\.|^aws_\w+\.[\w-]+(\[.*\])?\.(?!id$))"_s);
    const QStringList found = references(instance, row.peerArgument);
    return !found.isEmpty() && found.filter(otherThanId).isEmpty();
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
