// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/accountkeys.h"

#include "core/model/describecommon.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

// IAM would read `*`, `?` and `${` as patterns.
QString checkS3Url(const QString &, const QString &value)
{
    static const QRegularExpression url(
        uR"(\As3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[^/*?${}\p{C}]+)*/?\z)"_s);
    return value.size() <= 1024 && url.match(value).hasMatch()
               ? QString()
               : Say::tr("'%1' is not a bucket or a directory in one; write s3://BUCKET or "
                         "s3://BUCKET/PREFIX, without wildcards")
                     .arg(value.left(100));
}

QString checkPolicyArn(const QString &, const QString &value)
{
    static const QRegularExpression arn(uR"(\Aarn:aws[a-z-]*:iam::(aws|\d{12}):policy(/[\w+=,.@-]+)+\z)"_s);
    return arn.match(value).hasMatch()
               ? QString()
               : Say::tr("'%1' is not the ARN of an IAM policy, such as arn:aws:iam::123456789012:policy/lab")
                     .arg(value);
}

} // namespace

QString s3Location(const QString &url)
{
    return url.section(u'/', 1, -1, QString::SectionSkipEmpty);
}

const Kind &accessKind()
{
    static const Kind kind =
        Describe<Access>({.key = u"access"_s, .singular = Say::tr("access"), .doc = accessField().doc})
            .add(&Access::read, {.name = u"read"_s,
                                 .type = FieldType::TextList,
                                 .mayBeEncrypted = false,
                                 .doc = Say::tr("Buckets or directories to read, as s3://BUCKET/PREFIX."),
                                 .check = checkS3Url,
                                 .synonyms = {u"read_only"_s},
                                 .form = {Say::tr("Read from"), Section::General}})
            .add(&Access::write,
                 {.name = u"write"_s,
                  .type = FieldType::TextList,
                  .mayBeEncrypted = false,
                  .doc = Say::tr("Buckets or directories in which to read, write and delete."),
                  .check = checkS3Url,
                  .form = {Say::tr("Write to"), Section::General}})
            .add(&Access::policies, {.name = u"policies"_s,
                                     .type = FieldType::TextList,
                                     .mayBeEncrypted = false,
                                     .doc = Say::tr("ARNs of IAM policies to attach to the role."),
                                     .check = checkPolicyArn,
                                     .form = {Say::tr("IAM policies"), Section::General}})
            .done();
    return kind;
}

Field accessField()
{
    return {.name = u"access"_s,
            .type = FieldType::Object,
            .doc = Say::tr("Existing buckets and services that every user of the instances can use."),
            .form = {Say::tr("Access to existing data")}};
}

Field defaultTagsField(const QString &name)
{
    return {.name = name,
            .type = FieldType::TextMap,
            .mayBeEncrypted = false,
            .doc = Say::tr(
                "Tags for everything that the project creates, sent with the request that creates it."),
            .form = {Say::tr("Tags on everything")}};
}

Field ignoreTagsField()
{
    return {.name = u"ignore_tags"_s,
            .type = FieldType::TextList,
            .mayBeEncrypted = false,
            .effect = Effect::Tooling,
            .doc = Say::tr("Tags that other systems own. Plans and drift checks leave them alone. End a key "
                           "with * to match a prefix."),
            .form = {Say::tr("Ignored tags")}};
}

Field permissionsBoundaryField()
{
    return {.name = u"permissions_boundary"_s,
            .mayBeEncrypted = false,
            .doc = Say::tr("ARN of the policy that limits every role that the project creates."),
            .check = checkPolicyArn,
            .form = {Say::tr("Permissions boundary")}};
}

} // namespace csis::model
