// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/awserrors.h"

#include "core/live/awselement.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

AwsFault readXmlFault(const QByteArray &body)
{
    const Result<Element> root = parse(body, {});
    if (!root)
        return {};
    // EC2 has a list of errors and STS has one. For S3, the error is the whole document.
    const Element &listed = (*root)["Errors"_L1]["Error"_L1];
    const Element &single = listed.isMissing() ? (*root)["Error"_L1] : listed;
    const Element &fault = single.isMissing() ? *root : single;
    return {fault["Code"_L1].text, fault["Message"_L1].text};
}

} // namespace

AwsFault readFault(const QByteArray &body, const QHash<QByteArray, QByteArray> &headers)
{
    if (AwsFault fault = readXmlFault(body); !fault.code.isEmpty())
        return fault;
    const QJsonObject json = QJsonDocument::fromJson(body).object();
    QString code = QString::fromUtf8(headers.value("x-amzn-query-error")).section(u';', 0, 0);
    if (code.isEmpty())
        code = QString::fromUtf8(headers.value("x-amzn-errortype"));
    for (const auto key : {"code"_L1, "Code"_L1, "__type"_L1, "ErrorCode"_L1}) {
        if (code.isEmpty())
            code = json[key].toString();
    }
    // A code can have the form "namespace#Name:URL".
    return {code.section(u':', 0, 0).section(u'#', -1),
            json["message"_L1].toString(json["Message"_L1].toString())};
}

bool isStaleSession(const AwsFault &fault)
{
    static const QStringList codes{u"ExpiredToken"_s,         u"ExpiredTokenException"_s,
                                   u"RequestExpired"_s,       u"TokenRefreshRequired"_s,
                                   u"AuthFailure"_s,          u"InvalidClientTokenId"_s,
                                   u"InvalidAccessKeyId"_s,   u"UnrecognizedClientException"_s,
                                   u"SignatureDoesNotMatch"_s};
    return codes.contains(fault.code);
}

} // namespace csis::live
