// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/images.h"

#include "core/model/describecommon.h"
#include "core/model/distributions.h"
#include "core/model/shorthands.h"

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

Field bakeTexts(const QString &name, const QString &doc)
{
    return {.name = name, .type = FieldType::TextList, .effect = Effect::Build, .doc = doc};
}

// Older versions accepted any value under these keys, so none may become an error.
Field bakeValue(const QString &name, const QString &doc)
{
    return {.name = name, .type = FieldType::Any, .effect = Effect::Build, .doc = doc};
}

Field stockImageField()
{
    static const Kind kind{
        .key = u"stock_image"_s, .singular = Say::tr("stock image"),
        .doc = Say::tr("An existing AMI to boot. Set distribution, or ami_id, or ssm_parameter, or owner and name. Accounts and packages are set up at first boot."),
        .fields = {{.name = u"distribution"_s, .type = FieldType::Choice, .choices = distributionNames(), .mayBeEncrypted = false,
                    .doc = Say::tr("The vendor's current AMI, in the image's architecture, or else in that of its instances. gpu is Amazon Linux 2023 with NVIDIA's driver."),
                    .form = {Say::tr("Distribution")}},
                   {.name = u"ami_id"_s, .doc = Say::tr("ID of an AMI in the runtime's region.")},
                   {.name = u"ssm_parameter"_s, .doc = Say::tr("Name of an SSM parameter whose value is an AMI ID.")},
                   {.name = u"owner"_s, .doc = Say::tr("Account ID of the AMI's owner, or amazon or self. Requires name.")},
                   {.name = u"name"_s, .doc = Say::tr("AMI name, with * and ? as wildcards. The newest match is used. Requires owner.")},
                   {.name = u"detect_os"_s, .type = FieldType::Boolean,
                    .doc = Say::tr("Lets an instance find out whether it has apt or dnf, whatever the OS builder's type is. Requires live updates.")},
                   {.name = u"preinstalled"_s, .type = FieldType::TextList, .choices = {u"efs"_s, u"okta"_s}, .effect = Effect::Gate,
                    .doc = Say::tr("Storage or identity types whose software the AMI already contains, such as efs for amazon-efs-utils.")}}};
    return {.name = kind.key, .type = FieldType::Object, .doc = kind.doc, .object = [] { return &kind; }};
}

Describe<ImageRuntime> imageRuntime(bool ofBase)
{
    Describe<ImageRuntime> d({.key = u"runtimes"_s, .singular = ofBase ? Say::tr("runtime of a base image") : Say::tr("runtime of an image"),
                              .doc = Say::tr("A runtime on which the image is available."), .unknown = UnknownKeys::Keep});
    d.add(&ImageRuntime::name, {.name = u"name"_s, .required = ofBase, .effect = Effect::Documentation,
                                .doc = Say::tr("Name of this runtime's image.")})
        .add(&ImageRuntime::imageBuilder,
             {.name = u"image_builder"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
              .refersTo = u"image_builders"_s, .doc = Say::tr("The image builder, which determines the runtime."),
              .form = {Say::tr("Image builder")}})
        .checked(stockImageField())
        .add(&ImageRuntime::owners, bakeTexts(u"owners"_s, Say::tr("Accounts that may own the image to start from.")))
        .add(&ImageRuntime::query, {.name = u"query"_s, .type = FieldType::Object, .effect = Effect::Build,
                                    .doc = Say::tr("How a bake finds its source AMI. To boot an existing AMI, use stock_image.")})
        .checked(bakeValue(u"machine_type"_s, Say::tr("Instance type of the bake.")))
        .checked(bakeValue(u"default_machine_type"_s, Say::tr("The same, if machine_type is not set.")))
        .checked(bakeValue(u"ssh_username"_s, Say::tr("SSH user of the bake.")))
        .checked(bakeValue(u"tags"_s, Say::tr("More tags of the baked AMI.")))
        .checked(bakeValue(u"tests"_s, Say::tr("Tests in the bake, which replace the image's on this runtime.")));
    if (ofBase) {
        Field diskSize = bakeValue(u"default_primary_disk_size"_s, Say::tr("Size in GiB of the baked root volume."));
        diskSize.shorthand = sizeShorthand();
        d.checked(bakeValue(u"image_id"_s, Say::tr("The AMI that a bake starts from.")))
            .checked(diskSize);
    }
    return d;
}

const Kind &baseRuntimeKind()
{
    static const Kind kind = imageRuntime(true).done();
    return kind;
}

const Kind &imageRuntimeKind()
{
    static const Kind kind = imageRuntime(false).done();
    return kind;
}

QList<Field> testFields()
{
    static const Kind file{.key = u"files"_s, .singular = Say::tr("file test"),
                           .fields = {{.name = u"path"_s, .required = true, .effect = Effect::Build, .doc = Say::tr("The file.")},
                                      {.name = u"contains"_s, .effect = Effect::Build, .doc = Say::tr("Text that must be in it.")},
                                      {.name = u"mode"_s, .effect = Effect::Build, .doc = Say::tr("Its mode, quoted.")}}};
    static const Kind command{
        .key = u"commands"_s, .singular = Say::tr("command test"),
        .fields = {{.name = u"run"_s, .required = true, .effect = Effect::Build, .doc = Say::tr("The command.")},
                   {.name = u"expect_rc"_s, .type = FieldType::Integer, .defaultText = u"0"_s, .effect = Effect::Build,
                    .doc = Say::tr("The exit status it must have.")},
                   {.name = u"contains"_s, .effect = Effect::Build, .doc = Say::tr("Text that its output must have.")}}};
    return {{.name = u"files"_s, .type = FieldType::ObjectList, .effect = Effect::Build, .doc = Say::tr("Files that must exist."),
             .object = [] { return &file; }},
            bakeTexts(u"packages"_s, Say::tr("Packages that must be installed.")),
            {.name = u"commands"_s, .type = FieldType::ObjectList, .effect = Effect::Build, .doc = Say::tr("Commands that must succeed."),
             .object = [] { return &command; }},
            bakeTexts(u"services_enabled"_s, Say::tr("Services that must be enabled.")),
            bakeTexts(u"users"_s, Say::tr("Accounts that must exist."))};
}

Field mounts()
{
    Field field = bakeTexts(u"mounts"_s, Say::tr("Absolute paths that must be mount points."));
    field.check = [](const QString &name, const QString &value) {
        return value.startsWith(u'/') ? QString() : Say::tr("'%1': tests.post_bake.mounts: '%2' is not absolute; begin it with '/'").arg(name, value);
    };
    return field;
}

Field testsField(Effect effect)
{
    return {.name = u"tests"_s, .type = FieldType::Object, .effect = effect, .doc = Say::tr("Tests of the image. `verify instance` runs those under post_bake."),
            .object = [] { return &imageTestsKind(); }};
}

const QStringList osTypes{u"rhel"_s, u"fedora"_s, u"debian"_s, u"ubuntu"_s, u"alpine"_s, u"amazon"_s};

} // namespace

const Kind &imageTestsKind()
{
    static const Kind kind = [] {
        static const Kind postBake{.key = u"post_bake"_s, .singular = Say::tr("test after launch"),
                                   .doc = Say::tr("Tests to run on a launched instance."),
                                   .fields = testFields() << mounts()};
        return Kind{.key = u"tests"_s, .singular = Say::tr("image tests"), .doc = Say::tr("Tests of the image. `verify instance` runs those under post_bake."),
                    .fields = testFields() << Field{.name = u"post_bake"_s, .type = FieldType::Object, .effect = Effect::Gate,
                                                    .doc = postBake.doc, .object = [] { return &postBake; }}};
    }();
    return kind;
}

const Kind &updatePolicyKind()
{
    static const Kind kind{
        .key = u"update"_s, .singular = Say::tr("update policy"), .doc = Say::tr("What a bake updates."), .unknown = UnknownKeys::Warn,
        .fields = {{.name = u"policy"_s, .type = FieldType::Choice, .choices = {u"none"_s, u"security"_s, u"packages"_s, u"full"_s},
                    .effect = Effect::Build, .doc = Say::tr("Nothing, security fixes, the named packages, or everything.")},
                   bakeTexts(u"packages"_s, Say::tr("Packages to update.")), bakeTexts(u"exclude"_s, Say::tr("Packages to leave alone.")),
                   {.name = u"pin"_s, .type = FieldType::Any, .effect = Effect::Build, .doc = Say::tr("Versions to hold.")},
                   {.name = u"refresh_days"_s, .type = FieldType::Integer, .effect = Effect::Build,
                    .doc = Say::tr("Age in days after which a base is baked again.")}}};
    return kind;
}

const Kind &osBuilderKind()
{
    static const Kind kind = [] {
        Describe<OsBuilder> d({.key = u"os_builders"_s, .singular = Say::tr("OS builder"), .where = u"cfg"_s,
                               .doc = Say::tr("A base image: its operating system, stock image and supported features."),
                               .unknown = UnknownKeys::Warn});
        describeBuilder(d, BuilderKeys::Plain, osTypes, {}, Effect::Build);
        d.add(&OsBuilder::family, {.name = u"family"_s, .required = true, .effect = Effect::Documentation, .doc = Say::tr("Family, such as rhel.")})
            .add(&OsBuilder::familyVersion,
                 {.name = u"family_version"_s, .required = true, .effect = Effect::Documentation, .doc = Say::tr("Version of the family.")})
            .add(&OsBuilder::identityTypes, {.name = u"identity_types"_s, .type = FieldType::TextList, .choices = {u"posix"_s},
                                             .effect = Effect::Gate, .doc = Say::tr("Identity types that its instances support.")})
            .add(&OsBuilder::storageTypes,
                 {.name = u"storage_types"_s, .type = FieldType::TextList, .choices = {u"ebs"_s, u"efs"_s, u"s3"_s},
                  .effect = Effect::Gate, .doc = Say::tr("Storage types that its instances can mount.")})
            .add(&OsBuilder::adminUser, {.name = u"admin_user"_s, .defaultText = u"csisadmin"_s,
                                         .doc = Say::tr("Name of the administrator account. It is created on a stock image if admin keys are declared.")})
            .add(&OsBuilder::adminPublicKeys,
                 {.name = u"admin_public_keys"_s, .type = FieldType::TextList, .oneTextForList = true,
                  .doc = Say::tr("Public keys of the local administrator, besides those of `config`.")})
            .object(&OsBuilder::runtimes,
                    {.name = u"runtimes"_s, .type = FieldType::ObjectList, .required = true,
                     .doc = Say::tr("The runtimes on which it is available: at least one, each with a different image builder.")},
                    baseRuntimeKind)
            .checked(stockImageField())
            .checked(bakeTexts(u"owners"_s, Say::tr("Accounts that may own the AMI that `query` finds.")))
            .checked({.name = u"query"_s, .type = FieldType::Any, .effect = Effect::Build,
                      .doc = Say::tr("Finds the AMI that a bake starts from, by the EC2 filters under `filters`. Replaces stock_image for bakes.")})
            .checked({.name = u"config_username"_s, .effect = Effect::Build, .doc = Say::tr("The SSH user of the AMI that a bake starts from.")})
            .checked({.name = u"default_primary_disk_size"_s, .type = FieldType::Any, .effect = Effect::Build,
                      .doc = Say::tr("Size in GiB of the baked root volume. The default is that of the source AMI."),
                      .shorthand = sizeShorthand()})
            .checked({.name = u"auto_update"_s, .type = FieldType::Any, .effect = Effect::Build,
                      .doc = Say::tr("If true, the default of update.policy is full.")})
            .checked(testsField(Effect::Build))
            .checked({.name = u"update"_s, .type = FieldType::Object, .effect = Effect::Build, .doc = Say::tr("What a bake updates."),
                      .object = [] { return &updatePolicyKind(); }});
        return d.done();
    }();
    return kind;
}

namespace {

const Kind &packerPluginKind()
{
    static const Kind kind =
        Describe<RequiredPlugin>({.key = u"required_plugins"_s, .singular = Say::tr("plugin"),
                                  .doc = Say::tr("A plugin that the bake requires.")})
            .add(&RequiredPlugin::name, {.name = u"name"_s, .required = true, .doc = Say::tr("Local name of the plugin.")})
            .add(&RequiredPlugin::version,
                 {.name = u"version"_s, .required = true, .doc = Say::tr("Version constraint, such as `>= 1.2`.")})
            .add(&RequiredPlugin::source,
                 {.name = u"source"_s, .doc = Say::tr("Address of the plugin, such as `github.com/hashicorp/amazon`.")})
            .checked({.name = u"config"_s, .type = FieldType::Object, .effect = Effect::None,
                      .doc = Say::tr("Ignored.")})
            .done();
    return kind;
}

} // namespace

const Kind &imageBuilderKind()
{
    static const Kind kind = [] {
        Describe<ImageBuilder> d({.key = u"image_builders"_s, .singular = Say::tr("image builder"), .where = u"cfg"_s,
                                  .doc = Say::tr("Links images to the runtime on which they are baked and launched. Any key is accepted."),
                                  .unknown = UnknownKeys::Keep});
        describeBuilder(d, BuilderKeys::WithRuntime, {u"packer-ebs"_s}, {}, Effect::Build);
        d.object(&ImageBuilder::requiredPlugins,
                 {.name = u"required_plugins"_s, .type = FieldType::ObjectList, .effect = Effect::Tooling, .doc = Say::tr("Plugins that the bake requires.")},
                 packerPluginKind);
        d.checked(bakeValue(u"default_machine_type"_s, Say::tr("Instance type of its bakes. The default is the runtime's.")));
        d.add(&ImageBuilder::variables, {.name = u"variables"_s, .type = FieldType::Object, .effect = Effect::Build,
                                         .doc = Say::tr("Variables for every modification: in the environment of scripts, and as extra variables of playbooks.")});
        return d.done();
    }();
    return kind;
}

const Kind &modBuilderKind()
{
    static const Kind kind = [] {
        Describe<ModBuilder> d({.key = u"mod_builders"_s, .singular = Say::tr("modification builder"), .where = u"cfg"_s,
                                .doc = Say::tr("How a bake runs the modifications of images. Any key is accepted."),
                                .unknown = UnknownKeys::Keep});
        describeBuilder(d, BuilderKeys::Plain, {u"bash-remote"_s, u"ansible"_s});
        d.checked(bakeValue(u"configuration_user"_s, Say::tr("The user who runs the modifications.")))
            .checked(bakeValue(u"environment_vars"_s, Say::tr("For bash-remote: environment variables of the scripts.")))
            .checked(bakeValue(u"execute_command"_s, Say::tr("For bash-remote: Packer's command that runs a script.")))
            .checked(bakeValue(u"expect_disconnect"_s, Say::tr("For bash-remote: true if a script ends the connection, as a reboot does.")))
            .checked(bakeValue(u"extra_arguments"_s, Say::tr("For ansible: more arguments of ansible-playbook.")))
            .checked(bakeValue(u"ansible_connection"_s, Say::tr("For ansible: the connection plugin.")));
        return d.done();
    }();
    return kind;
}

const Kind &imageKind()
{
    static const Kind kind = [] {
        Describe<Image> d({.key = u"images"_s, .singular = Say::tr("image"), .where = u"images"_s,
                           .doc = Say::tr("An image that instances are launched from."), .unknown = UnknownKeys::Warn});
        describeItem(d, true, Effect::Build);
        d.add(&Image::type, {.name = u"type"_s, .type = FieldType::Reference, .defaultText = u"default"_s,
                             .refersTo = u"image_builders"_s, .effect = Effect::Load, .doc = Say::tr("The primary image builder."),
                             .form = {Say::tr("Image builder")}})
            .add(&Image::sourceImage, {.name = u"source_image"_s, .type = FieldType::Reference, .required = true,
                                       .refersTo = u"source_images"_s,
                                       .doc = Say::tr("The OS builder or image it starts from."),
                                       .form = {Say::tr("Based on")}})
            .add(&Image::group, {.name = u"group"_s, .type = FieldType::Reference, .refersTo = u"groups"_s,
                                 .doc = Say::tr("The group that owns its instances."),
                                 .form = {Say::tr("Group")}})
            .object(&Image::runtimes,
                    {.name = u"runtimes"_s, .type = FieldType::ObjectList, .required = true,
                     .doc = Say::tr("The runtimes on which it is available: at least one, each with a different image builder."),
                     .form = {Say::tr("Runtimes")}},
                    imageRuntimeKind)
            .checked(stockImageField())
            .add(&Image::parentPolicy, {.name = u"parent_policy"_s, .type = FieldType::Choice, .defaultText = u"pinned"_s,
                                        .choices = {u"pinned"_s, u"follow"_s}, .effect = Effect::Gate,
                                        .doc = Say::tr("With follow, every run looks up the stock image again, and a new build of the parent makes a bake due. Pinned instances still keep their AMI."),
                                        .form = {Say::tr("Newer parent images")}})
            .add(&Image::modifications, {.name = u"modifications"_s, .type = FieldType::Any, .effect = Effect::Build,
                                         .doc = Say::tr("Changes that a bake applies to the parent image, in order."),
                                         .form = {Say::tr("Modifications")}})
            .add(&Image::tests, testsField(Effect::Gate))
            .add(&Image::variables,
                 {.name = u"variables"_s, .type = FieldType::Object, .effect = Effect::Build, .doc = Say::tr("Variables for every modification: in the environment of scripts, and as extra variables of playbooks.")})
            .add(&Image::architecture,
                 {.name = u"architecture"_s, .effect = Effect::Gate, .doc = Say::tr("x86_64 or arm64. Validation compares it with the instance types."),
                  .form = {Say::tr("Architecture")}})
            .add(&Image::primaryDiskSize, {.name = u"primary_disk_size"_s, .type = FieldType::Integer,
                                           .doc = Say::tr("Size in GiB of the root volume of its bakes, and of instances that are launched from a stock image."),
                                           .shorthand = sizeShorthand(), .synonyms = {u"disk_size"_s, u"root_volume_size"_s},
                                           .form = {Say::tr("Root volume"), Section::Other, 0, u"GiB"_s}})
            .add(&Image::retention, {.name = u"retention"_s, .type = FieldType::Any, .effect = Effect::Gate,
                                     .doc = Say::tr("How many builds are kept: {keep: number}.")})
            .add(&Image::release, {.name = u"release"_s, .type = FieldType::Any, .effect = Effect::Gate,
                                   .doc = Say::tr("The release model it joins: {model: name}.")});
        return d.done();
    }();
    return kind;
}

} // namespace csis::model
