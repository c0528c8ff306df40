// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/simulation/provider.h"
#include "tests/simulation/account.h"

using namespace Qt::StringLiterals;

namespace csis::test {
namespace {

QJsonObject parsed(const QString &json)
{
    return QJsonDocument::fromJson(json.toUtf8()).object();
}

// An argument that is null leaves the attribute as it is.
QJsonObject overlaid(QJsonObject attributes, const QJsonObject &arguments)
{
    for (const QString &key : arguments.keys()) {
        if (key == "root_block_device"_L1)
            attributes.insert(
                key, QJsonArray{overlaid(attributes.value(key)[0].toObject(), arguments[key][0].toObject())});
        else if (!arguments[key].isNull() || !attributes.contains(key))
            attributes.insert(key, arguments[key]);
    }
    return attributes;
}

QJsonObject computedAttributes(const ConfiguredResource &resource)
{
    static const QString byType = uR"({
        "aws_instance": {"id": "i-@", "instance_state": "running", "availability_zone": "us-east-2a", "private_ip": "10.0.0.9",
            "private_dns": "ip-10-0-0-9.internal", "instance_initiated_shutdown_behavior": "stop",
            "root_block_device": [{"volume_id": "vol-@", "volume_size": 8, "volume_type": "gp3"}]},
        "aws_ebs_volume": {"id": "vol-@", "iops": 3000, "throughput": 125, "snapshot_id": ""},
        "aws_efs_file_system": {"id": "fs-@"},
        "aws_efs_access_point": {"id": "fsap-@", "file_system_arn": "arn:aws:elasticfilesystem:simulated"},
        "aws_scheduler_schedule": {"state": "ENABLED"},
        "aws_dlm_lifecycle_policy": {"state": "ENABLED"},
        "aws_eip": {"id": "eipalloc-@", "public_ip": "203.0.113.5"},
        "aws_security_group": {"id": "sg-@"}})"_s;
    // A real plan does not know the ID, so planning twice must not give two.
    const size_t hash = qHashMulti(0, resource.address, SimulatedAccount().all(u"apply"_s).size());
    const QString number = u"%1"_s.arg(hash, 17, 16, QChar(u'0'));
    QJsonObject attributes =
        overlaid({{u"id"_s, resource.type == "aws_s3_bucket"_L1 ? resource.arguments[u"bucket"] : number},
                  {u"arn"_s, u"arn:aws:simulated:"_s + number}},
                 parsed(QString(byType).replace(u'@', number)).value(resource.type).toObject());
    if (resource.type == "aws_instance"_L1)
        attributes.insert("public_ip"_L1, resource.arguments[u"associate_public_ip_address"].toBool()
                                              ? u"192.0.2.9"_s
                                              : u""_s);
    if (const QString zone = resource.arguments[u"subnet_id"].toString().section(u"-default"_s, 1);
        !zone.isEmpty())
        attributes.insert("availability_zone"_L1, zone);
    return attributes;
}

} // namespace

QJsonObject readDataSource(const ConfiguredResource &source)
{
    if (source.type == "aws_default_tags"_L1) // the simulation does not configure its provider
        return {{u"tags"_s, QJsonObject()}};
    if (source.type == "aws_ebs_snapshot"_L1)
        return SimulatedAccount().named(source.type, source.arguments[u"filter"][0][u"values"][0].toString());
    QJsonObject known = parsed(
        uR"({"account_id": "123456789012", "partition": "aws", "vpc_id": "vpc-default", "arn": "arn:aws:simulated",
        "availability_zone": "us-east-2a", "cidr_block": "10.0.0.0/16"})"_s);
    known.insert("id"_L1, source.type.section(u'_', 1) + u"-default"_s +
                              source.arguments[u"availability_zone"].toString());
    return overlaid(known, source.arguments);
}

QJsonObject plannedAttributes(const ConfiguredResource &resource, const QJsonObject &before)
{
    QJsonObject arguments = resource.arguments;
    if (before.isEmpty())
        return overlaid(computedAttributes(resource), arguments);
    for (const QString &name : resource.ignored)
        arguments.remove(name);
    return resource.ignored.contains("all"_L1) ? before : overlaid(before, arguments);
}

QStringList forcesReplacement(const QString &type, const QJsonObject &before, const QJsonObject &after)
{
    QStringList names = u"ami subnet_id availability_zone encrypted performance_mode bucket instance_id "
                        u"volume_id device_name "
                        "file_system_id root_directory vpc_id"_s.split(u' ');
    if (type == "aws_ssm_parameter"_L1 || type == "aws_scheduler_schedule"_L1)
        names.append(u"name"_s);
    names.removeIf([&](const QString &name) { return before[name] == after[name]; });
    return names;
}

} // namespace csis::test
