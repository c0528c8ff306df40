// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/singlefile.h"

#include "core/model/describecommon.h"
#include "core/model/internalports.h"
#include "core/model/registry.h"
#include "core/model/settings.h"
#include "core/model/wishes.h"
#include "core/schema/shorthand.h"
#include "core/yaml/derived.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

// These values are copied into the implied runtime, so they cannot be templates or encrypted.
schema::Check looksLike(const QString &pattern, const QString &example)
{
    return [expression = QRegularExpression(QRegularExpression::anchoredPattern(pattern)),
            example](const QString &, const QString &value) {
        return expression.match(value).hasMatch()
                   ? QString()
                   : Say::tr("'%1' is not valid here; write a plain value such as %2").arg(value, example);
    };
}

QString checkRegion(const QString &name, const QString &value)
{
    if (const QString region = regionOfZone(value); !region.isEmpty())
        return Say::
            tr("'%1' is an availability zone, not a region; write `region: %2` and `availability_zone: %1`")
                .arg(value, region);
    return looksLike(u"[a-z]+(-[a-z]+)+-\\d+"_s, u"us-east-1"_s)(name, value);
}

schema::Expansion expandLowercase(const yaml::Node &scalar)
{
    static const QRegularExpression word(uR"(\A[a-z0-9-]*[A-Z][A-Za-z0-9-]*\z)"_s);
    return word.match(scalar.text()).hasMatch() ? yaml::derivedScalar(scalar, scalar.text().toLower())
                                                : yaml::Node();
}

schema::Expansion expandAccountId(const yaml::Node &scalar)
{
    static const QRegularExpression grouped(uR"(\A\d{4}-\d{4}-\d{4}\z)"_s);
    return grouped.match(scalar.text()).hasMatch()
               ? yaml::derivedScalar(scalar, QString(scalar.text()).remove(u'-'), yaml::Style::DoubleQuoted)
               : yaml::Node();
}

QString checkDefaultsVersion(const QString &, const QString &value)
{
    if (value.toInt() >= 1 && value.toInt() <= newestDefaults) // the loader reports an outdated one
        return {};
    return Say::tr("this version of CSIS Studio does not know `defaults: %1`; its newest is %2. "
                   "If the number is correct, upgrade CSIS Studio.")
        .arg(value)
        .arg(newestDefaults);
}

// Every required key of an entry is implied, except its name.
schema::Field withImpliedKeys(schema::Field list)
{
    const auto relaxed = std::make_shared<schema::Kind>(*list.object());
    for (schema::Field &field : relaxed->fields)
        field.required = field.name == "name"_L1;
    list.object = [relaxed] { return relaxed.get(); };
    list.variant = {};
    return list;
}

} // namespace

QString singleFileKeyFor(const QString &key)
{
    static const QHash<QString, QString> renamed{{u"profile_name"_s, u"profile"_s},
                                                 {u"default_tags"_s, u"tags"_s},
                                                 {u"session_instance_profile"_s, u"instance_profile"_s},
                                                 {u"addl_security_groups"_s, u"security_groups"_s}};
    return renamed.value(key, key);
}

QString regionOfZone(const QString &zone)
{
    static const QRegularExpression name(uR"(\A([a-z]+(?:-[a-z]+)+-\d+)(?:-[a-z]+-\d+)?[a-z]\z)"_s);
    return name.match(zone).captured(1);
}

const schema::Kind &singleFileKeysKind()
{
    static const schema::Shorthand anyCase{.expand = expandLowercase,
                                           .doc = Say::tr("Case does not matter.")};
    static const schema::Shorthand grouped{
        .expand = expandAccountId, .doc = Say::tr("You can write it with dashes, as the AWS console does.")};
    static const schema::Kind kind =
        schema::Describe<SingleFileKeys>({.singular = singleFile, .where = singleFile})
            .add(&SingleFileKeys::defaults,
                 {.name = u"defaults"_s,
                  .type = schema::FieldType::Integer,
                  .required = true,
                  .mayBeEncrypted = false,
                  .effect = schema::Effect::Load,
                  .doc = Say::tr("The version of the implied values. No later release changes them in a way "
                                 "that replaces a resource."),
                  .whenMissing = Say::tr("csis.yaml: `defaults` is missing. In a new project, add `defaults: "
                                         "%1`; in a deployed one, restore the number that it had.")
                                     .arg(newestDefaults),
                  .check = checkDefaultsVersion,
                  .form = {Say::tr("Version of the defaults")}})
            .add(&SingleFileKeys::region, {.name = u"region"_s,
                                           .required = true,
                                           .mayBeEncrypted = false,
                                           .doc = Say::tr("AWS region."),
                                           .check = checkRegion,
                                           .shorthand = &anyCase,
                                           .synonyms = {u"aws_region"_s, u"location"_s},
                                           .form = {Say::tr("Region"), Section::General}})
            .add(&SingleFileKeys::profile, {.name = u"profile"_s,
                                            .mayBeEncrypted = false,
                                            .effect = schema::Effect::Tooling,
                                            .doc = Say::tr("Profile of the AWS configuration."),
                                            .check = looksLike(u"[^{}\\[\\]\\p{C}]+"_s, u"lab"_s),
                                            .synonyms = {u"aws_profile"_s, u"profile_name"_s},
                                            .form = {Say::tr("AWS profile"), Section::General}})
            .add(&SingleFileKeys::accountId,
                 {.name = u"account_id"_s,
                  .mayBeEncrypted = false,
                  .effect = schema::Effect::Gate,
                  .doc = Say::tr("AWS account ID. Credentials for any other account are rejected."),
                  .check = looksLike(u"\\d{12}"_s, u"\"123456789012\""_s),
                  .shorthand = &grouped,
                  .synonyms = {u"account"_s, u"aws_account_id"_s},
                  .form = {Say::tr("Account ID"), Section::General}})
            .add(&SingleFileKeys::availabilityZone,
                 {.name = u"availability_zone"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("Zone of the instances and volumes. Defaults to the region's zone a, or to "
                                 "the zone of `subnet_id`."),
                  .check = looksLike(u"[a-z0-9-]+"_s, u"us-east-1b"_s),
                  .shorthand = &anyCase,
                  .synonyms = {u"zone"_s, u"az"_s},
                  .form = {Say::tr("Availability zone")}})
            .add(
                &SingleFileKeys::subnetId,
                {.name = u"subnet_id"_s,
                 .mayBeEncrypted = false,
                 .doc = Say::tr("Subnet of the instances. Defaults to the zone's subnet in the default VPC."),
                 .check = looksLike(u"subnet-[0-9a-z]+"_s, u"subnet-0a1b2c3d"_s),
                 .synonyms = {u"subnet"_s},
                 .form = {Say::tr("Subnet")}})
            .add(&SingleFileKeys::network,
                 {.name = u"network"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("The VPC of `subnet_id`. By default it is looked up."),
                  .check = looksLike(u"vpc-[0-9a-z]+"_s, u"vpc-0a1b2c3d"_s),
                  .synonyms = {u"vpc"_s, u"vpc_id"_s},
                  .form = {Say::tr("VPC")}})
            .add(&SingleFileKeys::state,
                 {.name = u"state"_s,
                  .type = schema::FieldType::Choice,
                  .defaultText = u"local"_s,
                  .choices = {u"local"_s, u"s3"_s},
                  .mayBeEncrypted = false,
                  .foldCase = true,
                  .doc = Say::tr("Where the state is stored: in the directory `state`, or in a bucket that "
                                 "the first apply creates and a team can share."),
                  .synonyms = {u"backend"_s, u"state_backend"_s},
                  .form = {Say::tr("Where the state is kept"), Section::General}})
            .add(&SingleFileKeys::stateBucket,
                 {.name = u"state_bucket"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("The bucket of `state: s3`. By default it is named after the project, the "
                                 "account and the region."),
                  .check = looksLike(u"[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]"_s, u"lab-state"_s),
                  .form = {Say::tr("State bucket")}})
            .add(&SingleFileKeys::internalPorts, internalPortsField())
            .add(&SingleFileKeys::tags, defaultTagsField(u"tags"_s))
            .add(&SingleFileKeys::ignoreTags, ignoreTagsField())
            .add(&SingleFileKeys::permissionsBoundary, permissionsBoundaryField())
            .add(&SingleFileKeys::instanceProfile,
                 {.name = u"instance_profile"_s,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("The name of an existing instance profile, in place of the one that the "
                                 "project creates."),
                  .check = looksLike(u"[\\w+=,.@-]{1,128}"_s, u"lab-instances"_s),
                  .synonyms = {u"role"_s, u"iam_role"_s},
                  .form = {Say::tr("Instance profile")}})
            .add(&SingleFileKeys::securityGroups,
                 {.name = u"security_groups"_s,
                  .type = schema::FieldType::TextList,
                  .mayBeEncrypted = false,
                  .doc = Say::tr(
                      "Existing security groups to attach to every instance, besides the project's own."),
                  .check = looksLike(u"sg-[0-9a-z]+"_s, u"sg-0a1b2c3d"_s),
                  .form = {Say::tr("More security groups")}})
            .object(&SingleFileKeys::access, accessField(), accessKind)
            .done();
    return kind;
}

const schema::Kind &projectFormKind()
{
    static const schema::Kind kind = [] {
        schema::Field settings = *globalSettingsKind().field(u"config");
        const auto shown = std::make_shared<schema::Kind>(*settings.object());
        shown->fields.removeIf([](const schema::Field &field) { return field.form.label.isEmpty(); });
        settings.object = [shown] { return shown.get(); };
        settings.required = true; // or the form would offer to remove it, with the keys that it does not show
        settings.form = {Say::tr("Budget")};
        schema::Kind all = singleFileKeysKind();
        all.fields.append(settings);
        return all;
    }();
    return kind;
}

const QStringList &singleFileLists()
{
    static const QStringList lists{u"users"_s, u"storages"_s, u"instances"_s};
    return lists;
}

const schema::Kind &singleFileKind()
{
    static const schema::Kind kind = [] {
        schema::Kind whole = singleFileKeysKind();
        whole.fields += globalSettingsKind().fields;
        whole.wishes = projectWishes();
        std::ranges::find(whole.fields, u"id"_s, &schema::Field::name)->synonyms = {u"name"_s, u"project"_s};
        for (const QString &list : singleFileLists())
            whole.fields.append(withImpliedKeys(*documentKind(itemFolder(list))->field(list)));
        return whole;
    }();
    return kind;
}

} // namespace csis::model
