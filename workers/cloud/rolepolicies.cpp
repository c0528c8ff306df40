// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/rolepolicies.h"

#include "core/aws/grantpolicies.h"
#include "core/aws/projecttag.h"
#include "core/aws/roledocuments.h"
#include "core/aws/serviceroles.h"
#include "core/base/remedies.h"
#include "core/live/awstables.h"
#include "workers/cloud/requests.h"
#include "workers/cloud/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

#include <future>
#include <list>
#include <ranges>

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

// The profile of the project's own role has the same name.
Result<bool> profileHasRole(const AwsClient &client, const QString &name)
{
    const auto answer = client.query({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, name}}});
    if (!answer && answer.error().code == "NoSuchEntity"_L1)
        return false;
    return answer.transform([](const live::Element &found) {
        return !found["GetInstanceProfileResult"_L1]["InstanceProfile"_L1]["Roles"_L1].children.empty();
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

/// What IAM says about one role. The requests are sent at once, because each takes its time.
struct RoleContents
{
    RoleContents(const AwsClient &client, const QString &role, const QStringList &policies, bool hasProfile)
        : attached(std::async(std::launch::async, attachedPolicies, std::cref(client), role))
    {
        for (const QString &policy : policies)
            statements.insert(policy,
                              std::async(std::launch::async, statementsOf, std::cref(client), role, policy));
        if (hasProfile)
            isInProfile = std::async(std::launch::async, profileHasRole, std::cref(client), role);
    }

    std::shared_future<Result<QStringList>> attached;
    QMap<QString, std::shared_future<Result<QJsonArray>>> statements; ///< by inline policy
    std::shared_future<Result<bool>> isInProfile;
};

/// Compares one role with what tfmodules/aws_bootstrap would give it.
struct RoleComparison
{
    const AwsClient &client;
    QString role;
    std::optional<RoleContents> contents = {};
    bool exists = false;
    bool isOwn = false;
    bool hasFormerTag = false;
    bool sharesParameters = false;
    QStringList lacking = {};
    QStringList surplus = {};
    QStringList outdated = {}; ///< keys
    model::Access granted = {};

    Result<void> compare(const aws::BootstrapInputs &needs)
    {
        const Result<Role> found = findRole(client, role);
        exists = found && found->exists;
        isOwn = found && needs.hasCreated(found->tags);
        if (!isOwn)
            return found.transform([](const Role &) {});
        hasFormerTag =
            aws::projectTagValue(found->tags.value(aws::projectTag)) != aws::projectTagValue(needs.project);
        const bool isService = needs.serviceRoles.contains(role);
        const QString purpose = needs.serviceRoles.value(role);
        contents.emplace(client, role,
                         !isService ? QStringList{u"csis-access"_s, u"csis-parameters"_s, u"csis-buckets"_s}
                         : purpose == aws::backupsPurpose ? QStringList()
                                                          : QStringList{u"csis-"_s + purpose},
                         !isService);
        return compareSettings(*found, needs).and_then([&] {
            return isService ? compareService(purpose)
                             : compareInstance(needs.instanceProfiles[role] + needs.readableBuckets[role]);
        });
    }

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
        Result<QStringList> attached = contents->attached.get();
        const Result<QJsonArray> statements = contents->statements[u"csis-access"_s].get();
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
        return contents->statements[policy].get().transform([&](const QJsonArray &statements) {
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
        return contents->attached.get().transform([this](const QStringList &attached) {
            requireAmong(attached, u"AWSDataLifecycleManagerServiceRole"_s);
        });
    }

    Result<void> compareInstance(const QStringList &locations)
    {
        return contents->attached.get()
            .and_then([this](const QStringList &attached) -> Result<void> {
                if (!attached.filter(u"/AmazonSSMManagedInstanceCore"_s).isEmpty()) // it covers both
                    return {};
                requireAmong(attached, u"AmazonSSMManagedEC2InstanceDefaultPolicy"_s);
                const QJsonArray parameters =
                    contents->statements[u"csis-parameters"_s].get().value_or(QJsonArray());
                sharesParameters =
                    !parameters.isEmpty() && std::ranges::none_of(parameters, [](const QJsonValue &one) {
                        return one["Sid"_L1] == aws::otherInstancesSid;
                    });
                return requireInline(u"csis-parameters"_s);
            })
            .and_then([this] { return contents->isInProfile.get(); })
            .and_then([this](bool isInProfile) {
                if (!isInProfile)
                    lacking.append(tr("its place in the instance profile"));
                return contents->statements[u"csis-buckets"_s].get();
            })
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
    QStringList arns;
    const auto take = [&arns](const live::Element &page) {
        for (const live::Element &policy :
             page["ListAttachedRolePoliciesResult"_L1]["AttachedPolicies"_L1].children)
            arns.append(policy["PolicyArn"_L1].text);
    };
    const Result<void> listed = forEachPage(
        client, live::AwsRequest{u"iam"_s, u"ListAttachedRolePolicies"_s, {{u"RoleName"_s, role}}},
        [&take](const QByteArray &body) { return live::parse(body, {}).transform(take); });
    if (!listed && listed.error().code != "NoSuchEntity"_L1)
        return std::unexpected(listed.error());
    return arns;
}

live::Shortfall repairable(live::Shortfall::Kind kind, const QString &sentence, bool isWarning,
                           const QString &role)
{
    return {kind,
            sentence + u' ' + tr("Run `%1`.").arg(mention(Remedies::review())),
            isWarning,
            {sentence},
            role};
}

Result<live::Readiness> compareRoles(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    using Kind = live::Shortfall::Kind;
    std::list<RoleComparison> roles;
    std::list<std::future<Result<void>>> results;
    for (const QString &name : needs.instanceProfiles.keys() + needs.serviceRoles.keys()) {
        // IAM throttles many requests at once.
        constexpr size_t rolesAtOnce = 3;
        if (results.size() >= rolesAtOnce)
            std::prev(results.end(), rolesAtOnce)->wait();
        results.push_back(std::async(std::launch::async, &RoleComparison::compare,
                                     &roles.emplace_back(client, name), std::cref(needs)));
    }
    QList<live::Shortfall> found;
    live::RoleFacts facts;
    for (const auto &[role, result] : std::views::zip(roles, results)) {
        const QString &name = role.role;
        if (const Result<void> compared = result.get(); !compared && role.lacking.isEmpty())
            return std::unexpected(compared.error());
        if (!role.isOwn)
            (role.exists ? facts.foreign : facts.absent).append(name);
        else if (needs.instanceProfiles.contains(name))
            facts.access.insert(name, role.granted);
        if (!role.isOwn && role.exists && needs.access.contains(name))
            found.append({Kind::ForeignRole,
                          tr("`access` does not change the role %1, which this project did not "
                             "create. Give its owner the output of `%2`.")
                              .arg(name, mention(Remedies::rolePolicies())),
                          true,
                          {{}, {Remedies::rolePolicies()}}});
        const auto add = [&](Kind kind, const QString &sentence, const QStringList &parts,
                             const QString &separator, bool isWarning) {
            if (!parts.isEmpty())
                found.append(repairable(kind, sentence.arg(name, parts.join(separator)), isWarning, name));
        };
        add(Kind::Role, tr("The role %1 lacks %2."), role.lacking, u", "_s, false);
        add(Kind::RoleSettings, tr("The role %1 does not match %2."), role.outdated, u", "_s, false);
        add(Kind::Role, tr("The role %1 still has access to s3://%2."), role.surplus, u", s3://"_s, true);
        if (role.sharesParameters)
            found.append(repairable(
                Kind::Role,
                tr("The role %1 lets each instance read the accounts and secrets of the others.").arg(name),
                true, name));
        if (role.hasFormerTag)
            found.append(repairable(Kind::Unfinished,
                                    tr("The role %1 has the tag of the project's former ID.").arg(name), true,
                                    name));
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
