// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/taggedlists.h"

#include "core/live/say.h"
#include "core/live/awselement.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

// The entries below a path like "reservationSet/item/instancesSet"; false where the list itself is missing.
bool collect(const Element &from, QStringView path, std::vector<const Element *> &into)
{
    const qsizetype end = path.indexOf(u'/');
    const QStringView step = end < 0 ? path : path.first(end);
    if (step == u"item") {
        for (const Element &item : from.children) {
            if (!collect(item, path.sliced(end + 1), into))
                return false;
        }
        return true;
    }
    const Element &next = from[QLatin1StringView(step.toLatin1())];
    if (next.isMissing())
        return false;
    if (end >= 0)
        return collect(next, path.sliced(end + 1), into);
    for (const Element &item : next.children)
        into.push_back(&item);
    return true;
}

// A list that is missing is not an empty one.
Result<QJsonArray> listIn(const QByteArray &json, QLatin1StringView name, QJsonObject &document)
{
    document = QJsonDocument::fromJson(json).object();
    const QJsonValue list = document.value(name);
    if (!list.isArray())
        return failure(u"aws.answer"_s, tr("the response has no list '%1'").arg(name));
    return list.toArray();
}

QMap<QString, QString> tagsIn(const QJsonValue &list)
{
    QMap<QString, QString> tags;
    for (const QJsonValue &tag : list.toArray())
        tags.insert(tag["Key"_L1].toString(), tag["Value"_L1].toString());
    return tags;
}

} // namespace

const QList<TaggedList> &ec2Lists()
{
    static const QList<TaggedList> lists{
        {"aws_ebs_snapshot"_L1, "DescribeSnapshots"_L1, "snapshotSet"_L1, "snapshotId"_L1, 1000, {}, {}},
        {"aws_ebs_volume"_L1, "DescribeVolumes"_L1, "volumeSet"_L1, "volumeId"_L1, 500, "status=creating,available,in-use,error"_L1, {}},
        {"aws_eip"_L1, "DescribeAddresses"_L1, "addressesSet"_L1, "allocationId"_L1, 0, {}, {}},
        {"aws_instance"_L1, "DescribeInstances"_L1, "reservationSet/item/instancesSet"_L1, "instanceId"_L1, 1000,
         "instance-state-name=pending,running,stopping,stopped"_L1, {}},
        {"aws_internet_gateway"_L1, "DescribeInternetGateways"_L1, "internetGatewaySet"_L1, "internetGatewayId"_L1, 1000, {}, {}},
        {"aws_nat_gateway"_L1, "DescribeNatGateways"_L1, "natGatewaySet"_L1, "natGatewayId"_L1, 1000, "state=pending,available"_L1, {}},
        {"aws_network_interface"_L1, "DescribeNetworkInterfaces"_L1, "networkInterfaceSet"_L1, "networkInterfaceId"_L1, 1000, {}, {}},
        {"aws_route_table"_L1, "DescribeRouteTables"_L1, "routeTableSet"_L1, "routeTableId"_L1, 100, {}, {}},
        {"aws_security_group"_L1, "DescribeSecurityGroups"_L1, "securityGroupInfo"_L1, "groupId"_L1, 1000, {}, {}},
        {"aws_subnet"_L1, "DescribeSubnets"_L1, "subnetSet"_L1, "subnetId"_L1, 1000, {}, {}},
        {"aws_vpc"_L1, "DescribeVpcs"_L1, "vpcSet"_L1, "vpcId"_L1, 1000, {}, {}},
        {"aws_vpc_endpoint"_L1, "DescribeVpcEndpoints"_L1, "vpcEndpointSet"_L1, "vpcEndpointId"_L1, 1000,
         "vpc-endpoint-state=pendingAcceptance,pending,available,rejected,failed"_L1, {}},
        {"aws_vpc_security_group_egress_rule"_L1, "DescribeSecurityGroupRules"_L1, "securityGroupRuleSet"_L1, "securityGroupRuleId"_L1, 1000, {},
         "isEgress=true"_L1},
        {"aws_vpc_security_group_ingress_rule"_L1, "DescribeSecurityGroupRules"_L1, "securityGroupRuleSet"_L1, "securityGroupRuleId"_L1, 1000, {},
         "isEgress=false"_L1},
    };
    return lists;
}

AwsRequest taggedRequest(const TaggedList &list, const QString &key, const QString &value)
{
    AwsRequest request{u"ec2"_s, list.action, {{u"Filter.1.Name"_s, u"tag:"_s + key}, {u"Filter.1.Value.1"_s, value}}};
    const QString further = list.filter;
    if (!further.isEmpty()) {
        request.parameters.append({u"Filter.2.Name"_s, further.section(u'=', 0, 0)});
        const QStringList values = further.section(u'=', 1).split(u',');
        for (qsizetype i = 0; i < values.size(); ++i)
            request.parameters.append({u"Filter.2.Value.%1"_s.arg(i + 1), values[i]});
    }
    return request;
}

Result<Page<TaggedObject>> readTagged(const QByteArray &xml, const TaggedList &list)
{
    const Result<Element> answer = parse(xml, {});
    if (!answer)
        return std::unexpected(answer.error());
    std::vector<const Element *> items;
    if (answer->name != QString(list.action) + u"Response"_s || !collect(*answer, QString(list.set), items))
        return failure(u"aws.answer"_s, tr("the response has no <%1>").arg(list.set));
    const QString only = list.only;
    Page<TaggedObject> page;
    for (const Element *item : items) {
        if (!only.isEmpty() && (*item)[QLatin1StringView(only.section(u'=', 0, 0).toLatin1())].text != only.section(u'=', 1))
            continue;
        TaggedObject object{(*item)[list.id].text, {}};
        if (object.id.isEmpty())
            return failure(u"aws.answer"_s, tr("the response has an entry without <%1>").arg(list.id));
        for (const Element &tag : (*item)["tagSet"_L1].children)
            object.tags.insert(tag["key"_L1].text, tag["value"_L1].text);
        for (const Element &attachment : (*item)["attachmentSet"_L1].children)
            object.goesWithMachine = object.goesWithMachine || attachment["deleteOnTermination"_L1].text == "true"_L1;
        page.items.append(object);
    }
    page.next = (*answer)["nextToken"_L1].text;
    return page;
}

Result<Page<TaggedObject>> readEfsObjects(const QByteArray &json, QLatin1StringView list, QLatin1StringView id)
{
    QJsonObject document;
    const Result<QJsonArray> entries = listIn(json, list, document);
    if (!entries)
        return std::unexpected(entries.error());
    Page<TaggedObject> page;
    for (const QJsonValue &entry : *entries) {
        const QString state = entry["LifeCycleState"_L1].toString();
        if (state != "deleting"_L1 && state != "deleted"_L1)
            page.items.append({entry[id].toString(), tagsIn(entry["Tags"_L1])});
    }
    page.next = document.contains("NextMarker"_L1) ? document["NextMarker"_L1].toString() : document["NextToken"_L1].toString();
    return page;
}

Result<Page<TaggedObject>> readTagIndex(const QByteArray &json)
{
    QJsonObject document;
    const Result<QJsonArray> entries = listIn(json, "ResourceTagMappingList"_L1, document);
    if (!entries)
        return std::unexpected(entries.error());
    Page<TaggedObject> page;
    for (const QJsonValue &entry : *entries)
        page.items.append({entry["ResourceARN"_L1].toString(), tagsIn(entry["Tags"_L1])});
    page.next = document["PaginationToken"_L1].toString();
    return page;
}

Result<Page<VolumeAttachment>> readAttachments(const QByteArray &xml)
{
    const Result<Element> answer = parse(xml, "DescribeVolumesResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    if ((*answer)["volumeSet"_L1].isMissing())
        return failure(u"aws.answer"_s, tr("the response has no <%1>").arg("volumeSet"_L1));
    Page<VolumeAttachment> page;
    for (const Element &volume : (*answer)["volumeSet"_L1].children) {
        for (const Element &one : volume["attachmentSet"_L1].children) {
            if (!one["status"_L1].text.startsWith("detach"_L1))
                page.items.append({volume["volumeId"_L1].text, one["instanceId"_L1].text, one["device"_L1].text});
        }
    }
    page.next = (*answer)["nextToken"_L1].text;
    return page;
}

Result<QStringList> readMountTargets(const QByteArray &json)
{
    QJsonObject document;
    const Result<QJsonArray> entries = listIn(json, "MountTargets"_L1, document);
    if (!entries)
        return std::unexpected(entries.error());
    QStringList ids;
    for (const QJsonValue &entry : *entries) {
        if (!entry["LifeCycleState"_L1].toString().startsWith("delet"_L1))
            ids.append(entry["MountTargetId"_L1].toString());
    }
    return ids;
}

Result<QString> readMountTarget(const QByteArray &json, const QString &subnet)
{
    QJsonObject document;
    const Result<QJsonArray> entries = listIn(json, "MountTargets"_L1, document);
    if (!entries)
        return std::unexpected(entries.error());
    for (const QJsonValue &entry : *entries) {
        const QString state = entry["LifeCycleState"_L1].toString();
        if (entry["SubnetId"_L1].toString() == subnet && state != "deleting"_L1 && state != "deleted"_L1)
            return entry["MountTargetId"_L1].toString();
    }
    return QString();
}

Result<QString> readRouteAssociation(const QByteArray &xml, const QString &table, const QString &other)
{
    const Result<Element> answer = parse(xml, "DescribeRouteTablesResponse"_L1);
    if (!answer)
        return std::unexpected(answer.error());
    if ((*answer)["routeTableSet"_L1].isMissing())
        return failure(u"aws.answer"_s, tr("the response has no <%1>").arg("routeTableSet"_L1));
    for (const Element &item : (*answer)["routeTableSet"_L1].children) {
        for (const Element &tie : item["associationSet"_L1].children) {
            if (item["routeTableId"_L1].text == table && (tie["subnetId"_L1].text == other || tie["gatewayId"_L1].text == other))
                return tie["routeTableAssociationId"_L1].text;
        }
    }
    return QString();
}

} // namespace csis::live
