// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Version 1 of the implied values. Deployed projects depend on every value here, so none may change.
#include "core/config/impliedvalues.h"

#include "core/base/names.h"
#include "core/model/singlefile.h"
#include "core/schema/binder.h"
#include "core/secrets/markers.h"
#include "core/template/syntax.h"
#include "core/yaml/edits.h"
#include "core/yaml/rewrite.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

using ImpliedKeys = QList<std::pair<QString, QString>>;

constexpr auto impliedBuilders = R"(
state_backends:
  - name: local-state
    type: local
    is_default: true
    path: state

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
    storage_types: [ebs]
    runtimes:
      - name: aws-amazon-linux
        image_builder: stock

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

images:
  - name: linux
    source_image: amazon-linux
    group: team
    runtimes:
      - image_builder: stock
)"_L1;

QString missingKeys(const yaml::Node &written, const ImpliedKeys &keys, const QString &indent)
{
    QString lines;
    for (const auto &[key, value] : keys) {
        if (written.find(key).isMissing())
            lines += u"%1%2: %3\n"_s.arg(indent, key, value);
    }
    return lines;
}

QString impliedSettings(const yaml::Node &written)
{
    const QString lines = missingKeys(written.find(u"config"),
                                      {{u"apply_storage"_s, u"true"_s},
                                       {u"apply_instances"_s, u"true"_s},
                                       {u"use_state_backends"_s, u"true"_s},
                                       {u"module_source_base"_s, u"tfmodules"_s},
                                       {u"csis_config_tag"_s, u"true"_s},
                                       {u"live_updates"_s, u"true"_s}},
                                      u"  "_s);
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

QString impliedRuntime(const yaml::Node &written)
{
    static const QRegularExpression notInRoleNames(u"[^a-z0-9]+"_s);
    const model::SingleFileKeys keys = validKeys(written);
    const QString region = keys.region.isEmpty() ? u"us-east-1"_s : keys.region;
    const QString original = written.find(u"original_id").text();
    const QString id = (original.isEmpty() ? written.find(u"id").text() : original)
                           .toLower()
                           .replace(notInRoleNames, u"-"_s)
                           .left(24);
    QString zone = keys.availabilityZone;
    if (zone.isEmpty() && keys.subnetId.isEmpty())
        zone = region + u'a';
    const auto line = [](const QString &start, const QString &value) {
        return value.isEmpty() ? QString() : QString(start + yaml::writeScalar(value) + u'\n');
    };
    return u"\nruntime_builders:\n  - name: aws\n    type: aws\n    is_default: true\n"_s +
           line(u"    region: "_s, region) + line(u"    account_id: "_s, keys.accountId) +
           line(u"    credentials:\n      profile_name: "_s, keys.profile) +
           u"    default_machine_type: t3.micro\n    session_mechanism: ssm\n"_s +
           line(u"    session_instance_profile: "_s, u"csis-%1-%2"_s.arg(id, region)) +
           line(u"    networking:\n      network: "_s, keys.network.isEmpty() ? u"default"_s : keys.network) +
           line(u"      subnets:\n        - subnet_id: "_s,
                keys.subnetId.isEmpty() ? u"default"_s : keys.subnetId) +
           line(u"          availability_zone: "_s, zone) + u"          is_default: true\n"_s;
}

// The entries of a list that have a usable name.
QList<yaml::Node> namedEntries(const yaml::Node &list)
{
    QList<yaml::Node> entries = list.items();
    entries.removeIf([](const yaml::Node &entry) {
        const QString name = entry.find(u"name").text();
        return safeName(name).isEmpty() || isReservedWord(name) || templates::isTemplate(name) ||
               secrets::isMarker(name);
    });
    return entries;
}

// Files belong to IDs, so a user's ID must not depend on who else is listed, or in what order.
quint32 impliedUid(const QString &name)
{
    constexpr quint32 first = 20000;
    constexpr quint32 count = 40000;
    const QByteArray digest = QCryptographicHash::hash(safeName(name).toUtf8(), QCryptographicHash::Sha256);
    return first + (qFromBigEndian<quint32>(digest.constData()) % count);
}

ImpliedKeys impliedKeysOf(const QString &list, const yaml::Node &entry)
{
    const QString name = entry.find(u"name").text();
    if (list == "users"_L1)
        return {{u"uid"_s, QString::number(impliedUid(name))},
                {u"first_name"_s, yaml::writeScalar(name)},
                {u"last_name"_s, u"\"-\""_s}};
    if (list == "instances"_L1)
        return {{u"image"_s, u"linux"_s}, {u"machine_type"_s, u"t3.micro"_s}};
    ImpliedKeys keys{{u"groups"_s, u"[team]"_s}};
    if (entry.find(u"on_remove").text() != "retain"_L1)
        keys.append({u"final_snapshot"_s, u"true"_s});
    return keys;
}

QString impliedEntries(const yaml::Node &written, const QString &list)
{
    QString lines;
    for (const yaml::Node &entry : namedEntries(written.find(list))) {
        if (const QString keys = missingKeys(entry, impliedKeysOf(list, entry), u"    "_s); !keys.isEmpty())
            lines += u"  - name: %1\n%2"_s.arg(yaml::writeScalar(entry.find(u"name").text()), keys);
    }
    return lines.isEmpty() ? lines : u"\n%1:\n%2"_s.arg(list, lines);
}

QString impliedGroup(const yaml::Node &written)
{
    QStringList admins;
    for (const yaml::Node &user : namedEntries(written.find(u"users")))
        admins.append(yaml::writeScalar(user.find(u"name").text(), yaml::Style::Flow));
    return u"\ngroups:\n  - name: team\n    is_root: true\n    gid: 5001\n    admins: [%1]\n"_s.arg(
        admins.join(u", "_s));
}

} // namespace

QByteArray impliedText(const yaml::Node &written)
{
    QString text = u"# The values that csis.yaml implies.\n"_s + impliedSettings(written) +
                   impliedRuntime(written) + impliedBuilders + impliedGroup(written);
    for (const QString &list : model::singleFileLists())
        text += impliedEntries(written, list);
    return text.toUtf8();
}

QByteArray impliedText(const QByteArray &written)
{
    return impliedText(yaml::read({model::singleFile, written}).root);
}

} // namespace csis::config
