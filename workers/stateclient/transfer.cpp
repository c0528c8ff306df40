// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateclient/transfer.h"

#include <QCoreApplication>
#include <QFile>
#include <QUrl>

#include <curl/curl.h>

#include <array>
#include <memory>

using namespace Qt::StringLiterals;

namespace csis::stateclient {
namespace {

constexpr qsizetype largestResponse = qsizetype(1) << 30; // the highest limits.state_mb

struct TransferState
{
    CURL *curl;
    QIODevice *sink;
    std::stop_token stop;
    QByteArray body;
};

int statusCode(CURL *curl)
{
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    return int(status);
}

size_t receive(char *bytes, size_t, size_t size, void *context)
{
    auto &state = *static_cast<TransferState *>(context);
    if (state.sink && statusCode(state.curl) == 200)
        return state.sink->write(bytes, qint64(size)) == qint64(size) ? size : 0;
    state.body.append(bytes, qsizetype(size));
    return state.body.size() <= largestResponse ? size : 0;
}

int checkStop(void *context, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    return static_cast<TransferState *>(context)->stop.stop_requested() ? 1 : 0;
}

std::unexpected<Error> transferFailure(const Request &request, const QString &reason)
{
    const QString host = QUrl(request.url).adjusted(QUrl::RemoveUserInfo).authority();
    return failure(u"http.failed"_s,
                   QCoreApplication::translate("StateClient", "Request to %1 failed: %2").arg(host, reason));
}

} // namespace

Result<QByteArray> readWholeFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(
            u"file.unreadable"_s,
            QCoreApplication::translate("StateClient", "Cannot read %1: %2").arg(path, file.errorString()));
    return file.readAll();
}

Result<TlsOptions> loadTlsFiles(const QString &authorities, const QString &certificate,
                                const QString &privateKey)
{
    TlsOptions tls;
    for (const auto &[path, pem] :
         {std::pair(authorities, &tls.authorities), std::pair(certificate, &tls.certificate),
          std::pair(privateKey, &tls.privateKey)}) {
        const auto text = path.isEmpty() ? QByteArray() : readWholeFile(path);
        if (!text)
            return std::unexpected(text.error());
        *pem = *text;
    }
    return tls;
}

Result<Response> transfer(const Request &request, const std::stop_token &stop)
{
    static const CURLcode initialized = curl_global_init(CURL_GLOBAL_DEFAULT);
    std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(nullptr, curl_slist_free_all);
    for (const QByteArray &line : request.headers) {
        if (line.contains('\n') || line.contains('\r'))
            return transferFailure(request, QCoreApplication::translate(
                                                "StateClient", "a token or header contains a line break"));
        headers.reset(curl_slist_append(headers.release(), line.constData()));
    }
    std::array<char, CURL_ERROR_SIZE> detail{};
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(curl_easy_init(), curl_easy_cleanup);
    TransferState state{.curl = curl.get(), .sink = request.sink, .stop = stop};
    CURLcode code = curl ? initialized : CURLE_FAILED_INIT;
    const auto set = [&](CURLoption option, auto value) {
        if (code == CURLE_OK)
            code = curl_easy_setopt(curl.get(), option, value);
    };
    const auto setPem = [&](CURLoption option, QByteArray pem) {
        curl_blob blob{.data = pem.data(), .len = size_t(pem.size()), .flags = CURL_BLOB_COPY};
        if (!pem.isEmpty())
            set(option, &blob);
    };
    set(CURLOPT_URL, request.url.toUtf8().constData());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_CUSTOMREQUEST, request.method.constData());
    set(CURLOPT_HTTPHEADER, headers.get());
    set(CURLOPT_ERRORBUFFER, detail.data());
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_CONNECTTIMEOUT, 10L);
    set(CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(CURLOPT_LOW_SPEED_TIME, 60L);
    set(CURLOPT_WRITEFUNCTION, receive);
    set(CURLOPT_WRITEDATA, &state);
    set(CURLOPT_NOPROGRESS, 0L);
    set(CURLOPT_XFERINFOFUNCTION, checkStop);
    set(CURLOPT_XFERINFODATA, &state);
    setPem(CURLOPT_CAINFO_BLOB, request.tls.authorities);
    setPem(CURLOPT_SSLCERT_BLOB, request.tls.certificate);
    setPem(CURLOPT_SSLKEY_BLOB, request.tls.privateKey);
    if (!request.tls.authorities.isEmpty())
        set(CURLOPT_CAPATH, static_cast<const char *>(nullptr));
    if (!request.s3Region.isEmpty())
        set(CURLOPT_AWS_SIGV4, QByteArray("aws:amz:" + request.s3Region + ":s3").constData());
    if (!request.user.isEmpty()) {
        set(CURLOPT_USERNAME, request.user.constData());
        set(CURLOPT_PASSWORD, request.password.constData());
    }
    if (!request.body.isEmpty() || request.method == "POST") {
        set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t(request.body.size()));
        set(CURLOPT_POSTFIELDS, request.body.constData());
    }
    if (code == CURLE_OK)
        code = curl_easy_perform(curl.get());
    if (code != CURLE_OK)
        return transferFailure(request,
                               QString::fromUtf8(detail.front() ? detail.data() : curl_easy_strerror(code)));
    Response response{.status = statusCode(curl.get()), .body = state.body};
    if (curl_header *etag = nullptr;
        curl_easy_header(curl.get(), "ETag", 0, CURLH_HEADER, -1, &etag) == CURLHE_OK)
        response.etag = etag->value;
    return response;
}

} // namespace csis::stateclient
