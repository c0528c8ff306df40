// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArrayList>
#include <QHash>

#include <stop_token>

class QIODevice;

namespace csis::net {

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
    QString url; ///< percent-encoded; it is sent as it is
    QByteArray body;
    QByteArrayList headers;
    QByteArray user; ///< for basic authentication
    QByteArray password;
    TlsOptions tls;
    QString noProxy; ///< if set, replaces the process's NO_PROXY
    int connectMs = 10000;
    int timeoutMs = 0;                          ///< 0: no limit, unless it stalls for a minute
    qsizetype largestBody = qsizetype(1) << 30; ///< the state server's highest limits.state_mb
    QIODevice *sink = nullptr;                  ///< receives the body of a 200 response, of any size
};

struct Response
{
    int status = 0;
    QByteArray body;
    QHash<QByteArray, QByteArray> headers; ///< names in lower case
};

/// Sends a request and blocks until it ends. Redirects are not followed, and any HTTP status is a success.
/// Errors: "http.cancelled", "http.request" (nothing was sent), "http.timeout", "http.network",
/// "http.cut-off", "http.too-large", "http.unwritable". None quotes what was sent.
Result<Response> transfer(const Request &request, const std::stop_token &stop = {});

} // namespace csis::net
