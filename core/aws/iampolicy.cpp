// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/iampolicy.h"

#include "core/aws/bootstraproot.h"
#include "core/aws/instancegrants.h"
#include "core/aws/instanceroot.h"
#include "core/aws/policydocument.h"
#include "core/aws/serviceroles.h"
#include "core/model/singlefile.h"
#include "core/terraform/backends.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

// tests/boot/test_first_account.py compares these lists with the requests that the tutorial really sends.
namespace csis::aws {
namespace {

class PolicyWriter
{
public:
    explicit PolicyWriter(const PolicyScope &scope) : m_scope(scope) {}

    QList<QJsonObject> policies() const { return policiesOf(m_statements); }

    void addReading()
    {
        allowInRegion("Read", m_scope.hasFileSystems ? "ec2:Describe* ec2:GetEbsDefaultKmsKeyId "
                                                       "elasticfilesystem:Describe* elasticfilesystem:List*"
                                                     : "ec2:Describe* ec2:GetEbsDefaultKmsKeyId");
        allow("ReadRoles",
              "iam:GetInstanceProfile iam:GetRole iam:GetRolePolicy iam:ListAttachedRolePolicies",
              rolesAndProfiles());
        allow("ReadStockImages", "ssm:GetParameter",
              arns(u"ssm:%1:*:parameter"_s.arg(m_scope.region), m_scope.imageParameters));
        allow("ReadPrices", "pricing:GetProducts", {u"*"_s});
        allow("ReadBudget", "budgets:ViewBudget", budgetArns());
        allowInRegion("ReadQuotas", "servicequotas:GetServiceQuota");
    }

    // These matter only if the account's default key for EBS is customer managed.
    void addVolumeKeys()
    {
        QJsonObject viaEc2{
            {u"StringLike"_s, QJsonObject{{u"kms:ViaService"_s, u"ec2.%1.*"_s.arg(m_scope.region)}}}};
        allow("UseVolumeKey",
              "kms:Decrypt kms:DescribeKey kms:GenerateDataKeyWithoutPlaintext kms:ReEncrypt*", {u"*"_s},
              viaEc2);
        viaEc2.insert("Bool"_L1, QJsonObject{{u"kms:GrantIsForAWSResource"_s, u"true"_s}});
        allow("GrantVolumeKey", "kms:CreateGrant", {u"*"_s}, viaEc2);
    }

    void addState()
    {
        allow("ListState", "s3:GetBucketLocation s3:ListBucket", arns(u"s3:::"_s, stateBuckets()));
        allow("State", "s3:DeleteObject s3:GetObject s3:PutObject",
              arns(u"s3:::"_s, m_scope.stateLocations, u"*"_s));
        allow("StateLocks", "dynamodb:DeleteItem dynamodb:DescribeTable dynamodb:GetItem dynamodb:PutItem",
              arns(u"dynamodb:*:%1:table/"_s.arg(m_scope.account), m_scope.lockTables));
    }

    void addNetwork()
    {
        allowInRegion(
            "SecurityGroupsAndTags",
            "ec2:AuthorizeSecurityGroupEgress ec2:AuthorizeSecurityGroupIngress ec2:CreateSecurityGroup "
            "ec2:CreateTags ec2:DeleteSecurityGroup ec2:DeleteTags ec2:RevokeSecurityGroupEgress "
            "ec2:RevokeSecurityGroupIngress");
    }

    void addInstances()
    {
        allowInRegion("Instances",
                      "ec2:AssociateIamInstanceProfile ec2:AttachVolume ec2:DetachVolume "
                      "ec2:DisassociateIamInstanceProfile ec2:GetConsoleOutput "
                      "ec2:ModifyInstanceAttribute ec2:ModifyInstanceMetadataOptions "
                      "ec2:ModifyNetworkInterfaceAttribute "
                      "ec2:ModifyVolume ec2:RebootInstances ec2:ReplaceIamInstanceProfileAssociation "
                      "ec2:RunInstances ec2:StartInstances "
                      "ec2:StopInstances ec2:TerminateInstances");
        if (!m_scope.hasVolumes)
            allowInRegion("RootSnapshots", "ec2:CreateSnapshot ec2:DeleteSnapshot");
        if (m_scope.hasFixedAddresses)
            allowInRegion("FixedAddresses", "ec2:AllocateAddress ec2:AssociateAddress "
                                            "ec2:DisassociateAddress ec2:ReleaseAddress");
        allow("PassRoles", "iam:PassRole", iamArns(u"role/"_s),
              equals(u"iam:PassedToService"_s, u"ec2.amazonaws.com"_s));
        allow(
            "Schedules",
            "scheduler:CreateSchedule scheduler:DeleteSchedule scheduler:GetSchedule "
            "scheduler:UpdateSchedule",
            arns(u"scheduler:%1:%2:"_s.arg(m_scope.region, m_scope.account), {u"schedule/default/csis-*"_s}));
        if (!m_scope.usesSsm)
            return;
        allow("AccountLists",
              "ssm:AddTagsToResource ssm:DeleteParameter ssm:GetParameter ssm:GetParameters "
              "ssm:ListTagsForResource "
              "ssm:PutParameter ssm:RemoveTagsFromResource",
              arns(u"ssm:%1:%2:parameter/csis/"_s.arg(m_scope.region, m_scope.account), m_scope.roles,
                   u"/accounts/*"_s));
        if (m_scope.hasSecrets)
            allow("SecretReaders", "ssm:AddTagsToResource ssm:ListTagsForResource ssm:RemoveTagsFromResource",
                  arns(u"ssm:%1:%2:parameter/csis/"_s.arg(m_scope.region, m_scope.account), m_scope.roles,
                       u"/*"_s));
        allowInRegion("DescribeParameters", "ssm:DescribeParameters");
        allowInRegion("Verify", "ssm:CancelCommand ssm:GetCommandInvocation ssm:SendCommand");
        allowInRegion("Connect",
                      "ssm:ResumeSession ssm:StartSession ssm:TerminateSession ssmmessages:OpenDataChannel");
    }

    void addStorages()
    {
        if (m_scope.hasVolumes) {
            allowInRegion(
                "Volumes",
                "ec2:CreateSnapshot ec2:CreateVolume ec2:DeleteSnapshot ec2:DeleteVolume ec2:ModifyVolume");
            allowInRegion(
                "Backups",
                "dlm:CreateLifecyclePolicy dlm:DeleteLifecyclePolicy dlm:GetLifecyclePolicies "
                "dlm:GetLifecyclePolicy "
                "dlm:ListTagsForResource dlm:TagResource dlm:UntagResource dlm:UpdateLifecyclePolicy");
        }
        allow("PassServiceRoles", "iam:PassRole", serviceRoleArns());
        if (m_scope.hasFileSystems) {
            allowInRegion(
                "FileSystems",
                "ec2:CreateNetworkInterface ec2:DeleteNetworkInterface ec2:ModifyNetworkInterfaceAttribute "
                "elasticfilesystem:CreateAccessPoint elasticfilesystem:CreateFileSystem "
                "elasticfilesystem:CreateMountTarget elasticfilesystem:DeleteAccessPoint "
                "elasticfilesystem:DeleteFileSystem elasticfilesystem:DeleteFileSystemPolicy "
                "elasticfilesystem:DeleteMountTarget elasticfilesystem:ModifyMountTargetSecurityGroups "
                "elasticfilesystem:PutBackupPolicy elasticfilesystem:PutFileSystemPolicy "
                "elasticfilesystem:PutLifecycleConfiguration "
                "elasticfilesystem:TagResource elasticfilesystem:UntagResource "
                "elasticfilesystem:UpdateFileSystem");
            allow("FirstFileSystem", "iam:CreateServiceLinkedRole", {u"*"_s},
                  equals(u"iam:AWSServiceName"_s,
                         QJsonArray{u"backup.amazonaws.com"_s, u"elasticfilesystem.amazonaws.com"_s}));
        }
        allow("Buckets",
              "s3:CreateBucket s3:DeleteBucket s3:DeleteBucketPolicy s3:DeleteObject s3:DeleteObjectVersion "
              "s3:Get* s3:List* "
              "s3:PutBucketOwnershipControls s3:PutBucketPolicy s3:PutBucketPublicAccessBlock "
              "s3:PutBucketTagging s3:PutBucketVersioning "
              "s3:PutLifecycleConfiguration s3:PutObject s3:TagResource s3:UntagResource",
              withObjects(m_scope.buckets));
        if (m_scope.hasTags)
            allow("TagObjects", "s3:DeleteObjectTagging s3:PutObjectTagging",
                  arns(u"s3:::"_s, m_scope.buckets, u"/*"_s));
    }

    void addBakes()
    {
        allowInRegion(
            "Bake",
            "ec2:CreateImage ec2:CreateKeyPair ec2:CreateSnapshot ec2:DeleteKeyPair ec2:DeleteSnapshot "
            "ec2:DeregisterImage ec2:ModifyImageAttribute ec2:ModifyInstanceAttribute ec2:RunInstances "
            "ec2:StopInstances ec2:TerminateInstances");
        if (const QString &role = m_scope.bakeRole; !role.isEmpty())
            allow(
                "BakeRole", "iam:GetInstanceProfile iam:PassRole",
                arns(u"iam::%1:"_s.arg(m_scope.account), {u"role/"_s + role, u"instance-profile/"_s + role}));
    }

    void addBootstrap()
    {
        allow("BootstrapStateBucket",
              "s3:CreateBucket s3:DeleteBucket s3:DeleteObject s3:DeleteObjectVersion s3:Get* s3:List* "
              "s3:PutBucketPublicAccessBlock s3:PutBucketTagging s3:PutBucketVersioning "
              "s3:PutLifecycleConfiguration s3:TagResource",
              withObjects(stateBuckets()));
        allow("BootstrapRoles",
              "iam:AddRoleToInstanceProfile iam:AttachRolePolicy iam:CreateInstanceProfile iam:CreateRole "
              "iam:DeleteInstanceProfile iam:DeleteRole iam:DeleteRolePolicy iam:DetachRolePolicy "
              "iam:ListInstanceProfilesForRole iam:ListRolePolicies iam:PassRole iam:PutRolePolicy "
              "iam:RemoveRoleFromInstanceProfile iam:TagInstanceProfile iam:TagRole",
              rolesAndProfiles());
        if (m_scope.hasTags || m_scope.hasRoleSettings || !m_scope.budget.isEmpty())
            allow("BootstrapChanges",
                  "iam:DeleteRolePermissionsBoundary iam:PutRolePermissionsBoundary iam:UntagInstanceProfile "
                  "iam:UntagRole s3:UntagResource",
                  rolesAndProfiles() + arns(u"s3:::"_s, stateBuckets()));
        allow("BootstrapBudget",
              "budgets:ListTagsForResource budgets:ModifyBudget budgets:TagResource budgets:UntagResource",
              budgetArns());
        if (!m_scope.usesSsm)
            return;
        allowInRegion("BootstrapEndpoints",
                      "ec2:CreateVpcEndpoint ec2:DeleteVpcEndpoints ec2:ModifyVpcEndpoint");
        allow("BootstrapPrivateDns", "route53:AssociateVPCWithHostedZone", {u"*"_s});
    }

private:
    static QJsonObject equals(const QString &key, const QJsonValue &value)
    {
        return {{u"StringEquals"_s, QJsonObject{{key, value}}}};
    }

    // A statement without resources is left out.
    void allow(const char *id, const char *actions, const QStringList &resources,
               const QJsonObject &condition = {})
    {
        if (!resources.isEmpty())
            m_statements.append(policyStatement(id, actions, resources, condition));
    }

    void allowInRegion(const char *id, const char *actions)
    {
        allow(id, actions, {u"*"_s}, equals(u"aws:RequestedRegion"_s, m_scope.region));
    }

    QStringList arns(const QString &prefix, const QStringList &names, const QString &suffix = {}) const
    {
        QStringList all;
        for (const QString &name : names)
            all.append(u"arn:%1:%2%3%4"_s.arg(m_scope.partition, prefix, name, suffix));
        all.removeDuplicates();
        return all;
    }

    QStringList iamArns(const QString &kind) const
    {
        return arns(u"iam::%1:%2"_s.arg(m_scope.account, kind), m_scope.roles);
    }
    QStringList budgetArns() const
    {
        return m_scope.budget.isEmpty()
                   ? QStringList()
                   : arns(u"budgets::%1:budget/"_s.arg(m_scope.account), {m_scope.budget});
    }

    QStringList serviceRoleArns() const
    {
        return arns(u"iam::%1:role/"_s.arg(m_scope.account), m_scope.serviceRoles);
    }

    QStringList rolesAndProfiles() const
    {
        return iamArns(u"role/"_s) + iamArns(u"instance-profile/"_s) + serviceRoleArns();
    }
    QStringList withObjects(const QStringList &buckets) const
    {
        return arns(u"s3:::"_s, buckets) + arns(u"s3:::"_s, buckets, u"/*"_s);
    }

    QStringList stateBuckets() const
    {
        QStringList buckets;
        for (const QString &location : m_scope.stateLocations)
            buckets.append(location.section(u'/', 0, 0));
        return buckets;
    }

    const PolicyScope &m_scope;
    QJsonArray m_statements;
};

// Until the first apply, the account in the name of an implied state bucket is only known to be the caller's.
QString bucketInPolicy(const QString &bucket, const model::AwsRuntime &runtime)
{
    if (!bucket.startsWith(model::placeholderBucketPrefix) || !bucket.endsWith("-state"_L1))
        return bucket;
    return bucket.sliced(model::placeholderBucketPrefix.size()).section(u'-', 0, -2) +
           u"-${aws:PrincipalAccount}-%1-state"_s.arg(runtime.region);
}

void addBuilder(PolicyScope &scope, const config::Configuration &configuration, const model::Builder &builder,
                const model::AwsRuntime &runtime)
{
    const auto *backend = dynamic_cast<const model::S3Backend *>(
        terraform::bindWorkspace(configuration, builder, &runtime).backend);
    if (backend && configuration.settings.config.useStateBackends) {
        scope.stateLocations.append(bucketInPolicy(backend->bucket, runtime) + u'/' +
                                    (backend->key == u'/' ? QString() : backend->key));
        if (!backend->dynamodbTable.isEmpty())
            scope.lockTables.append(backend->dynamodbTable);
    }
    // Builders decide, not entries: a policy must still cover the removal of the last entry.
    scope.hasInstances |= dynamic_cast<const model::TofuInstanceBuilder *>(&builder) != nullptr;
    scope.hasFileSystems |= dynamic_cast<const model::EfsBuilder *>(&builder) != nullptr;
    scope.hasVolumes |= dynamic_cast<const model::EbsBuilder *>(&builder) != nullptr;
    const auto *buckets = dynamic_cast<const model::S3Builder *>(&builder);
    for (const model::Storage &storage : configuration.storages) {
        if (buckets && storage.type == builder.name)
            scope.buckets.append(bucketOf(configuration, storage));
    }
}

} // namespace

PolicyScope policyScopeOf(const config::Configuration &configuration, const model::AwsRuntime &runtime,
                          const QString &partition)
{
    using enum config::BuilderClass;
    PolicyScope scope{partition, runtime.accountId.isEmpty() ? u"*"_s : runtime.accountId, runtime.region};
    const BootstrapInputs needs = bootstrapNeeds(configuration, runtime);
    scope.roles = needs.instanceProfiles.keys();
    for (const QLatin1StringView purpose : {backupsPurpose, schedulesPurpose})
        scope.serviceRoles.append(serviceRoleName(configuration.settings, runtime, purpose));
    scope.hasTags = !needs.tags.isEmpty();
    scope.hasRoleSettings = !needs.boundary.isEmpty() || !needs.access.isEmpty();
    scope.budget = needs.budget ? needs.name : QString();
    scope.hasFixedAddresses = std::ranges::any_of(needs.instances, &InstanceNeeds::hasFixedAddress);
    scope.hasSecrets = std::ranges::any_of(InstanceGrants::all(configuration, {}),
                                           [](const InstanceGrants &one) { return !one.secrets.isEmpty(); });
    scope.bakes = configuration.settings.config.bakeImages;
    scope.bakeRole = runtime.iamInstanceProfile;
    scope.usesSsm = !runtime.sessionMechanism.isEmpty();
    for (const config::BuilderPtr &builder :
         configuration.builders.value(Storage) + configuration.builders.value(Instance)) {
        if (runtimeOf(configuration, *builder) == &runtime)
            addBuilder(scope, configuration, *builder, runtime);
    }
    for (const model::Image &image : configuration.images) {
        const QString parameter =
            stockImageOf(configuration, image, runtime.name).value_or(StockImage()).ssmParameter;
        if (!parameter.isEmpty())
            scope.imageParameters.append(parameter.startsWith(u'/') ? parameter : QString(u'/' + parameter));
    }
    return scope;
}

QList<QJsonObject> iamPolicies(const PolicyScope &scope, bool withBootstrap)
{
    PolicyWriter writer(scope);
    writer.addReading();
    writer.addState();
    writer.addNetwork();
    if (scope.hasInstances)
        writer.addInstances();
    writer.addStorages();
    if (scope.hasInstances || scope.hasVolumes)
        writer.addVolumeKeys();
    if (scope.bakes)
        writer.addBakes();
    QList<QJsonObject> everyday = writer.policies();
    if (!withBootstrap)
        return everyday;
    writer.addBootstrap();
    if (QList<QJsonObject> all = writer.policies(); all.size() == 1)
        return all;
    PolicyWriter bootstrap(scope);
    bootstrap.addBootstrap();
    return everyday + bootstrap.policies();
}

QJsonObject metricsStatement(const PolicyScope &scope)
{
    return policyStatement("ReadMetrics", "cloudwatch:GetMetricStatistics", {u"*"_s},
                           {{u"StringEquals"_s, QJsonObject{{u"aws:RequestedRegion"_s, scope.region}}}});
}

bool addMetricsStatement(QList<QJsonObject> &policies, const PolicyScope &scope)
{
    for (QJsonObject &policy : policies) {
        if (const QList<QJsonObject> larger =
                policiesOf(policy["Statement"_L1].toArray() + metricsStatement(scope));
            larger.size() == 1) {
            policy = larger.first();
            return true;
        }
    }
    return false;
}

} // namespace csis::aws
