// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awsrequest.h"

#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::live {

QByteArray formBody(const AwsRequest &request)
{
    const QString version = request.service == "sts"_L1 ? u"2011-06-15"_s : request.service == "iam"_L1 ? u"2010-05-08"_s
        : request.service == "cloudwatch"_L1 ? u"2010-08-01"_s : u"2016-11-15"_s;
    QByteArray body = "Action=" + QUrl::toPercentEncoding(request.action) + "&Version=" + version.toLatin1();
    for (const auto &[name, value] : request.parameters)
        body += '&' + QUrl::toPercentEncoding(name) + '=' + QUrl::toPercentEncoding(value);
    return body;
}

AwsCall queryCall(const AwsRequest &request)
{
    return {.service = request.service, .name = request.action, .method = "POST", .body = formBody(request),
            .contentType = "application/x-www-form-urlencoded; charset=utf-8", .isRepeatable = request.isRepeatable};
}

AwsCall jsonCall(const QString &service, const QString &target, const QByteArray &json)
{
    return {.service = service, .name = target.section(u'.', -1), .method = "POST", .body = json,
            .contentType = "application/x-amz-json-1.1", .target = target.toLatin1()};
}

} // namespace csis::live
