// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>
#include <QPair>
#include <QString>

namespace csis::live {

/// One question to a service that speaks the query protocol.
struct AwsRequest {
    QString service; ///< "ec2", "sts"
    QString action;
    QList<QPair<QString, QString>> parameters;
    bool isRepeatable = true; ///< see AwsCall
};

/// The body of the POST: Action, Version and the parameters, percent-encoded as the signature wants them.
QByteArray formBody(const AwsRequest &request);

/// One question to a service that speaks JSON or REST.
struct AwsCall {
    QString service; ///< as botocore names it: "efs", "s3"
    QString name;    ///< for people
    QByteArray method = "GET";
    QString path;    ///< below the service's address, with the query, both percent-encoded
    QByteArray body;
    QByteArray contentType = "application/json";
    QByteArray target; ///< X-Amz-Target, of those that have one path for everything
    QList<QByteArray> headers; ///< each as "Name: value"
    QString region; ///< if it is not the client's
    /// Otherwise it is not sent again after a timeout or a server error, because it may have taken effect.
    bool isRepeatable = true;
};

/// A request to a service that speaks the query protocol.
AwsCall queryCall(const AwsRequest &request);
/// A request to a service that speaks JSON; `target` as in "AmazonSSM.SendCommand".
AwsCall jsonCall(const QString &service, const QString &target, const QByteArray &json);

} // namespace csis::live
