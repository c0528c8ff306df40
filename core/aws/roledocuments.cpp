// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/roledocuments.h"

#include "core/aws/grantpolicies.h"
#include "core/aws/policydocument.h"
#include "core/aws/serviceroles.h"
#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QJsonObject conditionOn(const QString &test, const QString &key, const QJsonValue &value)
{
    return {{test, QJsonObject{{key, value}}}};
}

QJsonObject trustPolicy(const QString &service, const QString &account = {})
{
    QJsonObject statement{
        {u"Effect"_s, u"Allow"_s},
        {u"Action"_s, u"sts:AssumeRole"_s},
        {u"Principal"_s, QJsonObject{{u"Service"_s, QString(service + u".amazonaws.com"_s)}}}};
    if (!account.isEmpty())
        statement.insert("Condition"_L1, conditionOn(u"StringEquals"_s, u"aws:SourceAccount"_s, account));
    return policyDocument({statement});
}

QJsonObject schedulesPolicy(const QString &role, const QString &instances, const QString &region)
{
    QJsonObject viaEc2 = conditionOn(u"StringLike"_s, u"kms:ViaService"_s, u"ec2.%1.*"_s.arg(region));
    viaEc2.insert("Bool"_L1, QJsonObject{{u"kms:GrantIsForAWSResource"_s, u"true"_s}});
    return policyDocument(
        {policyStatement("Power", "ec2:StartInstances ec2:StopInstances", {instances},
                         conditionOn(u"StringEquals"_s, u"aws:ResourceTag/csis_schedule"_s, role)),
         policyStatement("VolumeKey", "kms:CreateGrant", {u"*"_s}, viaEc2)});
}

} // namespace

QJsonObject accessPolicy(const model::Access &access, const QString &partition)
{
    const QString s3 = u"arn:%1:s3:::"_s.arg(partition);
    QJsonArray statements;
    QMap<QString, QStringList> prefixes;
    const auto allow = [&](const char *id, const char *actions, QStringList urls) {
        for (QString &url : urls) {
            const QString objects = model::s3Location(url) + u"/*"_s;
            prefixes[objects.section(u'/', 0, 0)].append(objects.section(u'/', 1));
            url = s3 + objects;
        }
        urls.removeDuplicates();
        if (!urls.isEmpty())
            statements.append(policyStatement(id, actions, urls));
    };
    allow("Read", "s3:GetObject", access.read);
    allow("Write", "s3:AbortMultipartUpload s3:DeleteObject s3:GetObject s3:GetObjectVersion s3:PutObject",
          access.write);
    for (const auto &[bucket, patterns] : prefixes.asKeyValueRange()) {
        const QByteArray id = "List" + QByteArray::number(statements.size());
        statements.append(policyStatement(
            id.constData(), "s3:ListBucket s3:ListBucketVersions", {s3 + bucket},
            patterns.contains(u"*"_s)
                ? QJsonObject()
                : conditionOn(u"StringLike"_s, u"s3:prefix"_s, QJsonArray::fromStringList(patterns))));
    }
    return statements.isEmpty() ? QJsonObject() : policyDocument(statements);
}

QString boundaryMark(const QString &arn)
{
    return u"csis_boundary_"_s + sha256Hex(arn.toUtf8()).left(12);
}

QString policyMark(const QString &arn)
{
    return u"csis_attached_"_s + sha256Hex(arn.toUtf8()).left(12);
}

QJsonArray roleDocuments(const BootstrapInputs &needs, const model::AwsRuntime &runtime,
                         const QString &partition)
{
    const QString account = runtime.accountId.isEmpty() ? u"*"_s : runtime.accountId;
    const QString ofAws = u"arn:%1:iam::aws:policy/"_s.arg(partition);
    QJsonArray roles;
    const auto add = [&](const QString &name, const QJsonObject &trust, const QStringList &managed,
                         const QJsonObject &own) {
        roles.append(QJsonObject{{u"name"_s, name},
                                 {u"instance_profile"_s, needs.instanceProfiles.contains(name)},
                                 {u"trust_policy"_s, trust},
                                 {u"managed_policies"_s, QJsonArray::fromStringList(managed)},
                                 {u"inline_policy"_s, own.isEmpty() ? QJsonValue() : own}});
    };
    for (const auto &[name, locations] : needs.instanceProfiles.asKeyValueRange()) {
        model::Access access = needs.access.value(name);
        for (const QString &location : locations)
            access.write.append(u"s3://"_s + location);
        for (const QString &bucket : needs.readableBuckets.value(name))
            access.read.append(u"s3://"_s + bucket);
        QJsonArray statements = accessPolicy(access, partition).value("Statement"_L1).toArray();
        const QString parameters = u"arn:%1:ssm:*:%2:parameter/csis/%3/*"_s.arg(partition, account, name);
        statements.prepend(policyStatement("Parameters", "ssm:GetParameter ssm:GetParameters", {parameters}));
        statements.append(otherInstancesStatement(parameters));
        add(name, trustPolicy(u"ec2"_s),
            access.policies << ofAws + u"AmazonSSMManagedEC2InstanceDefaultPolicy"_s,
            policyDocument(statements));
    }
    for (const auto &[name, purpose] : needs.serviceRoles.asKeyValueRange()) {
        if (purpose == backupsPurpose)
            add(name, trustPolicy(u"dlm"_s, runtime.accountId),
                {ofAws + u"service-role/AWSDataLifecycleManagerServiceRole"_s}, {});
        else
            add(name, trustPolicy(u"scheduler"_s, runtime.accountId), {},
                schedulesPolicy(name,
                                u"arn:%1:ec2:%2:%3:instance/*"_s.arg(partition, runtime.region, account),
                                runtime.region));
    }
    return roles;
}

} // namespace csis::aws
