// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/profiles.h"

#include <QDateTime>

namespace csis::live {

struct UnsignedRequest
{
    QByteArray method;
    QByteArray url;         ///< percent-encoded, exactly as it is sent
    QByteArrayList headers; ///< each as "Name: value"
    QByteArray body;
    QString signingName;
    QString region;
};

/// The headers that sign a request with AWS Signature Version 4, including Host. All of the request's own
/// headers are signed.
QByteArrayList signatureHeaders(const UnsignedRequest &request, const AwsKeys &keys, const QDateTime &now);

} // namespace csis::live
