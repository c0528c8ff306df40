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
namespace {

Result<QList<BackupPolicy>> policiesWhere(const AwsClient &client,
                                          const std::function<bool(const QJsonValue &summary)> &matches)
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
    QList<BackupPolicy> found;
    for (const QJsonValue summary : listed->value("Policies"_L1).toArray()) {
        if (!matches(summary))
            continue;
        const QString id = summary["PolicyId"_L1].toString();
        const Result<QJsonObject> read =
            get(u"GetLifecyclePolicy"_s, u"policies/"_s + QString::fromLatin1(QUrl::toPercentEncoding(id)));
        if (!read)
            return std::unexpected(read.error());
        const QJsonValue policy = read->value("Policy"_L1);
        for (const QJsonValue tag : policy["PolicyDetails"_L1]["TargetTags"_L1].toArray()) {
            if (tag["Key"_L1] == "csis_backup"_L1)
                found.append({id, tag["Value"_L1].toString(), policy["StatusMessage"_L1].toString()});
        }
    }
    return found;
}

} // namespace

Result<QList<BackupPolicy>> failedBackupPolicies(const AwsClient &client)
{
    return policiesWhere(client, [](const QJsonValue &summary) { return summary["State"_L1] == "ERROR"_L1; });
}

// The module of a volume writes the description and the target.
Result<QList<BackupPolicy>> backupPoliciesOf(const AwsClient &client, const QString &role,
                                             const QSet<QString> &except)
{
    const auto isCandidate = [&except](const QJsonValue &summary) {
        return summary["Description"_L1].toString().startsWith("Backups of "_L1) &&
               !except.contains(summary["PolicyId"_L1].toString());
    };
    return policiesWhere(client, isCandidate).transform([&role](QList<BackupPolicy> policies) {
        policies.removeIf(
            [&role](const BackupPolicy &one) { return one.target.section(u'/', 0, 0) != role; });
        return policies;
    });
}

} // namespace csis::cloud
