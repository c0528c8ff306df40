// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The kinds of resources that instances have.
#include "core/aws/portrules.h"
#include "core/base/settingchange.h"
#include "core/deployed/resourcekind.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::deployed {
namespace {

/// The paths within a rule of a security group.
struct RuleForm
{
    QStringView protocol;
    QStringView first;
    QStringView last;
    QList<QStringView> peers;
};

// One entry for each port range and peer, which begins with the ports.
QString ruleList(const QJsonValue &group, QStringView rules, const RuleForm &form)
{
    QJsonArray entries;
    for (const QJsonValue rule : valuesAt(group, rules)) {
        const QString protocol = textAt(rule, form.protocol);
        const QString ports =
            aws::portsOfRule(protocol, textAt(rule, form.first).toInt(), textAt(rule, form.last).toInt()) +
            (protocol == "-1"_L1 ? u" (all protocols) for "_s : u" for "_s);
        for (const QStringView path : form.peers) {
            for (const QJsonValue peer : valuesAt(rule, path)) // a state can put an account before a group
                entries.append(ports + (path == u"security_groups" ? asName({peer}) : peer.toString()));
        }
        if (rule["self"_L1].toBool())
            entries.append(ports + textAt(group, u"id"));
    }
    return asList(entries);
}

template<bool IsIngress> QString rulesInState(const QJsonArray &group)
{
    return ruleList(group.at(0), IsIngress ? QStringView(u"ingress") : u"egress",
                    {u"protocol",
                     u"from_port",
                     u"to_port",
                     {u"cidr_blocks", u"ipv6_cidr_blocks", u"prefix_list_ids", u"security_groups"}});
}

template<bool IsIngress> QString rulesInAws(const QJsonArray &group)
{
    return ruleList(group.at(0), IsIngress ? QStringView(u"ipPermissions.item") : u"ipPermissionsEgress.item",
                    {u"ipProtocol",
                     u"fromPort",
                     u"toPort",
                     {u"ipRanges.item.cidrIp", u"ipv6Ranges.item.cidrIpv6",
                      u"prefixListIds.item.prefixListId", u"groups.item.groupId"}});
}

Found withRootVolume(Account &account, QJsonObject instance)
{
    for (const QJsonValue device : valuesAt(instance, u"blockDeviceMapping.item")) {
        if (textAt(device, u"deviceName") != textAt(instance, u"rootDeviceName"))
            continue;
        Found volume = account.listed(*ResourceKind::of(u"aws_ebs_volume"), textAt(device, u"ebs.volumeId"));
        if (!volume)
            return volume;
        if (*volume)
            instance.insert("rootVolume"_L1, **volume);
    }
    return instance;
}

Found withShutdownBehavior(Account &account, const QString &id, QJsonObject instance)
{
    return withDetails(
        account,
        live::queryCall({u"ec2"_s,
                         u"DescribeInstanceAttribute"_s,
                         {{u"InstanceId"_s, id}, {u"Attribute"_s, u"instanceInitiatedShutdownBehavior"_s}}}),
        std::move(instance));
}

QList<cost::CostLine> instanceCharges(const QJsonObject &instance)
{
    const bool isStopped = textAt(instance, u"instanceState.name").startsWith("stop"_L1);
    return {{cost::Meter::Instance, textAt(instance, u"instanceType"), isStopped ? 0 : cost::hoursPerMonth}};
}

Found readParameter(Account &account, const QString &name, QJsonObject /*entry*/)
{
    const auto call = [](const QString &action, const QJsonObject &request) {
        return live::jsonCall(u"ssm"_s, u"AmazonSSM."_s + action, QJsonDocument(request).toJson());
    };
    Found parameter = account.ask(call(u"GetParameter"_s, {{u"Name"_s, name}}));
    if (!parameter || !*parameter)
        return parameter;
    return withDetails(
        account,
        call(u"ListTagsForResource"_s, {{u"ResourceType"_s, u"Parameter"_s}, {u"ResourceId"_s, name}}),
        **parameter);
}

Found readSchedule(Account &account, const QString &name, QJsonObject /*entry*/)
{
    return account.ask(getCall(u"scheduler"_s, u"schedules/"_s + name));
}

QList<cost::CostLine> addressCharges(const QJsonObject & /*entry*/)
{
    return {{cost::Meter::FixedAddress, {}, cost::hoursPerMonth}};
}

} // namespace

QList<ResourceKind> computeKinds()
{
    const QString tags = u"tagSet.item"_s;
    const std::pair pageSize{u"MaxResults"_s, u"500"_s};
    return {
        {.type = u"aws_instance"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the instance"),
         .role = ResourceKind::Role::Item,
         .fields = {{u"security_groups"_s, u"vpc_security_group_ids"_s, u"groupSet.item.groupId"_s, asList},
                    {u"instance_profile"_s, u"iam_instance_profile"_s, u"iamInstanceProfile.arn"_s, asName},
                    {u"http_endpoint"_s, u"metadata_options.http_endpoint"_s,
                     u"metadataOptions.httpEndpoint"_s},
                    {u"http_tokens"_s, u"metadata_options.http_tokens"_s, u"metadataOptions.httpTokens"_s},
                    {u"hop_limit"_s, u"metadata_options.http_put_response_hop_limit"_s,
                     u"metadataOptions.httpPutResponseHopLimit"_s},
                    {.key = u"root_volume_size"_s,
                     .inState = u"root_block_device.volume_size"_s,
                     .inAws = u"rootVolume.size"_s,
                     .isDetail = true},
                    {.key = u"shutdown_behavior"_s,
                     .inState = u"instance_initiated_shutdown_behavior"_s,
                     .inAws = u"instanceInitiatedShutdownBehavior.value"_s,
                     .isDetail = true}},
         .refreshed = {u"instance_state"_s, u"public_ip"_s, u"public_dns"_s, u"associate_public_ip_address"_s,
                       u"ebs_block_device"_s, u"disable_api_termination"_s},
         .listing = Listing{{u"ec2"_s, u"DescribeInstances"_s, {pageSize}},
                            u"reservationSet.item.instancesSet.item"_s,
                            {u"instanceId"_s}},
         .read = withShutdownBehavior,
         .join = withRootVolume,
         .state = u"instanceState.name"_s,
         .tags = tags,
         .charges = instanceCharges,
         .billedAs = u"instance"_s},
        {.type = u"aws_volume_attachment"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the attachment of a volume"),
         .id = {u"device_name"_s, u"volume_id"_s, u"instance_id"_s},
         .listing = Listing{{u"ec2"_s, u"DescribeVolumes"_s, {pageSize}},
                            u"volumeSet.item.attachmentSet.item"_s,
                            {u"device"_s, u"volumeId"_s, u"instanceId"_s}},
         .state = u"status"_s},
        {.type = u"aws_security_group"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the security group"),
         .fields = {{u"ingress"_s, {}, {}, rulesInState<true>, rulesInAws<true>},
                    {u"egress"_s, {}, {}, rulesInState<false>, rulesInAws<false>}},
         .keys = {u"ssh_from"_s, u"internal_ports"_s},
         .listing = Listing{{u"ec2"_s, u"DescribeSecurityGroups"_s, {}},
                            u"securityGroupInfo.item"_s,
                            {u"groupId"_s}},
         .tags = tags},
        {.type = u"aws_eip"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the fixed address"),
         .fields = {{u"address"_s, u"public_ip"_s, u"publicIp"_s},
                    {u"instance"_s, u"instance"_s, u"instanceId"_s}},
         .listing =
             Listing{{u"ec2"_s, u"DescribeAddresses"_s, {}}, u"addressesSet.item"_s, {u"allocationId"_s}},
         .tags = tags,
         .charges = addressCharges,
         .billedAs = u"address"_s},
        {.type = u"aws_scheduler_schedule"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the schedule"),
         .id = {u"name"_s},
         .fields = {{u"state"_s, u"state"_s, u"State"_s},
                    {u"expression"_s, u"schedule_expression"_s, u"ScheduleExpression"_s},
                    {u"time_zone"_s, u"schedule_expression_timezone"_s, u"ScheduleExpressionTimezone"_s},
                    {u"action"_s, u"target.arn"_s, u"Target.Arn"_s},
                    {u"role"_s, u"target.role_arn"_s, u"Target.RoleArn"_s, asName},
                    {u"input"_s, u"target.input"_s, u"Target.Input"_s, asPolicy}},
         .keys = {u"schedule"_s},
         .read = readSchedule},
        {.type = u"aws_ssm_parameter"_s,
         .noun = QT_TRANSLATE_NOOP("csis::deployed", "the published list of accounts"),
         .id = {u"name"_s},
         .fields = {{u"value"_s, u"value"_s, u"Parameter.Value"_s, asDigest}},
         .read = readParameter,
         .tags = u"TagList"_s}};
}

} // namespace csis::deployed
