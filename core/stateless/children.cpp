// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/children.h"

#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QStringList securityGroupRuleKeys(const QJsonObject &rule)
{
    static const QMap<QString, QString> withPorts{
        {u"1"_s, u"icmp"_s}, {u"6"_s, u"tcp"_s}, {u"17"_s, u"udp"_s}, {u"58"_s, u"icmpv6"_s}};
    const auto text = [&rule](const QString &pattern) {
        return expand(pattern, rule).value_or(QString()).toLower();
    };
    const QString given = text(u"{protocol}"_s);
    QString traffic = given == "-1"_L1 ? u"all"_s : withPorts.value(given, given);
    if (!withPorts.key(traffic).isEmpty())
        traffic += text(u"_{from_port}_{to_port}"_s);
    QStringList keys = text(u"{cidr_blocks?,}{ipv6_cidr_blocks?,}{prefix_list_ids?,}"_s).split(u',');
    keys.append(
        text(rule["self"_L1].toBool() ? u"{security_group_id}"_s : u"{source_security_group_id!last}"_s));
    keys.removeAll(QString());
    for (QString &key : keys)
        key = text(u"{security_group_id}_{type}_"_s) + traffic + u'_' + key;
    return keys;
}

} // namespace

Result<QList<ChildResource>> listChildren(Lister &lister, const TypeRow &row, const Listing &listing,
                                          const QJsonObject &arguments, const QJsonObject &parent)
{
    const Result<QList<ListedItem>> items =
        lister.list(listing, {{u"arg"_s, arguments}, {u"parent"_s, parent}});
    if (!items)
        return std::unexpected(items.error());
    QList<ChildResource> children;
    for (const ListedItem &item : *items) {
        QJsonObject attributes = expandAll(listing.attributes, item.fields);
        if (hasValue(arguments[row.parentArgument]))
            attributes.insert(row.parentArgument, arguments[row.parentArgument]);
        children.append(
            {item.id.isEmpty() ? expand(row.id, attributes).value_or(QString()) : item.id, attributes});
    }
    return children;
}

bool isManagedElsewhere(const Listing &listing, const QSet<QString> &written, const QSet<QString> &declaredTypes)
{
    return written.contains(listing.inlineArgument) || std::ranges::any_of(listing.alternatives, [&](const QString &name) {
        return written.contains(name) || declaredTypes.contains(name);
    });
}

QStringList childKeys(const TypeRow &row, const QJsonObject &attributes)
{
    if (row.type == "aws_security_group_rule"_L1)
        return securityGroupRuleKeys(attributes);
    const std::optional<QString> key = expand(row.key, attributes);
    return key ? QStringList{*key} : QStringList();
}

} // namespace csis::stateless
