// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/rolepolicies.h"

#include "core/aws/projecttag.h"
#include "core/aws/roledocuments.h"
#include "core/aws/serviceroles.h"
#include "core/base/remedies.h"
#include "core/live/awstables.h"
#include "workers/cloud/say.h"
#include "workers/process/hints.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

Result<live::Element> askAboutRole(const AwsClient &client, const QString &action, const QString &role,
                                   const QString &policy = {})
{
    live::AwsRequest request{u"iam"_s, action, {{u"RoleName"_s, role}}};
    if (!policy.isEmpty())
        request.parameters.append({u"PolicyName"_s, policy});
    const Result<live::Element> answer = client.query(request);
    if (!answer && answer.error().code == "NoSuchEntity"_L1)
        return live::Element();
    return answer;
}

// Empty if the role does not have that inline policy.
Result<QJsonArray> statementsOf(const AwsClient &client, const QString &role, const QString &policy)
{
    return askAboutRole(client, u"GetRolePolicy"_s, role, policy).transform([](const live::Element &answer) {
        const QByteArray encoded = answer["GetRolePolicyResult"_L1]["PolicyDocument"_L1].text.toUtf8();
        return QJsonDocument::fromJson(QByteArray::fromPercentEncoding(encoded))["Statement"_L1].toArray();
    });
}

// As `bucket` or `bucket/prefix`.
QStringList locationsIn(const QJsonArray &statements)
{
    QStringList locations;
    for (const QJsonValue statement : statements) {
        for (const QString &arn : statement["Resource"_L1].toVariant().toStringList()) {
            if (arn.endsWith("/*"_L1))
                locations.append(arn.section(u":::"_s, 1).chopped(2));
        }
    }
    return locations;
}

// The provider does not rewrite a policy that differs only in its order.
QSet<QString> grantsIn(const QJsonArray &statements)
{
    QSet<QString> grants;
    for (const QJsonValue statement : statements) {
        for (const QString &location : locationsIn({statement}))
            grants.insert(statement["Sid"_L1].toString() + u' ' + location);
    }
    return grants;
}

/// Compares one role with what tfmodules/aws_bootstrap would give it.
struct RoleComparison
{
    const AwsClient &client;
    QString role;
    QStringList lacking = {};
    QStringList surplus = {};
    QStringList outdated = {}; ///< keys
    model::Access granted = {};

    Result<void> compareSettings(const Role &found, const aws::BootstrapInputs &needs)
    {
        if (found.boundaryFor(needs.boundary).arn != found.boundary)
            outdated.append(u"`permissions_boundary`"_s);
        live::AwsTags tags = found.tags;
        tags.insert(needs.tags);
        if (tags != found.tags)
            outdated.append(u"`tags`"_s);
        if (!needs.instanceProfiles.contains(role))
            return {};
        if (!needs.budget && found.tags.contains(aws::budgetMark))
            outdated.append(u"`budget_email`"_s);
        const model::Access access = needs.access.value(role);
        Result<QStringList> attached = attachedPolicies(client, role);
        const Result<QJsonArray> statements = statementsOf(client, role, u"csis-access"_s);
        if (!attached || !statements)
            return std::unexpected(attached ? statements.error() : attached.error());
        attached->removeIf([&](const QString &arn) { return !found.tags.contains(aws::policyMark(arn)); });
        granted.policies = *attached;
        for (const QJsonValue statement : *statements) {
            for (const QString &location : locationsIn({statement}))
                (statement["Sid"_L1] == "Write"_L1 ? granted.write : granted.read)
                    .append(u"s3://"_s + location);
        }
        const QJsonObject wanted = aws::accessPolicy(access, live::partitionOf(client.region()));
        if (!std::ranges::is_permutation(*attached, access.policies) ||
            grantsIn(*statements) != grantsIn(wanted["Statement"_L1].toArray()))
            outdated.append(u"`access`"_s);
        return {};
    }

    Result<void> requireInline(const QString &policy)
    {
        return statementsOf(client, role, policy).transform([&](const QJsonArray &statements) {
            if (statements.isEmpty())
                lacking.append(tr("the policy %1").arg(policy));
        });
    }

    void requireAmong(const QStringList &attached, const QString &policy)
    {
        if (attached.filter(u'/' + policy).isEmpty())
            lacking.append(tr("the policy %1").arg(policy));
    }

    Result<void> compareService(const QString &purpose)
    {
        if (purpose != aws::backupsPurpose)
            return requireInline(u"csis-"_s + purpose);
        return attachedPolicies(client, role).transform([this](const QStringList &attached) {
            requireAmong(attached, u"AWSDataLifecycleManagerServiceRole"_s);
        });
    }

    Result<void> compareInstance(const QStringList &locations)
    {
        return attachedPolicies(client, role)
            .and_then([this](const QStringList &attached) -> Result<void> {
                if (!attached.filter(u"/AmazonSSMManagedInstanceCore"_s).isEmpty()) // it covers both
                    return {};
                requireAmong(attached, u"AmazonSSMManagedEC2InstanceDefaultPolicy"_s);
                return requireInline(u"csis-parameters"_s);
            })
            .and_then([this] { return statementsOf(client, role, u"csis-buckets"_s); })
            .transform([&](const QJsonArray &statements) {
                surplus = locationsIn(statements);
                for (const QString &location : locations) {
                    if (surplus.removeAll(location) == 0)
                        lacking.append(tr("access to s3://%1").arg(location));
                }
            });
    }
};

} // namespace

Result<Role> findRole(const AwsClient &client, const QString &name)
{
    return askAboutRole(client, u"GetRole"_s, name).transform([](const live::Element &answer) {
        const live::Element &found = answer["GetRoleResult"_L1]["Role"_L1];
        Role role{{}, found["PermissionsBoundary"_L1]["PermissionsBoundaryArn"_L1].text, !found.isMissing()};
        for (const live::Element &tag : found["Tags"_L1].children)
            role.tags.insert(tag["Key"_L1].text, tag["Value"_L1].text);
        return role;
    });
}

aws::Boundary Role::boundaryFor(const QString &declared) const
{
    const bool isForeign = !boundary.isEmpty() && !tags.contains(aws::boundaryMark(boundary));
    return {isForeign ? boundary : declared, !isForeign};
}

Result<QStringList> attachedPolicies(const AwsClient &client, const QString &role)
{
    return askAboutRole(client, u"ListAttachedRolePolicies"_s, role)
        .transform([](const live::Element &answer) {
            QStringList arns;
            for (const live::Element &policy :
                 answer["ListAttachedRolePoliciesResult"_L1]["AttachedPolicies"_L1].children)
                arns.append(policy["PolicyArn"_L1].text);
            return arns;
        });
}

Result<live::Readiness> compareRoles(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    QList<live::Shortfall> found;
    live::RoleFacts facts;
    for (const QString &name : needs.instanceProfiles.keys() + needs.serviceRoles.keys()) {
        RoleComparison role{client, name};
        const Result<void> compared =
            findRole(client, name).and_then([&](const Role &existing) -> Result<void> {
                const live::AwsTags &tags = existing.tags;
                if (tags.value(aws::bootstrapTag) != needs.runtime ||
                    !needs.projectTags.contains(aws::projectTagValue(tags.value(aws::projectTag)))) {
                    (existing.exists ? facts.foreign : facts.absent).append(name);
                    if (needs.access.contains(name) && existing.exists)
                        found.append({live::Shortfall::Kind::ForeignRole,
                                      tr("`access` does not change the role %1, which `bootstrap` did not "
                                         "create. Give its owner the output of `%2`.")
                                          .arg(name, process::mention(Remedies::rolePolicies())),
                                      true,
                                      {tr("`access` does not change the role %1, which this project did not "
                                          "create. Give its owner the policy.")
                                           .arg(name),
                                       {Remedies::rolePolicies()}}});
                    return {};
                }
                if (Result<void> read = role.compareSettings(existing, needs); !read)
                    return read;
                if (needs.instanceProfiles.contains(name))
                    facts.access.insert(name, role.granted);
                return needs.serviceRoles.contains(name)
                           ? role.compareService(needs.serviceRoles[name])
                           : role.compareInstance(needs.instanceProfiles[name] + needs.readableBuckets[name]);
            });
        if (!compared && role.lacking.isEmpty())
            return std::unexpected(compared.error());
        if (!role.lacking.isEmpty())
            found.append(
                {live::Shortfall::Kind::Role,
                 tr("The role %1 lacks %2. Run `%3`.")
                     .arg(name, role.lacking.join(u", "_s), process::mention(Remedies::prepareAccount())),
                 false,
                 {tr("The role %1 lacks %2.").arg(name, role.lacking.join(u", "_s))},
                 name});
        if (!role.outdated.isEmpty())
            found.append(
                {live::Shortfall::Kind::RoleSettings,
                 tr("The role %1 does not match %2. Run `%3`.")
                     .arg(name, role.outdated.join(u", "_s), process::mention(Remedies::prepareAccount())),
                 false,
                 {tr("The role %1 does not match %2.").arg(name, role.outdated.join(u", "_s))},
                 name});
        if (!role.surplus.isEmpty())
            found.append(
                {live::Shortfall::Kind::Role,
                 tr("The role %1 still has access to s3://%2. Run `%3` to take it away.")
                     .arg(name, role.surplus.join(u", s3://"_s),
                          process::mention(Remedies::prepareAccount())),
                 true,
                 {tr("The role %1 still has access to s3://%2.").arg(name, role.surplus.join(u", s3://"_s))},
                 name});
    }
    return live::Readiness{.shortfalls = found, .roles = facts};
}

QList<live::Shortfall> unreadRoleShortfalls(const aws::BootstrapInputs &needs)
{
    QList<live::Shortfall> found;
    const auto warn = [&found](const QString &key) {
        found.append({live::Shortfall::Kind::ForeignRole,
                      tr("The instance role cannot be read, so `%1` may not be in effect.").arg(key), true});
    };
    if (!needs.access.isEmpty())
        warn(u"access"_s);
    if (!needs.boundary.isEmpty())
        warn(u"permissions_boundary"_s);
    return found;
}

} // namespace csis::cloud
