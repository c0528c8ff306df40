// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/bootstraproot.h"

#include "core/aws/instancegrants.h"
#include "core/aws/instanceroot.h"
#include "core/aws/projecttag.h"
#include "core/aws/roledocuments.h"
#include "core/aws/serviceroles.h"
#include "core/base/names.h"
#include "core/config/singlefileloader.h"
#include "core/identity/accounts.h"
#include "core/model/singlefile.h"
#include "core/terraform/backends.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

void addStateBuckets(BootstrapInputs &needs, const config::Configuration &configuration,
                     const model::AwsRuntime &runtime)
{
    using enum config::BuilderClass;
    for (const config::BuilderPtr &builder :
         configuration.builders.value(Storage) + configuration.builders.value(Instance)) {
        if (!configuration.settings.config.useStateBackends || runtimeOf(configuration, *builder) != &runtime)
            continue;
        const auto *backend = dynamic_cast<const model::S3Backend *>(
            terraform::bindWorkspace(configuration, *builder, &runtime).backend);
        if (!backend)
            continue;
        if (backend->region == runtime.region && backend->profile == runtime.credentials.profileName &&
            !backend->endpoints.isMapping() && !backend->assumeRole.isMapping() &&
            !backend->assumeRoleWithWebIdentity.isMapping())
            needs.stateBuckets.append(backend->bucket);
        else
            needs.unchecked.append(QCoreApplication::translate(
                                       "csis::aws",
                                       "the bucket of state backend '%1', whose region, profile, role or "
                                       "endpoint differs from the runtime's")
                                       .arg(backend->name));
    }
    needs.stateBuckets.removeDuplicates();
    needs.unchecked.removeDuplicates();
}

// Amazon Linux has its packages in S3. What an image of the user's own has or reaches is not known.
bool needsRepositories(const InstanceView &view)
{
    if (!view.firstBoot || view.firstBoot->osType == "amazon"_L1 ||
        !view.firstBoot->image.ssmParameter.startsWith("/aws/service/"_L1))
        return false;
    return view.firstBoot->image.ssmParameter.contains("/debian/"_L1) ||
           view.firstBoot->osType == "debian"_L1 || view.docker || view.securityUpdates ||
           !view.packages.isEmpty() ||
           std::ranges::any_of(view.mounts, [](const MountView &mount) { return mount.type != "ebs"_L1; });
}

hcl::Value roleSettings(const BootstrapInputs &inputs, const QString &role)
{
    const Boundary boundary = inputs.boundaries.value(role);
    const model::Access access = inputs.access.value(role);
    QList<hcl::MapEntry> settings{{u"policy_arns"_s, hcl::Value::texts(access.policies)}};
    model::Tags marks;
    if (inputs.budget)
        marks.insert(budgetMark, inputs.name);
    for (const QString &arn : access.policies)
        marks.insert(policyMark(arn), u"bootstrap"_s);
    if (!boundary.arn.isEmpty())
        settings.append({u"boundary"_s, boundary.arn});
    if (!boundary.arn.isEmpty() && boundary.isOurs)
        marks.insert(boundaryMark(boundary.arn), u"bootstrap"_s);
    if (const QJsonObject policy = accessPolicy(access, inputs.partition); !policy.isEmpty())
        settings.append(
            {u"policy"_s, QString::fromUtf8(QJsonDocument(policy).toJson(QJsonDocument::Compact))});
    settings.append({u"tags"_s, tagsValue(marks)});
    return hcl::Value::map(std::move(settings), hcl::Layout::Lines);
}

void addInstanceProfiles(BootstrapInputs &needs, const config::Configuration &configuration,
                         const model::AwsRuntime &runtime)
{
    const QString shared = viewOf(runtime).sessionProfile;
    needs.instanceProfiles.insert(shared, {});
    for (const model::Group &group : configuration.groups) {
        if (const auto identity = identity::identityOf(configuration, group.name))
            needs.instanceProfiles.insert(identity->iamRole, {});
    }
    needs.access = accessByRole(configuration, runtime);
    const meta::MetaState none;
    const Scope scope{.configuration = configuration, .meta = none};
    InstanceViews views(scope, runtime);
    for (const InstanceOwner &owner : instanceOwners(configuration)) {
        if (runtimeOf(configuration, *owner.builder) != &runtime)
            continue;
        for (const model::Instance *instance : owner.instances) {
            const InstanceView view = views.of(*instance);
            const QString profile =
                view.identity && !view.identity->iamRole.isEmpty() ? view.identity->iamRole : shared;
            needs.instances.append(
                {QStringList{view.name, view.tags.value(u"Name"_s, view.name)} + instance->movedFrom,
                 view.machineType, profile, view.internet, false, view.zone, needsRepositories(view),
                 !view.sshFrom.isEmpty()});
            QStringList &locations = needs.instanceProfiles[profile];
            needs.usesEfs |= std::ranges::contains(view.mounts, u"efs"_s, &MountView::type);
            for (const BucketGrant &grant : InstanceGrants::of(view).buckets) {
                if (!grant.prefix.isEmpty())
                    locations.append(grant.bucket + u'/' + grant.prefix);
                else if (!needs.readableBuckets[profile].contains(grant.bucket))
                    needs.readableBuckets[profile].append(grant.bucket);
            }
            locations.removeDuplicates();
        }
    }
    needs.instanceProfiles.remove({});
}

} // namespace

bool BootstrapInputs::hasCreated(const QMap<QString, QString> &resourceTags) const
{
    return resourceTags.value(bootstrapTag) == runtime &&
           projectTags.contains(projectTagValue(resourceTags.value(projectTag)));
}

QMap<QString, model::Access> accessByRole(const config::Configuration &configuration,
                                          const model::AwsRuntime &runtime)
{
    QMap<QString, model::Access> roles;
    for (const model::Group &group : configuration.groups) {
        if (!group.access)
            continue;
        const QString own = identity::iamRoleOf(group);
        model::Access &all = roles[own.isEmpty() ? viewOf(runtime).sessionProfile : own];
        all = {all.read + group.access->read, all.write + group.access->write,
               all.policies + group.access->policies};
        all.policies.removeDuplicates();
    }
    return roles;
}

QStringList interfaceEndpointsOf(const config::Configuration &configuration, const model::AwsRuntime &runtime)
{
    bool hasPublic = configuration.isSingleFile; // as its first instance will be
    bool hasPrivate = configuration.settings.config.bakeImages;
    for (const model::Instance &instance : configuration.instances) {
        const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, instance.type);
        if (builder && runtimeOf(configuration, *builder) == &runtime)
            (instance.internet ? hasPublic : hasPrivate) = true;
    }
    return runtime.sessionMechanism.isEmpty() || (hasPublic && !hasPrivate)
               ? QStringList()
               : QStringList{u"ssm"_s, u"ssmmessages"_s};
}

BootstrapInputs bootstrapNeeds(const config::Configuration &configuration, const model::AwsRuntime &runtime)
{
    const RuntimeView view = viewOf(runtime);
    BootstrapInputs needs;
    needs.name = u"csis-"_s + superSafeName(configuration.settings.lastingId()).replace(u'_', u'-');
    needs.runtime = runtime.name;
    needs.boundary = runtime.permissionsBoundary;
    needs.tags = runtime.defaultTags;
    if (const model::ConfigMap &keys = configuration.settings.config;
        !keys.budgetEmails.isEmpty() &&
        configuration.defaultBuilder(config::BuilderClass::Runtime) == &runtime)
        needs.budget = {keys.monthlyBudget.value_or(0), keys.budgetEmails};
    needs.subnet = view.subnet;
    needs.project = configuration.settings.id;
    // The file systems of a single-file project have groups of their own.
    needs.clientGroup = view.additionalGroups.isEmpty() && !configuration.isSingleFile;
    needs.interfaceEndpoints = interfaceEndpointsOf(configuration, runtime);
    needs.serviceRoles = serviceRolesOf(configuration, runtime);
    addStateBuckets(needs, configuration, runtime);
    addInstanceProfiles(needs, configuration, runtime);
    for (const QString &id : configuration.settings.formerIds + QStringList{configuration.settings.id})
        needs.projectTags.append(projectTagValue(id));
    QStringList buckets = needs.stateBuckets;
    for (const model::Storage &storage : configuration.storages)
        buckets.append(storage.bucketName);
    needs.lacksAccountId = configuration.isSingleFile && runtime.accountId.isEmpty() &&
                           std::ranges::any_of(buckets, [](const QString &name) {
                               return name.startsWith(model::placeholderBucketPrefix);
                           });
    return needs;
}

void keepManaged(BootstrapInputs &missing, const BootstrapInputs &needs, const TofuState &state)
{
    const QMap<QString, QStringList *> lists{{u"state"_s, &missing.stateBuckets},
                                             {u"interface"_s, &missing.interfaceEndpoints},
                                             {u"s3"_s, &missing.s3RouteTables}};
    for (const StateResource &resource : state.resources) {
        const QString &name = resource.name;
        for (const StateInstance &instance :
             resource.isManaged ? resource.instances : QList<StateInstance>()) {
            const QString key = instance.index.toString();
            if (QStringList *list = lists.value(name); list && !list->contains(key))
                list->append(key);
            else if (name == "instance"_L1)
                missing.instanceProfiles.insert(key, needs.instanceProfiles.value(key));
            else if (name == "service"_L1)
                missing.serviceRoles.insert(key, key.section(u'-', -1));
            else if (name == "clients"_L1)
                missing.clientGroup = true;
            else if (resource.type == budgetType)
                missing.dropsBudget = !missing.budget;
        }
    }
}

QJsonObject stateWith(const QList<BootstrapResource> &found)
{
    const QString module = u"module.bootstrap"_s;
    QMap<std::pair<QString, QString>, QMap<QString, QJsonObject>> resources;
    for (const BootstrapResource &one : found) {
        QJsonObject json{{u"index_key"_s, one.key},
                         {u"attributes"_s, one.attributes},
                         {u"schema_version"_s, one.type == "aws_security_group"_L1 ? 1 : 0}};
        if (!one.dependsOn.isEmpty())
            json.insert("dependencies"_L1, QJsonArray{u"%1.%2"_s.arg(module, one.dependsOn)});
        resources[{one.type, one.name}].insert(one.key.toString(), json);
    }
    QJsonArray entries;
    for (const auto &[address, byKey] : resources.asKeyValueRange()) {
        QJsonArray instances;
        for (const QJsonObject &instance : std::as_const(byKey))
            instances.append(instance);
        entries.append(QJsonObject{{u"module"_s, module},
                                   {u"mode"_s, u"managed"_s},
                                   {u"type"_s, address.first},
                                   {u"name"_s, address.second},
                                   {u"provider"_s, uR"(provider["hashicorp/aws"])"_s},
                                   {u"instances"_s, instances}});
    }
    return {
        {u"version"_s, 4}, {u"serial"_s, 1}, {u"lineage"_s, u"found-by-tags"_s}, {u"resources"_s, entries}};
}

QByteArray bootstrapRoot(const BootstrapInputs &inputs, const model::AwsRuntime &runtime,
                         const QString &moduleSource)
{
    hcl::Body file;
    file.comment(u"Generated by `cs-image-system bootstrap`. Edits are overwritten."_s);
    hcl::Body &provider = file.block("provider", {u"aws"_s});
    provider.attribute("region", runtime.region);
    if (!runtime.credentials.profileName.isEmpty())
        provider.attribute("profile", runtime.credentials.profileName);
    provider.attribute("allowed_account_ids", hcl::Value::texts({inputs.account}));
    model::Tags tags = runtime.defaultTags;
    tags.insert({{projectTag, inputs.project}, {bootstrapTag, runtime.name}});
    if (!inputs.uuid.isEmpty())
        tags.insert(uuidTag, inputs.uuid);
    provider.block("default_tags").attribute("tags", tagsValue(tags));
    if (!runtime.ignoreTags.isEmpty()) {
        hcl::Body &ignored = provider.block("ignore_tags");
        for (const terraform::Setting &setting : ignoredTagSettings(runtime))
            ignored.attribute(setting.name, setting.value);
    }
    QList<hcl::MapEntry> profiles;
    QList<hcl::MapEntry> readable;
    for (const auto &[name, locations] : inputs.instanceProfiles.asKeyValueRange()) {
        profiles.append({name, hcl::Value::texts(locations)});
        if (inputs.readableBuckets.contains(name))
            readable.append({name, hcl::Value::texts(inputs.readableBuckets.value(name))});
    }
    hcl::Body &call = file.block("module", {u"bootstrap"_s});
    call.attribute("source", moduleSource);
    call.attribute("name", inputs.name);
    call.attribute("region", runtime.region);
    call.attribute("subnet_id", inputs.subnet);
    call.attribute("state_buckets", hcl::Value::texts(inputs.stateBuckets));
    call.attribute("client_security_group", inputs.clientGroup);
    call.attribute("interface_endpoints", hcl::Value::texts(inputs.interfaceEndpoints));
    call.attribute("s3_route_table_ids", hcl::Value::texts(inputs.s3RouteTables));
    call.attribute("instance_profiles", hcl::Value::map(std::move(profiles), hcl::Layout::Lines));
    call.attribute("readable_buckets", hcl::Value::map(std::move(readable), hcl::Layout::Lines));
    if (!inputs.serviceRoles.isEmpty()) // older copies of the module lack the variable
        call.attribute("service_roles", tagsValue(inputs.serviceRoles));
    QList<hcl::MapEntry> roles;
    for (const QString &role : inputs.instanceProfiles.keys() + inputs.serviceRoles.keys())
        roles.append({role, roleSettings(inputs, role)});
    call.attribute("role_settings", hcl::Value::map(std::move(roles), hcl::Layout::Lines));
    if (inputs.budget)
        call.attribute("budget", hcl::Value::map({{u"dollars"_s, inputs.budget->dollars},
                                                  {u"emails"_s, hcl::Value::texts(inputs.budget->emails)}}));
    return hcl::write(file).text;
}

QList<terraform::SourcedStep> bootstrapSteps(const config::Configuration &configuration,
                                             const model::AwsRuntime &runtime, bool applies, bool removes,
                                             bool dropsEndpoints)
{
    terraform::GatedRoot root;
    const model::Builder *builder = configuration.defaultBuilder(config::BuilderClass::Instance);
    setTool(root, configuration, builder ? *builder : runtime);
    root.appended = {u"-no-color"_s};
    root.sanctions = {
        {u"module.bootstrap.aws_iam_role_policy.buckets"_s, u"no instance uses these buckets any more"_s, {}},
        {u"module.bootstrap.aws_iam_role_policy.access"_s, u"`access` no longer has it"_s, {}},
        {u"module.bootstrap.aws_iam_role_policy_attachment.access"_s, u"`access` no longer has it"_s, {}},
        {u"module.bootstrap.aws_budgets_budget.monthly"_s, u"`budget_email` is not set"_s, {}},
        {u"module.bootstrap.aws_iam_role_policy_attachment.instance"_s,
         u"a policy that cannot read all of Parameter Store replaces it"_s,
         {}}};
    for (const QString &part : dropsEndpoints
                                   ? QStringList{u"aws_vpc_endpoint.interface"_s, u"aws_vpc_endpoint.s3"_s,
                                                 u"aws_security_group.endpoints"_s}
                                   : QStringList())
        root.sanctions.append({u"module.bootstrap."_s + part, u"every instance has internet access"_s, {}});
    if (removes)
        root.sanctions = {{u"module.bootstrap"_s, u"bootstrap --remove"_s, {}}};
    root.guards = true;
    root.mayApply = applies;
    return terraform::gatedSequence(root);
}

gate::Guards bootstrapGuards(const BootstrapInputs &inputs, const QList<gate::GuardSanction> &allowed)
{
    const gate::GuardSanction endpoints{u"module.bootstrap.aws_security_group.endpoints"_s, u"ingress"_s,
                                        u"the VPC has to reach its endpoints"_s};
    return {.account = inputs.account, .sanctions = allowed + QList{endpoints}};
}

} // namespace csis::aws
