// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/backuppolicies.h"

#include "workers/cloud/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::cloud {

Result<QList<FailedBackupPolicy>> failedBackupPolicies(const AwsClient &client)
{
    const auto get = [&](const QString &operation, const QString &path) {
        return client.call({.service = u"dlm"_s, .name = operation, .path = path})
            .and_then([&](const QByteArray &body) -> Result<QJsonObject> {
                const QJsonDocument document = QJsonDocument::fromJson(body);
                if (!document.isObject())
                    return failure(u"aws.answer"_s, tr("%1: the response is not JSON").arg(operation));
                return document.object();
            });
    };
    const Result<QJsonObject> listed = get(u"GetLifecyclePolicies"_s, u"policies"_s);
    if (!listed)
        return std::unexpected(listed.error());
    QList<FailedBackupPolicy> failed;
    for (const QJsonValue summary : listed->value("Policies"_L1).toArray()) {
        if (summary["State"_L1] != "ERROR"_L1)
            continue;
        const QString id = summary["PolicyId"_L1].toString();
        const Result<QJsonObject> read =
            get(u"GetLifecyclePolicy"_s, u"policies/"_s + QString::fromLatin1(QUrl::toPercentEncoding(id)));
        if (!read)
            return std::unexpected(read.error());
        const QJsonValue policy = read->value("Policy"_L1);
        for (const QJsonValue tag : policy["PolicyDetails"_L1]["TargetTags"_L1].toArray()) {
            if (tag["Key"_L1] == "csis_backup"_L1)
                failed.append({id, tag["Value"_L1].toString(), policy["StatusMessage"_L1].toString()});
        }
    }
    return failed;
}

} // namespace csis::cloud
