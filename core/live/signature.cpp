// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/signature.h"

#include <QCryptographicHash>
#include <QMessageAuthenticationCode>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

QByteArray hexDigest(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex();
}

QByteArray hmacOf(const QByteArray &key, const QByteArray &message)
{
    return QMessageAuthenticationCode::hash(message, key, QCryptographicHash::Sha256);
}

QByteArray hostHeaderOf(const QByteArray &address)
{
    QUrl url = QUrl::fromEncoded(address).adjusted(QUrl::RemoveUserInfo);
    if (url.port() == (url.scheme() == "https"_L1 ? 443 : 80))
        url.setPort(-1);
    return url.authority(QUrl::FullyEncoded).toLatin1();
}

// Every service but S3 normalizes the path and encodes it a second time.
QByteArray canonicalPath(const QByteArray &path, bool isS3)
{
    if (isS3)
        return path.isEmpty() ? "/"_ba : path;
    QByteArrayList segments;
    for (const QByteArray &segment : path.split('/')) {
        if (segment == "..")
            segments = segments.mid(0, segments.size() - 1);
        else if (!segment.isEmpty() && segment != ".")
            segments.append(segment.toPercentEncoding());
    }
    if (path.endsWith('/') && !segments.isEmpty())
        segments.append(QByteArray());
    return '/' + segments.join('/');
}

QByteArray canonicalQuery(const QByteArray &query)
{
    QList<std::pair<QByteArray, QByteArray>> parameters;
    for (const QByteArray &parameter : query.isEmpty() ? QByteArrayList() : query.split('&')) {
        const qsizetype equals = parameter.indexOf('=');
        parameters.append(equals < 0 ? std::pair(parameter, QByteArray())
                                     : std::pair(parameter.first(equals), parameter.sliced(equals + 1)));
    }
    std::ranges::sort(parameters);
    QByteArrayList sorted;
    for (const auto &[name, value] : std::as_const(parameters))
        sorted.append(name + '=' + value);
    return sorted.join('&');
}

} // namespace

QByteArrayList signatureHeaders(const UnsignedRequest &request, const AwsKeys &keys, const QDateTime &now)
{
    const bool isS3 = request.signingName == "s3"_L1;
    const QByteArray time = now.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'").toLatin1();
    const QByteArray bodyDigest = hexDigest(request.body);
    QByteArrayList added{"Host: " + hostHeaderOf(request.url), "X-Amz-Date: " + time};
    if (!keys.token.isEmpty())
        added.append("X-Amz-Security-Token: " + keys.token.toUtf8());
    if (isS3)
        added.append("X-Amz-Content-SHA256: " + bodyDigest);

    QMap<QByteArray, QByteArrayList> headers;
    for (const QByteArray &line : request.headers + added) {
        const qsizetype colon = line.indexOf(':');
        headers[line.left(colon).toLower()].append(line.mid(colon + 1).simplified());
    }
    QByteArray canonicalHeaders;
    for (const auto &[name, values] : headers.asKeyValueRange())
        canonicalHeaders += name + ':' + values.join(',') + '\n';
    const QByteArray names = headers.keys().join(';');

    // QUrl would normalize the encoding.
    const qsizetype mark = request.url.indexOf('?');
    const QByteArray address = mark < 0 ? request.url : request.url.first(mark);
    const qsizetype slash = address.indexOf('/', address.indexOf("//") + 2);
    const QByteArrayList canonical{request.method,
                                   canonicalPath(slash < 0 ? QByteArray() : address.sliced(slash), isS3),
                                   canonicalQuery(mark < 0 ? QByteArray() : request.url.sliced(mark + 1)),
                                   canonicalHeaders,
                                   names,
                                   bodyDigest};

    const QByteArrayList scope{time.first(8), request.region.toUtf8(), request.signingName.toUtf8(),
                               "aws4_request"};
    QByteArray key = "AWS4" + keys.secret.toUtf8();
    for (const QByteArray &part : scope)
        key = hmacOf(key, part);
    const QByteArrayList toSign{"AWS4-HMAC-SHA256", time, scope.join('/'), hexDigest(canonical.join('\n'))};
    added.append("Authorization: AWS4-HMAC-SHA256 Credential=" + keys.id.toUtf8() + '/' + scope.join('/') +
                 ", SignedHeaders=" + names + ", Signature=" + hmacOf(key, toSign.join('\n')).toHex());
    return added;
}

} // namespace csis::live
