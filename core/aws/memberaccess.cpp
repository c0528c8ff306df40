// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/memberaccess.h"

#include "core/aws/instanceroot.h"
#include "core/aws/membertags.h"
#include "core/aws/policydocument.h"
#include "core/aws/projecttag.h"
#include "core/base/names.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QJsonObject conditionOn(const QString &test, const QString &key, const QString &value)
{
    return {{test, QJsonObject{{key, value}}}};
}

QJsonObject allOf(QJsonObject first, const QJsonObject &second)
{
    for (auto one = second.begin(); one != second.end(); ++one)
        first.insert(one.key(), one.value());
    return first;
}

QJsonObject denied(QJsonObject statement)
{
    statement.insert("Effect"_L1, u"Deny"_s);
    return statement;
}

QJsonObject deniedExceptOnItsResources(QJsonObject statement)
{
    const QJsonValue resources = statement.take("Resource"_L1);
    statement.insert("NotResource"_L1, resources);
    return denied(statement);
}

} // namespace

Result<MemberAccess> MemberAccess::of(const config::Configuration &configuration, const meta::MetaState &meta,
                                      const QString &name)
{
    MemberAccess access{configuration.user(name), configTag(configuration.forEmission().settings), {}, {}};
    if (!configuration.settings.config.memberTags || access.project.isEmpty())
        return failure(u"member.setting"_s,
                       tr("--member needs tags that list each instance's users. Set `member_tags: true` and "
                          "`csis_config_tag: true` under `config`, and apply."));
    if (!access.user)
        access.user = configuration.user(safeName(name));
    if (!access.user)
        return failure(u"member.unknown"_s,
                       tr("User '%1' is not declared. Use a name from `users`.").arg(name));
    if (!access.user->uid)
        return failure(u"member.no-uid"_s,
                       tr("User '%1' has no `uid`, so no instance's tags can list them. --member is for the "
                          "POSIX accounts that this project manages, not for those of Okta.")
                           .arg(name));
    const Scope scope{.configuration = configuration, .meta = meta};
    for (const InstanceOwner &owner : instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = runtimeOf(configuration, *owner.builder);
        if (!runtime)
            continue;
        InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            const AccountList accounts = views.of(*instance).firstBoot.value_or(FirstBoot()).accounts;
            if (std::ranges::contains(accounts.logins, QString::number(*access.user->uid), &Login::uid))
                access.instances.append(instance);
            else if (accounts.group.isEmpty())
                access.unmanaged.append(instance);
        }
    }
    return access;
}

QJsonObject MemberAccess::policy(const PolicyScope &scope) const
{
    const auto arn = [&](const QString &service, const QString &account, const QString &resource) {
        return u"arn:%1:%2:%3:%4:%5"_s.arg(scope.partition, service, scope.region, account, resource);
    };
    const QString anyInstance = arn(u"ec2"_s, scope.account, u"instance/*"_s);
    const QString anySession = arn(u"ssm"_s, scope.account, u"session/*"_s);
    const QString sshDocument = arn(u"ssm"_s, u"*"_s, u"document/AWS-StartSSHSession"_s);
    const QString ec2Tag = u"aws:ResourceTag/"_s;
    const QString ssmTag = u"ssm:resourceTag/"_s;
    const auto inProject = [&](const QString &tag) {
        return conditionOn(u"StringEquals"_s, tag + projectTag, project);
    };
    const auto isOwn = [&](const QString &tag) {
        const int uid = user->uid.value_or(0);
        return allOf(inProject(tag),
                     conditionOn(u"StringLike"_s, tag + memberTagKey(uid), memberTagPattern(uid)));
    };
    const QJsonObject inRegion = conditionOn(u"StringEquals"_s, u"aws:RequestedRegion"_s, scope.region);
    // Without this, AWS may grant the default document, a shell with sudo, to whoever may use the instance.
    const QJsonObject checksDocument =
        conditionOn(u"BoolIfExists"_s, u"ssm:SessionDocumentAccessCheck"_s, u"true"_s);
    const QJsonArray statements{
        policyStatement("ListInstances", "ec2:DescribeInstances", {u"*"_s}, inRegion),
        policyStatement("StartAndStop", "ec2:StartInstances ec2:StopInstances", {anyInstance}, isOwn(ec2Tag)),
        policyStatement(
            "StartEncrypted", "kms:CreateGrant", {u"*"_s},
            allOf(conditionOn(u"Bool"_s, u"kms:GrantIsForAWSResource"_s, u"true"_s),
                  conditionOn(u"StringLike"_s, u"kms:ViaService"_s, u"ec2.%1.*"_s.arg(scope.region)))),
        policyStatement("ConnectToInstances", "ssm:GetConnectionStatus ssm:StartSession", {anyInstance},
                        allOf(isOwn(ssmTag), checksDocument)),
        // A document has no tags, so it needs a statement of its own.
        policyStatement("ConnectWithSsh", "ssm:StartSession", {sshDocument}, checksDocument),
        // A channel opens only with the token that StartSession returns.
        policyStatement("OpenChannels", "ssmmessages:OpenDataChannel", {u"*"_s}, inRegion),
        policyStatement(
            "OwnSessions", "ssm:ResumeSession ssm:TerminateSession", {anySession},
            conditionOn(u"StringEquals"_s, ssmTag + u"aws:ssmmessages:session-id"_s, u"${aws:userid}"_s)),
        deniedExceptOnItsResources(
            policyStatement("DenyOtherSessions", "ssm:StartSession", {anyInstance, sshDocument}, inRegion)),
        denied(policyStatement("DenyCommands", "ssm:SendCommand", {anyInstance}, inProject(ssmTag))),
        denied(policyStatement("DenyChanges",
                               "ec2-instance-connect:SendSSHPublicKey ec2:CreateTags ec2:DeleteTags "
                               "ec2:ModifyInstanceAttribute",
                               {anyInstance}, inProject(ec2Tag)))};
    return policyDocument(statements);
}

QStringList MemberAccess::notes() const
{
    QStringList names;
    for (const model::Instance *instance : unmanaged)
        names.append(instance->name);
    if (names.isEmpty())
        return {};
    return {tr("No member can use these instances, because this project does not manage their users' "
               "accounts, as with Okta or an image that was baked elsewhere: %1")
                .arg(names.join(u", "_s))};
}

} // namespace csis::aws
