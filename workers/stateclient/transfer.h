// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArrayList>

#include <stop_token>

class QIODevice;

namespace csis::stateclient {

/// PEM text. Without `authorities`, the system's certificate authorities are trusted.
struct TlsOptions
{
    QByteArray authorities;
    QByteArray certificate;
    QByteArray privateKey;
};

/// Reads the files whose paths are not empty. Error: "file.unreadable".
Result<TlsOptions> loadTlsFiles(const QString &authorities, const QString &certificate = {},
                                const QString &privateKey = {});
/// Error: "file.unreadable".
Result<QByteArray> readWholeFile(const QString &path);

struct Request
{
    QByteArray method = "GET";
    QString url;
    QByteArray body;
    QByteArrayList headers;
    QByteArray user; ///< for basic authentication, or the access key ID if `s3Region` is set
    QByteArray password;
    QByteArray s3Region; ///< if set, the request is signed with AWS Signature Version 4
    TlsOptions tls;
    QIODevice *sink = nullptr; ///< receives the body of a 200 response, of any size
};

struct Response
{
    int status = 0;
    QByteArray body;
    QByteArray etag;
};

/// Sends a request and blocks until it completes, stalls for a minute or is stopped. Redirects are not
/// followed. Any HTTP status is a success. Error: "http.failed", which never quotes what was sent.
Result<Response> transfer(const Request &request, const std::stop_token &stop = {});

} // namespace csis::stateclient
