// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"
#include <QJsonObject>

namespace csis::cloud {

/// The SSM parameters in which the declaration of one instance is published, in parts. Its calls block.
class AccountParameters
{
public:
    AccountParameters(AwsClient client, const QString &profile, const QString &instanceId);

    /// As many parts as the first one announces. Each can be missing by itself.
    QList<Result<QString>> read() const;
    /// It cannot be stopped, which would leave parts that do not belong together.
    Result<void> write(const QStringList &parts) const;

private:
    Result<QByteArray> call(const AwsClient &client, const QString &action, qsizetype part,
                            QJsonObject request) const;

    AwsClient m_client;
    QString m_prefix;
};

} // namespace csis::cloud
