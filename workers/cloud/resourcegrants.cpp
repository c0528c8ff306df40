// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/resourcegrants.h"

#include "core/aws/grantpolicies.h"
#include "workers/cloud/say.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

QString bucketPolicyPath(const QString &bucket)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(bucket)) + u"?policy="_s;
}

Result<QByteArray> callForTags(const AwsClient &client, const QString &action, const QString &parameter,
                               QJsonObject request = {})
{
    request.insert("ResourceType"_L1, u"Parameter"_s);
    request.insert("ResourceId"_L1, parameter);
    return client.call(u"ssm"_s, u"AmazonSSM."_s + action, QJsonDocument(request).toJson());
}

} // namespace

Result<std::optional<QJsonObject>> bucketPolicy(const AwsClient &client, const QString &bucket)
{
    const Result<QByteArray> body =
        client.call({.service = u"s3"_s, .name = u"GetBucketPolicy"_s, .path = bucketPolicyPath(bucket)});
    if (!body && body.error().code == "NoSuchBucket"_L1)
        return std::nullopt;
    if (!body && body.error().code == "NoSuchBucketPolicy"_L1)
        return QJsonObject();
    if (!body)
        return std::unexpected(body.error());
    // To take it for none would delete its statements.
    const QJsonDocument policy = QJsonDocument::fromJson(*body);
    if (!policy.isObject())
        return failure(u"aws.answer"_s, tr("The policy of bucket %1 is not a JSON object.").arg(bucket));
    return policy.object();
}

Result<void> putBucketPolicy(const AwsClient &client, const QString &bucket, const QJsonObject &policy)
{
    const QByteArray body = QJsonDocument(policy).toJson(QJsonDocument::Compact);
    return client
        .call({.service = u"s3"_s,
               .name = u"PutBucketPolicy"_s,
               .method = "PUT",
               .path = bucketPolicyPath(bucket),
               .body = body,
               .headers = {"Content-MD5: " +
                           QCryptographicHash::hash(body, QCryptographicHash::Md5).toBase64()}})
        .transform([](const QByteArray &) {});
}

Result<std::optional<live::AwsTags>> readerTagsOf(const AwsClient &client, const QString &parameter)
{
    const Result<QByteArray> body = callForTags(client, u"ListTagsForResource"_s, parameter);
    if (!body && body.error().code == "InvalidResourceId"_L1)
        return std::nullopt;
    if (!body)
        return std::unexpected(body.error());
    live::AwsTags tags;
    for (const QJsonValue tag : QJsonDocument::fromJson(*body)["TagList"_L1].toArray()) {
        if (const QString key = tag["Key"_L1].toString(); key.startsWith(aws::readersTagPrefix))
            tags.insert(key, tag["Value"_L1].toString());
    }
    return tags;
}

Result<void> replaceReaderTags(const AwsClient &client, const QString &parameter, const live::AwsTags &before,
                               const live::AwsTags &after)
{
    QJsonArray tags;
    for (const auto &[key, value] : after.asKeyValueRange())
        tags.append(QJsonObject{{u"Key"_s, key}, {u"Value"_s, value}});
    QStringList surplus = before.keys();
    surplus.removeIf([&](const QString &key) { return after.contains(key); });
    Result<QByteArray> done = callForTags(client, u"AddTagsToResource"_s, parameter, {{u"Tags"_s, tags}});
    if (done && !surplus.isEmpty())
        done = callForTags(client, u"RemoveTagsFromResource"_s, parameter,
                           {{u"TagKeys"_s, QJsonArray::fromStringList(surplus)}});
    return done.transform([](const QByteArray &) {});
}

Result<QString> roleOfProfile(const AwsClient &client, const QString &profile)
{
    const auto answer =
        client.query({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, profile}}});
    if (!answer && answer.error().code == "NoSuchEntity"_L1)
        return QString();
    return answer.transform([](const live::Element &found) {
        return found["GetInstanceProfileResult"_L1]["InstanceProfile"_L1]["Roles"_L1]["member"_L1]["Arn"_L1]
            .text;
    });
}

} // namespace csis::cloud
