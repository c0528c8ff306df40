// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/accountcomparison.h"

#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/base/settingchange.h"
#include "workers/cloud/bootstrapresources.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/cloud/rolepolicies.h"
#include "workers/cloud/say.h"

#include <QUrl>

#include <future>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

using Missing = Result<QStringList>;

// A missing setting gives an empty element.
Result<live::Element> bucketSetting(const AwsClient &client, const QString &bucket, const QString &setting)
{
    const auto body =
        client.get(u"s3"_s, u"%1?%2="_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(bucket)), setting));
    if (!body && body.error().code == "NoSuchPublicAccessBlockConfiguration"_L1)
        return live::Element();
    return body.and_then([](const QByteArray &xml) { return live::parse(xml, {}); });
}

Missing missingInBucket(const AwsClient &client, const aws::BootstrapInputs &needs, const QString &bucket)
{
    const Result<live::AwsTags> tags = bucketTags(client, bucket);
    if (!tags)
        return std::unexpected(tags.error());
    if (!needs.hasCreated(*tags))
        return QStringList();
    auto versioningRead =
        std::async(std::launch::async, bucketSetting, std::cref(client), bucket, u"versioning"_s);
    const Result<live::Element> block = bucketSetting(client, bucket, u"publicAccessBlock"_s);
    const Result<live::Element> versioning = versioningRead.get();
    if (!block || !versioning)
        return std::unexpected(block ? versioning.error() : block.error());
    QStringList missing;
    if ((*versioning)["Status"_L1].text != "Enabled"_L1)
        missing.append(tr("The state bucket %1 has no versioning.").arg(bucket));
    if (block->children.empty() || !std::ranges::all_of(block->children, [](const live::Element &one) {
            return one.text.toLower() == "true"_L1;
        }))
        missing.append(tr("The state bucket %1 does not block public access.").arg(bucket));
    return missing;
}

// The project has endpoints of its own if it has their security group.
Missing missingEndpoints(const AwsClient &client, const model::AwsRuntime &runtime,
                         const aws::BootstrapInputs &needs)
{
    if (needs.interfaceEndpoints.isEmpty())
        return QStringList();
    const auto groups = describe(client, u"DescribeSecurityGroups"_s, "securityGroupInfo"_L1,
                                 ec2Filters({{u"tag:"_s + aws::bootstrapTag, needs.runtime}}));
    if (!groups)
        return std::unexpected(groups.error());
    if (std::ranges::none_of(*groups, [&](const live::Element &group) {
            return needs.hasCreated(group["tagSet"_L1].tags()) &&
                   group["groupName"_L1].text.startsWith("csis-endpoints-"_L1);
        }))
        return QStringList();
    return defaultSubnetId(client, runtime)
        .and_then([&](const QString &subnet) { return networkOfSubnet(client, subnet); })
        .transform([&](const SubnetNetwork &network) {
            QStringList services = needs.interfaceEndpoints + QStringList{u"s3"_s};
            for (const VpcEndpoint &endpoint : network.endpoints) {
                if (endpoint.service != "s3"_L1 || endpoint.routeTables.contains(network.routes.table))
                    services.removeAll(endpoint.service);
            }
            return services.isEmpty() || network.routes.egress == Egress::Nat
                       ? QStringList()
                       : QStringList{tr("These VPC endpoints of the project do not exist: %1.")
                                         .arg(services.join(u", "_s))};
        });
}

} // namespace

live::Readiness AccountComparison::all() const
{
    auto budget = std::async(std::launch::async, [this] { return budgetShortfalls(client, needs); });
    auto parts = std::async(std::launch::async, [this] { return unfinishedParts(); });
    const Result<live::Readiness> compared = compareRoles(client, needs);
    live::Readiness found = compared.value_or(live::Readiness{unreadRoleShortfalls(needs), {}});
    if (!compared && !found.shortfalls.isEmpty())
        found.addUnchecked(u"`access`, `permissions_boundary`"_s, compared.error().message);
    const live::Readiness unfinished = parts.get();
    found.shortfalls += budget.get() + unfinished.shortfalls;
    found.unchecked += unfinished.unchecked;
    found.causes += unfinished.causes;
    return found;
}

live::Readiness AccountComparison::unfinishedParts() const
{
    live::Readiness found;
    const auto take = [&](const QString &what, const Missing &missing, const Remedy &remedy) {
        if (!missing)
            found.addUnchecked(what, missing.error().message);
        for (const QString &sentence : missing.value_or(QStringList()))
            found.shortfalls.append({live::Shortfall::Kind::Unfinished,
                                     sentence + u' ' + tr("Run `%1`.").arg(mention(remedy)),
                                     true,
                                     {sentence}});
    };
    for (const QString &bucket : readsBuckets && !needs.lacksAccountId ? needs.stateBuckets : QStringList()) {
        // Only `bootstrap` always looks at them.
        if (const Missing missing = missingInBucket(client, needs, bucket);
            missing || reportsDenial || missing.error().code != "AccessDenied"_L1)
            take(tr("the settings of the state bucket"), missing, Remedies::prepareAccount());
    }
    take(tr("the endpoints"), missingEndpoints(client, runtime, needs), Remedies::review());
    return found;
}

// The group of the clients has no rule, and that of the endpoints admits only HTTPS.
Result<QStringList> addedAccountRules(AccountView &account, const aws::BootstrapInputs &needs)
{
    const deployed::ResourceKind &kind = *deployed::ResourceKind::of(u"aws_security_group");
    return account.entries(kind).transform([&](const QList<QJsonObject> &groups) {
        QStringList sentences;
        for (const QJsonObject &group : groups) {
            const live::AwsTags tags = deployed::tagsAt(group, kind.tags);
            if (tags.value(aws::bootstrapTag) != needs.runtime || !needs.hasCreated(tags))
                continue;
            const QString name = deployed::textAt(group, u"groupName");
            for (const QString &rule : entriesOfListValue(kind.fields.first().awsFormat({group}))) {
                if (!name.startsWith("csis-endpoints-"_L1) || !rule.startsWith("443 "_L1))
                    sentences.append(
                        tr("The security group %1 also admits %2. Delete that rule in the EC2 console.")
                            .arg(deployed::idAt(group, kind.listing->id), rule));
            }
        }
        return sentences;
    });
}

std::optional<live::Shortfall> absentRoles(const live::RoleFacts &roles, const aws::BootstrapInputs &needs,
                                           const meta::PreparedAccount &recorded)
{
    const QStringList profiles = entriesOfListValue(recorded.settings.value(u"instance_profile"_s));
    QStringList absent = roles.absent;
    absent.removeIf([&](const QString &role) {
        return !needs.serviceRoles.contains(role) &&
               (!profiles.contains(role) || recorded.unmanaged.contains(role));
    });
    if (absent.isEmpty())
        return std::nullopt;
    return repairable(live::Shortfall::Kind::Role,
                      tr("These roles do not exist: %1.").arg(absent.join(u", "_s)), true);
}

} // namespace csis::cloud
