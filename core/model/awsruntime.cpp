// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/awsruntime.h"

#include "core/model/accountkeys.h"
#include "core/model/describecommon.h"
#include "core/model/internalports.h"

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

// Case and blanks around the word do not matter.
QString sessionWord(const QString &value)
{
    return value.trimmed().toLower();
}

QString sessionFault(const QString &name, const QString &value)
{
    const QString word = sessionWord(value);
    return word.isEmpty() || word == "ssm"_L1
        ? QString()
        : Say::tr("AWS runtime %1: unknown session mechanism '%2' (supported: ssm)").arg(name, value);
}

void readSession(AwsRuntime &runtime, const yaml::Node &node, const Field &field, schema::Binder &binder)
{
    binder.read(runtime.sessionMechanism, node, field);
    runtime.sessionMechanism = sessionWord(runtime.sessionMechanism);
}

} // namespace

const AwsSubnet *AwsNetworking::defaultSubnet() const
{
    for (const AwsSubnet &subnet : subnets) {
        if (subnet.isDefault)
            return &subnet;
    }
    return nullptr;
}

QString AwsNetworking::defaultAvailabilityZone() const
{
    for (const AwsAvailabilityZone &zone : availabilityZones) {
        if (zone.isDefault)
            return zone.name;
    }
    return {};
}

const Kind &awsCredentialsKind()
{
    static const Kind kind =
        Describe<AwsCredentials>({.key = u"credentials"_s, .singular = Say::tr("AWS credentials"),
                                  .doc = Say::tr("How to sign in to AWS. Prefer a profile to storing keys in the project.")})
            .add(&AwsCredentials::profileName,
                 {.name = u"profile_name"_s, .mayBeEncrypted = false, .doc = Say::tr("Profile of the AWS configuration."), .synonyms = {u"profile"_s},
                  .form = {Say::tr("AWS profile")}})
            .add(&AwsCredentials::accessKeyId, {.name = u"aws_access_key_id"_s, .secret = true, .doc = Say::tr("Static access key.")})
            .add(&AwsCredentials::secretAccessKey,
                 {.name = u"aws_secret_access_key"_s, .secret = true, .doc = Say::tr("Static secret key.")})
            .add(&AwsCredentials::sessionToken,
                 {.name = u"aws_session_token"_s, .secret = true, .doc = Say::tr("Token of a temporary session.")})
            .done();
    return kind;
}

const Kind &awsSubnetKind()
{
    static const Kind kind =
        Describe<AwsSubnet>({.key = u"subnets"_s, .singular = Say::tr("subnet"), .doc = Say::tr("A subnet of the network.")})
            .add(&AwsSubnet::name, {.name = u"name"_s, .effect = Effect::Documentation, .doc = Say::tr("Display name. Defaults to the subnet ID.")})
            .add(&AwsSubnet::subnetId, {.name = u"subnet_id"_s, .required = true, .doc = Say::tr("ID of the subnet, or `default` for the default VPC's subnet in `availability_zone`."),
                                        .form = {Say::tr("Subnet")}})
            .add(&AwsSubnet::isDefault, {.name = u"is_default"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                         .doc = Say::tr("Instances and volumes are created in the first subnet that has this set.")})
            .add(&AwsSubnet::isPublic, {.name = u"public"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                        .doc = Say::tr("Keeps mount targets of file systems out of this subnet.")})
            .add(&AwsSubnet::cidr, {.name = u"cidr"_s, .effect = Effect::Documentation, .doc = Say::tr("Address range, for documentation only.")})
            .add(&AwsSubnet::availabilityZone, {.name = u"availability_zone"_s,
                                                .doc = Say::tr("Zone of the subnet; checked against zones named elsewhere."),
                                                .form = {Say::tr("Availability zone")}})
            .checked({.name = u"config"_s, .type = FieldType::Object, .effect = Effect::None, .doc = Say::tr("Ignored.")})
            .done();
    return kind;
}

const Kind &awsAvailabilityZoneKind()
{
    static const Kind kind =
        Describe<AwsAvailabilityZone>({.key = u"availability_zones"_s, .singular = Say::tr("availability zone"),
                                       .doc = Say::tr("A zone of the network.")})
            .add(&AwsAvailabilityZone::name, {.name = u"name"_s, .required = true, .doc = Say::tr("Zone, such as us-east-2a.")})
            .add(&AwsAvailabilityZone::isDefault, {.name = u"is_default"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                                   .doc = Say::tr("New volumes go to this zone.")})
            .done();
    return kind;
}

const Kind &awsNetworkingKind()
{
    static const Kind kind =
        Describe<AwsNetworking>({.key = u"networking"_s, .singular = Say::tr("network"),
                                 .doc = Say::tr("The network that instances and mount targets join.")})
            .add(&AwsNetworking::name, {.name = u"name"_s, .effect = Effect::Documentation, .doc = Say::tr("Display name. Defaults to the VPC ID.")})
            .add(&AwsNetworking::network, {.name = u"network"_s, .defaultText = u"default"_s,
                                           .doc = Say::tr("ID of the VPC. With `default`, the VPC of the default subnet is used."),
                                           .synonyms = {u"vpc"_s, u"vpc_id"_s},
                                           .form = {Say::tr("VPC")}})
            .object(&AwsNetworking::subnets,
                    {.name = u"subnets"_s, .type = FieldType::ObjectList,
                     .doc = Say::tr("At least one subnet, one of them the default."),
                     .form = {Say::tr("Subnets")}},
                    awsSubnetKind)
            .object(&AwsNetworking::availabilityZones,
                    {.name = u"availability_zones"_s, .type = FieldType::ObjectList, .doc = Say::tr("Zones; one may be the default.")},
                    awsAvailabilityZoneKind)
            .add(&AwsNetworking::instanceZones,
                 {.name = u"instance_zones"_s, .type = FieldType::Boolean, .defaultText = u"false"_s, .mayBeEncrypted = false, .effect = Effect::Gate,
                  .doc = Say::tr("With `subnet_id: default`, lets instances and volumes have their own `availability_zone`."),
                  .form = {Say::tr("A zone for each instance")}})
            .add(&AwsNetworking::additionalSecurityGroups,
                 {.name = u"addl_security_groups"_s, .type = FieldType::TextList,
                  .doc = Say::tr("Security groups attached to every instance in addition to the generated one. EFS accepts connections from them."),
                  .form = {Say::tr("More security groups")}})
            .add(&AwsNetworking::sshIngressSecurityGroupIds,
                 {.name = u"ssh_ingress_security_group_ids"_s, .type = FieldType::TextList,
                  .doc = Say::tr("Security groups whose members may connect on port 22.")})
            .add(&AwsNetworking::internalPorts, internalPortsField())
            .done();
    return kind;
}

const Kind &awsRuntimeKind()
{
    static const Kind kind = [] {
        Describe<AwsRuntime> d({.key = u"runtime_builders"_s, .singular = Say::tr("runtime"), .type = u"aws"_s, .where = u"cfg"_s,
                                .doc = Say::tr("An AWS account and region for instances and storages.")});
        describeBuilder(d, BuilderKeys::Plain, {u"aws"_s}, {}, Effect::Build);
        d.add(&AwsRuntime::defaultMachineType,
              {.name = u"default_machine_type"_s, .required = true,
               .doc = Say::tr("Default EC2 instance type."),
               .check = [](const QString &name, const QString &value) {
                   return value.trimmed().isEmpty() ? Say::tr("runtime '%1': default_machine_type must not be empty").arg(name) : QString();
               },
               .synonyms = {u"machine_type"_s, u"instance_type"_s, u"default_instance_type"_s},
               .form = {Say::tr("Default machine type")}})
            .add(&AwsRuntime::region, {.name = u"region"_s, .required = true, .doc = Say::tr("AWS region."),
                                       .form = {Say::tr("Region")}})
            .add(&AwsRuntime::accountId, {.name = u"account_id"_s, .effect = Effect::Gate,
                                          .doc = Say::tr("AWS account ID. Credentials for any other account are rejected."),
                                          .form = {Say::tr("Account ID")}})
            .object(&AwsRuntime::credentials,
                    {.name = u"credentials"_s, .type = FieldType::Object, .effect = Effect::Tooling, .doc = Say::tr("How the provider signs in."),
                     .form = {Say::tr("Sign-in")}},
                    awsCredentialsKind)
            .object(&AwsRuntime::networking,
                    {.name = u"networking"_s, .type = FieldType::Object, .doc = Say::tr("Network, subnets and security groups."),
                     .form = {Say::tr("Network")}},
                    awsNetworkingKind)
            .add(&AwsRuntime::defaultTags, defaultTagsField(u"default_tags"_s))
            .add(&AwsRuntime::ignoreTags, ignoreTagsField())
            .add(&AwsRuntime::permissionsBoundary, permissionsBoundaryField())
            .add(&AwsRuntime::stateConfiguration,
                 {.name = u"state_configuration"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                  .refersTo = u"state_backends"_s, .effect = Effect::Tooling,
                  .doc = Say::tr("Default state backend of this runtime's root modules.")})
            .custom({.name = u"session_mechanism"_s, .choices = {u"ssm"_s},
                     .doc = Say::tr("Set to `ssm` to reach instances through AWS Systems Manager."), .check = sessionFault,
                     .form = {Say::tr("Login method")}},
                    readSession)
            .add(&AwsRuntime::sessionInstanceProfile,
                 {.name = u"session_instance_profile"_s,
                  .doc = Say::tr("IAM instance profile of launched instances. Requires session_mechanism: ssm."),
                  .form = {Say::tr("Instance profile")}})
            .add(&AwsRuntime::iamInstanceProfile, {.name = u"iam_instance_profile"_s, .effect = Effect::Build,
                                                   .doc = Say::tr("IAM instance profile of instances that bake images.")})
            .add(&AwsRuntime::ephemeral, {.name = u"ephemeral"_s, .type = FieldType::Boolean, .defaultText = u"false"_s,
                                          .effect = Effect::Gate,
                                          .doc = Say::tr("Retention disposes of every image baked here. Storages are untouched.")})
            .add(&AwsRuntime::retentionKeep, {.name = u"retention_keep"_s, .type = FieldType::Integer, .effect = Effect::Gate,
                                              .doc = Say::tr("How many images of a series are kept."),
                                              .check = atLeast(0, Say::tr("runtime '%1': retention_keep must be a non-negative int, got %2"))})
            .add(&AwsRuntime::onFailure, {.name = u"on_failure"_s, .type = FieldType::Choice, .choices = {u"keep"_s, u"teardown"_s},
                                          .effect = Effect::Gate,
                                          .doc = Say::tr("What happens to an ephemeral instance that fails its check.")})
            .add(&AwsRuntime::teardownAfter, {.name = u"teardown_after"_s, .effect = Effect::Gate,
                                              .doc = Say::tr("Time after which a failed ephemeral instance is destroyed, such as 2h or 1d."),
                                              .check = duration(u"runtime"_s)})
            .add(&AwsRuntime::defaultOwners, {.name = u"default_owners"_s, .type = FieldType::TextList, .effect = Effect::Build,
                                              .doc = Say::tr("Accounts whose images a bake may start from.")})
            .add(&AwsRuntime::defaultImageBuilder,
                 {.name = u"default_image_builder"_s, .type = FieldType::Reference, .refersTo = u"image_builders"_s,
                  .effect = Effect::Build, .doc = Say::tr("Default image builder of runtime entries.")})
            .add(&AwsRuntime::defaultConfigUsername, {.name = u"default_config_username"_s, .effect = Effect::Build,
                                                      .doc = Say::tr("User that configures the instance during a bake.")})
            .add(&AwsRuntime::sshUsername,
                 {.name = u"ssh_username"_s, .effect = Effect::Build, .doc = Say::tr("SSH user for a bake.")})
            .add(&AwsRuntime::enaSupport, {.name = u"ena_support"_s, .type = FieldType::Boolean, .effect = Effect::Build,
                                           .doc = Say::tr("Enhanced networking of baked images.")})
            .add(&AwsRuntime::sriovSupport, {.name = u"sriov_support"_s, .type = FieldType::Boolean, .effect = Effect::Build,
                                             .doc = Say::tr("SR-IOV support of baked images.")});
        return d.done();
    }();
    return kind;
}

} // namespace csis::model
