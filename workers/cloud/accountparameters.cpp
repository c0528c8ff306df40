// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/accountparameters.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::cloud {

AccountParameters::AccountParameters(AwsClient client, const QString &profile, const QString &instanceId)
    : m_client(std::move(client)), m_prefix(u"/csis/%1/accounts/%2/"_s.arg(profile, instanceId))
{
}

Result<QByteArray> AccountParameters::call(const AwsClient &client, const QString &action, qsizetype part,
                                           QJsonObject request) const
{
    request.insert("Name"_L1, QString(m_prefix + QString::number(part)));
    return client.call(u"ssm"_s, u"AmazonSSM."_s + action, QJsonDocument(request).toJson());
}

QList<Result<QString>> AccountParameters::read() const
{
    constexpr int mostParts = 1000; // whatever a damaged value announces
    QList<Result<QString>> parts;
    for (int count = 1; parts.size() < count;) {
        parts.append(
            call(m_client, u"GetParameter"_s, parts.size(), {}).transform([](const QByteArray &body) {
                return QJsonDocument::fromJson(body)["Parameter"_L1]["Value"_L1].toString();
            }));
        count = std::min(mostParts, parts.first().value_or(QString()).section(u' ', 0, 0).toInt());
    }
    return parts;
}

Result<void> AccountParameters::write(const QStringList &parts) const
{
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const auto written = call(m_client.stoppedBy({}), u"PutParameter"_s, i,
                                  {{u"Value"_s, parts[i]}, {u"Type"_s, u"String"_s}, {u"Overwrite"_s, true}});
        if (!written)
            return std::unexpected(written.error());
    }
    return {};
}

} // namespace csis::cloud
