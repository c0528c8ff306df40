// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The implied settings, builders and images. Deployed projects depend on every value here, so none may
// change.
#include "core/config/impliedvalues.h"

#include "core/config/impliedentries.h"
#include "core/model/distributions.h"
#include "core/model/instancedefaults.h"
#include "core/model/singlefile.h"
#include "core/schema/binder.h"
#include "core/yaml/edits.h"
#include "core/yaml/rewrite.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

constexpr auto impliedLocalBackend = R"(
state_backends:
  - name: local-state
    type: local
    is_default: true
    path: state
)"_L1;

// %1: more OS builders. %2: the default bucket.
constexpr auto impliedBuilders = R"(
executables:
  - name: tofu
    type: tofu
    binary: tofu
    version: ">=1.6,<2"

group_builders:
  - name: people
    type: posix
    is_default: true
    shell: /bin/bash
    admin_sudo: true

user_builders:
  - name: accounts
    type: posix
    is_default: true

os_builders:
  - name: amazon-linux
    type: amazon
    is_default: true
    family: amazon
    family_version: "2023"
    stock_image:
      ssm_parameter: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
    identity_types: [posix]
    storage_types: [ebs, efs, s3]
    runtimes:
      - name: aws-amazon-linux
        image_builder: stock
%1
image_builders:
  - name: stock
    type: packer-ebs
    is_default: true

instance_builders:
  - name: machines
    type: tofu
    is_default: true
    executable: tofu
    required_plugins:
      - {name: aws, source: hashicorp/aws, version: ">= 5.0, < 7.0"}

storage_builders:
  - name: disks
    type: tf-aws-ebs
    is_default: true
    executable: tofu
    required_plugins:
      - {name: aws, source: hashicorp/aws, version: ">= 5.0, < 7.0"}
    size: 20
    variables:
      volume_type: gp3
      encrypted: true
    aliases: [ebs]
  - name: efs
    type: tf-aws-efs
    executable: tofu
    required_plugins:
      - {name: aws, source: hashicorp/aws, version: ">= 5.0, < 7.0"}
    variables:
      encrypted: true
  - name: s3
    type: tf-aws-s3
    executable: tofu
    required_plugins:
      - {name: aws, source: hashicorp/aws, version: ">= 5.0, < 7.0"}
    bucket_name: %2
)"_L1;

constexpr auto impliedOsBuilder = R"(  - name: %1-base
    type: %1
    family: %1
    family_version: "%2"
    identity_types: [posix]
    storage_types: [ebs, efs, s3]
    runtimes:
      - name: aws-%1
        image_builder: stock
)"_L1;

constexpr auto impliedImage = R"(  - name: %1
    source_image: %2
    stock_image: {distribution: %3}
    architecture: %4
    primary_disk_size: %5
    group: team
    runtimes:
      - image_builder: stock
)"_L1;

constexpr auto impliedOwnImage = R"(  - name: %1
    source_image: amazon-linux
    stock_image: %2
    primary_disk_size: 30
    group: team
    runtimes:
      - image_builder: stock
)"_L1;

QString impliedSettings(const ImpliedProject &project)
{
    const ImpliedKeys keys{{u"apply_storage"_s, u"true"_s},      {u"apply_instances"_s, u"true"_s},
                           {u"use_state_backends"_s, u"true"_s}, {u"module_source_base"_s, u"tfmodules"_s},
                           {u"csis_config_tag"_s, u"true"_s},    {u"live_updates"_s, u"true"_s},
                           {u"explicit_removal"_s, u"true"_s},   {u"final_snapshots"_s, u"true"_s},
                           {u"member_tags"_s, u"true"_s}};
    const QString lines = missingKeys(project.written.find(u"config"), keys, u"  "_s);
    return lines.isEmpty() ? lines : u"\nconfig:\n"_s + lines;
}

// A value that is not valid is left out here. The loader reports it.
model::SingleFileKeys validKeys(const yaml::Node &written)
{
    schema::Kind kind = model::singleFileKeysKind();
    for (schema::Field &field : kind.fields)
        field.required = false;
    model::SingleFileKeys keys;
    for (const yaml::Entry &entry : written.entries()) {
        QList<Diagnostic> problems;
        model::SingleFileKeys withEntry = keys;
        if (kind.field(entry.key.text()))
            schema::Binder({}, problems).bind(kind, &withEntry, yaml::withEntries({}, {entry}));
        if (!hasErrors(problems))
            keys = withEntry;
    }
    return keys;
}

// Nothing is implied for a key that an instance inherits, and the other implied values follow from it.
yaml::Node withSharedSettings(const yaml::Node &written)
{
    const yaml::Node defaults = written.find(QString(model::instanceDefaultsKey));
    const yaml::Entry *list = written.entry(u"instances");
    if (!defaults.isMapping() || !list)
        return written;
    QList<yaml::Node> instances = list->value.items();
    for (yaml::Node &instance : instances)
        instance = model::withInheritedEntries(instance, defaults);
    return yaml::overlaid(written,
                          yaml::withEntries({}, {{list->key, yaml::withItems(list->value, instances)}}));
}

ImpliedProject projectOf(const yaml::Node &written)
{
    static const QRegularExpression notInRoleNames(u"[^a-z0-9]+"_s);
    ImpliedProject project{withSharedSettings(written), validKeys(written), {}};
    if (project.keys.region.isEmpty())
        project.keys.region = u"us-east-1"_s;
    const QString original = written.find(u"original_id").text();
    project.id = (original.isEmpty() ? written.find(u"id").text() : original)
                     .toLower()
                     .replace(notInRoleNames, u"-"_s)
                     .left(24);
    return project;
}

QString lineIfSet(const QString &start, const QString &value)
{
    return value.isEmpty() ? QString() : QString(start + yaml::writeScalar(value) + u'\n');
}

QString impliedRuntime(const ImpliedProject &project)
{
    const model::SingleFileKeys &keys = project.keys;
    const QString &region = keys.region;
    QString tags = keys.tags.isEmpty() ? QString() : u"    default_tags:\n"_s;
    for (const auto &[key, value] : keys.tags.asKeyValueRange())
        tags += u"      %1: %2\n"_s.arg(yaml::writeScalar(key, yaml::Style::DoubleQuoted),
                                        yaml::writeScalar(value, yaml::Style::DoubleQuoted));
    const auto line = lineIfSet;
    return u"\nruntime_builders:\n  - name: aws\n    type: aws\n    is_default: true\n"_s +
           line(u"    region: "_s, region) + line(u"    account_id: "_s, keys.accountId) +
           line(u"    credentials:\n      profile_name: "_s, keys.profile) +
           u"    default_machine_type: t3.micro\n    session_mechanism: ssm\n"_s +
           line(u"    session_instance_profile: "_s, keys.instanceProfile.isEmpty()
                                                         ? u"csis-%1-%2"_s.arg(project.id, region)
                                                         : keys.instanceProfile) +
           line(u"    permissions_boundary: "_s, keys.permissionsBoundary) + tags +
           listIfSet(u"    ignore_tags: "_s, keys.ignoreTags) +
           line(u"    networking:\n      network: "_s, keys.network.isEmpty() ? u"default"_s : keys.network) +
           listIfSet(u"      addl_security_groups: "_s, keys.securityGroups) +
           listIfSet(u"      internal_ports: "_s, keys.internalPorts) +
           (project.hasOtherZones() ? u"      instance_zones: true\n"_s : QString()) +
           line(u"      subnets:\n        - subnet_id: "_s,
                keys.subnetId.isEmpty() ? u"default"_s : keys.subnetId) +
           line(u"          availability_zone: "_s, project.zone()) + u"          is_default: true\n"_s;
}

QString impliedBackend(const ImpliedProject &project)
{
    const model::SingleFileKeys &keys = project.keys;
    if (keys.state != "s3"_L1)
        return impliedLocalBackend;
    return u"\nstate_backends:\n  - name: shared-state\n    type: s3\n    is_default: true\n"_s +
           lineIfSet(u"    bucket: "_s,
                     keys.stateBucket.isEmpty() ? project.bucketName(u"state"_s) : keys.stateBucket) +
           lineIfSet(u"    key: "_s, project.id) + lineIfSet(u"    region: "_s, keys.region) +
           lineIfSet(u"    profile: "_s, keys.profile) + u"    encrypt: true\n    use_lockfile: true\n"_s;
}

QString impliedBuildersAndImages(const ImpliedProject &project)
{
    QString text = impliedBuilders.arg(impliedOsBuilder.arg(u"ubuntu"_s, u"24.04"_s) +
                                           impliedOsBuilder.arg(u"debian"_s, u"13"_s),
                                       project.bucketName(u"files"_s)) +
                   u"\nimages:\n"_s;
    if (project.keys.state == "s3"_L1) // for `use_lockfile`
        text.replace(">=1.6,"_L1, ">=1.10,"_L1);
    const QStringList armImages = armImagesOf(project);
    for (const auto &[name, source] : impliedImageSources()) {
        const model::Distribution &distribution = *model::distribution(source);
        const QString base =
            distribution.osType == "amazon"_L1 ? u"amazon-linux"_s : distribution.osType + u"-base"_s;
        const QString size = distribution.hasGpuDriver ? u"100"_s : u"30"_s;
        text += impliedImage.arg(name, base, source, u"x86_64"_s, size);
        if (name != source)
            text += u"    aliases: [%1]\n"_s.arg(source);
        if (const QString arm = name + armImageSuffix; armImages.contains(arm))
            text += impliedImage.arg(arm, base, source, u"arm64"_s, size);
    }
    for (const OwnImage &own : ownImagesOf(project))
        text += impliedOwnImage.arg(own.name, own.stockImage());
    return text;
}

} // namespace

QByteArray impliedText(const yaml::Node &written, const VolumeZones &deployed)
{
    ImpliedProject project = projectOf(written);
    project.keepZones(deployed);
    return QString(u"# The values that csis.yaml implies.\n"_s + impliedSettings(project) +
                   impliedRuntime(project) + impliedBackend(project) + impliedBuildersAndImages(project) +
                   impliedEntries(project))
        .toUtf8();
}

yaml::Node impliedInstanceKeys(const yaml::Node &written)
{
    const yaml::Node bare = yaml::read({model::singleFile, "instances: [{name: a}]"}).root;
    const QByteArray implied = impliedText(yaml::overlaid(written, bare));
    return yaml::read({model::impliedFile, implied}).root.find(u"instances").items().value(0);
}

QList<yaml::Node> impliedHomes(const yaml::Node &written)
{
    const ImpliedProject project = projectOf(written);
    QList<yaml::Node> homes =
        yaml::read({model::impliedFile, impliedEntries(project).toUtf8()}).root.find(u"storages").items();
    const QList<yaml::Node> declared = written.find(u"storages").items();
    const auto nameOf = [](const yaml::Node &entry) { return entry.find(u"name").text(); };
    homes.removeIf(
        [&](const yaml::Node &one) { return std::ranges::contains(declared, nameOf(one), nameOf); });
    return homes;
}

QByteArray impliedText(const QByteArray &written, const VolumeZones &deployed)
{
    return impliedText(yaml::read({model::singleFile, written}).root, deployed);
}

} // namespace csis::config
