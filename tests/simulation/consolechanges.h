// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/deployed/resourcekind.h"
#include "tests/simulation/account.h"

#include <QDirIterator>

// A project with most kinds of resources, and what somebody could do to them in the AWS console.
namespace csis::test {

using namespace Qt::StringLiterals;

/// One attribute of one resource, or without an attribute its deletion.
struct ConsoleChange
{
    QString type;
    QJsonObject resource;
    QString attribute;
    QJsonValue value;

    QByteArray name() const { return QString(type + u' ' + attribute).toUtf8(); }
    auto make() const
    {
        const QString id = resource[u"id"].toString();
        // The simulation keeps what a run has added to a bucket's policy apart from that resource.
        const QString bucket = type == "aws_s3_bucket_policy"_L1 ? resource[u"bucket"].toString() : u"none"_s;
        const QJsonObject added = SimulatedAccount().find(u"bucket_policy"_s, bucket);
        SimulatedAccount().put(u"bucket_policy"_s, bucket, {});
        attribute.isEmpty() ? SimulatedAccount().put(type, id, {})
                            : SimulatedAccount().set(type, id, attribute, value);
        return qScopeGuard([=, this] {
            SimulatedAccount().put(type, id, resource);
            SimulatedAccount().put(u"bucket_policy"_s, bucket, added);
        });
    }
};

inline QByteArray projectOfEveryKind()
{
    return R"(defaults: 2
id: lab
region: us-east-2
state: s3
account_id: '123456789012'
users:
  - {name: owner, admin: true, public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAtxDJHRPDui7bWMs6y1zeIJpG]}
storages:
  - {name: data, backup: true}
  - {name: shared, type: efs, backup: true}
  - {name: files, type: s3, bucket_name: lab-files, backup: true, public_read: true}
instances:
  - {name: web, ssh_from: [192.0.2.0/24], schedule: {stop: '18:00', time_zone: UTC}, storages: [data, shared, files]}
  - {name: other}
)";
}

inline QJsonArray openToAll(const QJsonObject &group)
{
    return group[u"ingress"].toArray() + QJsonObject{{u"protocol"_s, u"tcp"_s},
                                                     {u"from_port"_s, 22},
                                                     {u"to_port"_s, 22},
                                                     {u"cidr_blocks"_s, QJsonArray{u"0.0.0.0/0"_s}}};
}

inline QList<ConsoleChange> possibleChanges()
{
    const QJsonObject byType = QJsonDocument::fromJson(R"json({
            "aws_instance": {"instance_type": "m5.xlarge", "iam_instance_profile": "admin", "vpc_security_group_ids": ["sg-other"],
                "instance_initiated_shutdown_behavior": "terminate",
                "metadata_options": [{"http_endpoint": "enabled", "http_tokens": "optional", "http_put_response_hop_limit": null}]},
            "aws_ebs_volume": {"size": 900},
            "aws_eip": {"instance": ""},
            "aws_scheduler_schedule": {"state": "DISABLED", "schedule_expression": "rate(1 day)"},
            "aws_ssm_parameter": {"value": "1 0 dXNlciBldmU="},
            "aws_dlm_lifecycle_policy": {"state": "DISABLED", "execution_role_arn": "role/other"},
            "aws_efs_file_system": {"throughput_mode": "provisioned", "lifecycle_policy": [{"transition_to_ia": "AFTER_1_DAY"}]},
            "aws_efs_mount_target": {"security_groups": ["sg-other"]},
            "aws_efs_backup_policy": {"backup_policy": [{"status": "DISABLED"}]},
            "aws_efs_file_system_policy": {"policy": "{\"Statement\": []}"},
            "aws_s3_bucket_ownership_controls": {"rule": [{"object_ownership": "ObjectWriter"}]},
            "aws_s3_bucket_public_access_block": {"block_public_policy": false},
            "aws_s3_bucket_lifecycle_configuration": {"rule": [{"id": "all", "status": "Enabled", "expiration": [{"days": 1}]}]}})json")
                                   .object();
    QList<ConsoleChange> changes;
    for (const deployed::ResourceKind &kind : deployed::ResourceKind::all()) {
        for (const QJsonObject &one :
             kind.type.startsWith("aws_"_L1) ? SimulatedAccount().all(kind.type) : QList<QJsonObject>()) {
            changes.append({kind.type, one, {}, {}});
            if (QJsonObject tags = one[u"tags"].toObject(); !tags.isEmpty()) {
                tags.insert(u"Owner"_s, u"ann"_s);
                changes.append({kind.type, one, u"tags"_s, tags});
            }
            if (kind.type == "aws_security_group"_L1)
                changes.append({kind.type, one, u"ingress"_s, openToAll(one)});
            for (const QString &attribute : byType[kind.type].toObject().keys())
                changes.append({kind.type, one, attribute, byType[kind.type][attribute]});
        }
    }
    return changes;
}

/// Those of the HCL files in and below a folder.
inline QSet<QString> resourceTypesIn(const QString &folder)
{
    static const QRegularExpression block(uR"re((?m)^resource "(\w+)")re"_s);
    QSet<QString> types;
    for (QDirIterator file(folder, {u"*.tf"_s}, QDir::Files, QDirIterator::Subdirectories); file.hasNext();) {
        for (const auto &match : block.globalMatch(QString::fromUtf8(fileBytes(file.next()))))
            types.insert(match.captured(1));
    }
    return types;
}

} // namespace csis::test
