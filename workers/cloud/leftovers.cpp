// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/leftovers.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

// It asks each service itself, because the tag index omits resources and lags behind.
QDateTime billedSince(const QJsonObject &entry)
{
    for (const QStringView key : {u"startTime", u"createTime", u"creationTimestamp", u"launchTime"}) {
        if (const QString time = deployed::textAt(entry, key); !time.isEmpty())
            return QDateTime::fromString(time, Qt::ISODate);
    }
    const QJsonValue seconds = entry["CreationTime"_L1]; // of a file system
    return seconds.isDouble() ? QDateTime::fromSecsSinceEpoch(qint64(seconds.toDouble())) : QDateTime();
}

void addListed(Leftovers &found, AccountView &account, const deployed::ResourceKind &kind,
               const LeftoverQuery &query)
{
    using deployed::textAt;
    const Result<QList<QJsonObject>> entries = account.entries(kind);
    if (!entries)
        found.problems.append(entries.error().message);
    for (const QJsonObject &entry : entries.value_or(QList<QJsonObject>())) {
        const QString id = deployed::idAt(entry, kind.listing->id);
        live::AwsTags tags{{u"Name"_s, textAt(entry, u"groupName")}};
        tags.insert(deployed::tagsAt(entry, kind.tags));
        if (kind.isGone(entry) || !query.matches(id, tags))
            continue;
        const QList<cost::CostLine> charges = kind.charges ? kind.charges(entry) : QList<cost::CostLine>();
        found.resources.append({id, tags.value(u"Name"_s), charges,
                                charges.isEmpty() ? QString() : kind.billedAs, tags.value(u"csis_storage"_s),
                                QDateTime::fromString(textAt(entry, u"startTime"), Qt::ISODate),
                                textAt(entry, u"status") == "in-use"_L1,
                                kind.billedAs == "snapshot"_L1 ? tags.value(u"csis_instance"_s) : QString(),
                                billedSince(entry)});
    }
}

} // namespace

Leftovers findLeftovers(AccountView &account, const LeftoverQuery &query)
{
    Leftovers found;
    for (const deployed::ResourceKind &kind : deployed::ResourceKind::all()) {
        if (kind.listing && !kind.tags.isEmpty() &&
            (query.fileSystems || kind.listing->request.service != "efs"_L1))
            addListed(found, account, kind, query);
    }
    const AwsClient &client = account.client();
    const auto addUnless = [&](const QString &missingCode, const Result<QByteArray> &response,
                               const Leftover &resource) {
        if (response)
            found.resources.append(resource);
        else if (response.error().code != missingCode)
            found.problems.append(response.error().message);
    };
    for (const QString &bucket : query.buckets)
        addUnless(u"NoSuchBucket"_s,
                  client.get(u"s3"_s, QString::fromLatin1(QUrl::toPercentEncoding(bucket)) + u"?location="_s),
                  {u"s3://"_s + bucket, {}, {{cost::Meter::Bucket}}, u"bucket"_s});
    for (const QString &role : query.roles)
        addUnless(u"NoSuchEntity"_s, client.ask({u"iam"_s, u"GetRole"_s, {{u"RoleName"_s, role}}}),
                  {u"role/"_s + role, {}, {}});
    for (const QString &profile : query.profiles)
        addUnless(u"NoSuchEntity"_s,
                  client.ask({u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, profile}}}),
                  {u"instance-profile/"_s + profile, {}, {}});
    return found;
}

} // namespace csis::cloud
