// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/bucketdefaults.h"

#include "core/stateless/children.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// With a condition, only S3 can tell whether a statement is public.
bool isPublicPolicy(const QString &policy)
{
    const QJsonObject document = QJsonDocument::fromJson(policy.toUtf8()).object();
    return std::ranges::any_of(valuesAt(document, u"Statement"_s), [](const QJsonValue &statement) {
        const QList<QJsonValue> principals = valuesAt(statement, u"Principal.AWS"_s)
                                             << statement["Principal"_L1];
        return statement["Effect"_L1] == "Allow"_L1 && !hasValue(statement["Condition"_L1]) &&
               principals.contains(QJsonValue(u"*"_s));
    });
}

// The types of the settings whose default values make this change fail.
QStringList forbiddingSettings(const PlannedInstance &instance)
{
    const QString block = u"aws_s3_bucket_public_access_block"_s;
    if (instance.isNoOp() || !instance.isDeclared())
        return {};
    if (instance.address.type == "aws_s3_bucket_policy"_L1)
        return isPublicPolicy(instance.after["policy"_L1].toString()) ? QStringList{block} : QStringList();
    if (instance.address.type != "aws_s3_bucket_acl"_L1)
        return {};
    QStringList types{u"aws_s3_bucket_ownership_controls"_s};
    if (instance.after["acl"_L1].toString().startsWith("public-"_L1))
        types.append(block);
    return types;
}

const PlannedInstance *findForBucket(const PlanView &view, const QString &type, const QJsonValue &bucket)
{
    const auto found = std::ranges::find_if(view.instances, [&](const PlannedInstance &one) {
        return one.address.type == type &&
               (one.before["bucket"_L1] == bucket || one.after["bucket"_L1] == bucket);
    });
    return found == view.instances.end() ? nullptr : &*found;
}

// A failed request is reported by the search for undeclared settings, which sends the same one.
bool hasDefaultSetting(Lister &lister, const TypeRow &row, const PlannedInstance &bucket)
{
    const QJsonObject arguments{{row.parentArgument, bucket.before[row.parentAttribute]}};
    const auto isListed = [&](const Listing &listing) {
        return !listChildren(lister, row, listing, arguments, bucket.before)
                    .value_or(QList<ChildResource>())
                    .isEmpty();
    };
    Listing anyValue = row.listings.first();
    anyValue.where = {};
    return isListed(anyValue) && !isListed(row.listings.first());
}

} // namespace

QList<Error> checkBucketDefaults(const PlanView &view,
                                 const std::function<Lister &(const QString &provider)> &listerOf)
{
    QList<Error> errors;
    for (const PlannedInstance &instance : view.instances) {
        const QJsonValue name = instance.after["bucket"_L1];
        for (const QString &type : forbiddingSettings(instance)) {
            const PlannedInstance *bucket = findForBucket(view, u"aws_s3_bucket"_s, name);
            if (!name.isString() || !bucket || !bucket->stands() || bucket->destroys() ||
                findForBucket(view, type, name))
                continue;
            Lister &lister = listerOf(view.blocks.value(bucket->address.declaration()).provider);
            if (hasDefaultSetting(lister, *rowOf(type), *bucket))
                errors.append(
                    {u"stateless.unrecorded-removal"_s,
                     tr("%1 is forbidden by the %2 of bucket %3, which has AWS's default values and "
                        "is not deleted without a record. Declare it with the values that you want.")
                         .arg(instance.address.text(), type, name.toString())});
        }
    }
    return errors;
}

} // namespace csis::stateless
