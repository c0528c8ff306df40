// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/deployed/resourcekind.h"

#include "core/aws/modulestate.h"
#include "core/base/settingchange.h"
#include "core/base/text.h"
#include "core/live/account.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::deployed {
namespace {

QString shortDigest(const QString &text)
{
    constexpr int length = 16;
    return sha256Hex(text.toUtf8()).left(length);
}

// AWS adds IDs, reorders lists, and writes a list of one entry as that entry.
QString canonicalPolicy(const QJsonValue &value)
{
    QStringList parts;
    for (const QJsonValue entry : value.toArray())
        parts.append(canonicalPolicy(entry));
    for (const QString &key : value.toObject().keys()) {
        if (key != "Id"_L1 && key != "Sid"_L1)
            parts.append((key == "AWS"_L1 ? QString() : key + u':') + canonicalPolicy(value[key]));
    }
    parts.sort();
    if (parts.size() <= 1)
        return parts.value(0, value.toVariant().toString());
    return u'(' + parts.join(u' ') + u')';
}

QList<ResourceKind> accountKinds()
{
    using enum ResourceKind::Role;
    const auto endpointCharges = [](const QJsonObject &entry) {
        return textAt(entry, u"vpcEndpointType").toLower() == "interface"_L1
                   ? QList<cost::CostLine>{{cost::Meter::Endpoint, {}, cost::hoursPerMonth}}
                   : QList<cost::CostLine>();
    };
    const char *policy = QT_TRANSLATE_NOOP("csis::deployed", "a policy of the role");
    return {{.type = u"aws_vpc_endpoint"_s,
             .role = Account,
             .listing = Listing{{u"ec2"_s, u"DescribeVpcEndpoints"_s, {}},
                                u"vpcEndpointSet.item"_s,
                                {u"vpcEndpointId"_s}},
             .state = u"state"_s,
             .tags = u"tagSet.item"_s,
             .charges = endpointCharges,
             .billedAs = u"endpoint"_s},
            {.type = u"aws_iam_role"_s, .role = Account},
            {.type = u"aws_iam_role_policy"_s, .noun = policy, .role = Account},
            {.type = u"aws_iam_role_policy_attachment"_s, .noun = policy, .role = Account},
            {.type = u"aws_iam_instance_profile"_s, .role = Account},
            {.type = u"aws_budgets_budget"_s, .role = Account},
            {.type = u"terraform_data"_s, .role = InState}};
}

} // namespace

QString asText(const QJsonArray &values)
{
    return aws::settingValue(values.at(0));
}

QString asList(const QJsonArray &values)
{
    QStringList entries;
    for (const QJsonValue value : values)
        entries.append(aws::settingValue(value));
    entries.removeAll(unsetValue);
    entries.sort();
    return listValue(entries);
}

QString asName(const QJsonArray &values)
{
    return asText(values).section(u'/', -1);
}

QString asDigest(const QJsonArray &values)
{
    return shortDigest(values.at(0).toString());
}

QString asPolicy(const QJsonArray &values)
{
    return shortDigest(canonicalPolicy(QJsonDocument::fromJson(values.at(0).toString().toUtf8()).object()));
}

const QList<ResourceKind> &ResourceKind::all()
{
    static const QList<ResourceKind> kinds = computeKinds() + storageKinds() + accountKinds();
    return kinds;
}

const ResourceKind *ResourceKind::of(QStringView type)
{
    const auto found = std::ranges::find(all(), type, &ResourceKind::type);
    return found == all().end() ? nullptr : &*found;
}

bool ResourceKind::isItem(QStringView type)
{
    const ResourceKind *kind = of(type);
    return kind && kind->role == Role::Item;
}

QString ResourceKind::name() const
{
    return QCoreApplication::translate("csis::deployed", noun);
}

bool ResourceKind::isGone(const QJsonObject &entry) const
{
    static const QStringList states{u"deleting"_s,   u"deleted"_s,   u"shutting-down"_s,
                                    u"terminated"_s, u"detaching"_s, u"detached"_s};
    return !state.isEmpty() && states.contains(textAt(entry, state).toLower());
}

Found ResourceKind::find(Account &account, const QString &resourceId, bool asksForEach) const
{
    if (!listing && !(read && asksForEach))
        return live::notAsked<std::optional<QJsonObject>>();
    Found found = listing ? account.listed(*this, resourceId) : Found(QJsonObject());
    const auto exists = [&] { return found && *found && !isGone(**found); };
    if (join && exists())
        found = join(account, **found);
    if (read && asksForEach && exists())
        found = read(account, resourceId, **found);
    return !found || exists() ? found : std::nullopt;
}

QString idAt(const QJsonValue &document, const QStringList &paths)
{
    QStringList parts;
    for (const QString &path : paths)
        parts.append(textAt(document, path));
    return parts.join(u':');
}

live::AwsCall getCall(const QString &service, const QString &path, const QString &query)
{
    const QString encoded = QString::fromLatin1(QUrl::toPercentEncoding(path, "/"));
    return {.service = service, .name = path, .path = query.isEmpty() ? encoded : encoded + u'?' + query};
}

Found withDetails(Account &account, const live::AwsCall &call, QJsonObject entry)
{
    Found details = account.ask(call);
    if (!details || !*details)
        return details;
    for (const QString &key : (*details)->keys())
        entry.insert(key, (*details)->value(key));
    return entry;
}

} // namespace csis::deployed
