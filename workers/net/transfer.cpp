// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/net/transfer.h"

#include "workers/logging/diagnosticlog.h"

#include <QCoreApplication>
#include <QFile>
#include <QUrl>

#include <curl/curl.h>

#include <array>
#include <memory>

using namespace Qt::StringLiterals;

namespace csis::net {
namespace {

struct TransferState
{
    CURL *curl;
    QIODevice *sink;
    std::stop_token stop;
    qsizetype largestBody;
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
    return state.body.size() <= state.largestBody ? size : 0;
}

int checkStop(void *context, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    return static_cast<TransferState *>(context)->stop.stop_requested() ? 1 : 0;
}

class TransferErrors
{
    Q_DECLARE_TR_FUNCTIONS(csis::net)

public:
    explicit TransferErrors(const Request &request)
        : m_host(QUrl(request.url).adjusted(QUrl::RemoveUserInfo).authority())
    {
    }

    std::unexpected<Error> notSent(const QString &reason) const
    {
        return failure(u"http.request"_s, tr("the request to %1 cannot be made: %2").arg(m_host, reason));
    }

    std::unexpected<Error> lineBreak() const
    {
        return notSent(tr("a token or header contains a line break"));
    }

    std::unexpected<Error> failed(CURLcode code, const TransferState &state, const QString &detail) const
    {
        if (state.body.size() > state.largestBody)
            return failure(u"http.too-large"_s, tr("the response from %1 is too large").arg(m_host));
        if (code == CURLE_WRITE_ERROR && state.sink)
            return failure(u"http.unwritable"_s,
                           tr("cannot save the response from %1: %2").arg(m_host, state.sink->errorString()));
        switch (code) {
        case CURLE_ABORTED_BY_CALLBACK:
            return failure(u"http.cancelled"_s, tr("cancelled"));
        case CURLE_OPERATION_TIMEDOUT:
            return failure(u"http.timeout"_s, tr("%1 did not answer in time").arg(m_host));
        case CURLE_PARTIAL_FILE:
        case CURLE_GOT_NOTHING:
            return failure(u"http.cut-off"_s,
                           tr("%1 closed the connection before the response was complete").arg(m_host));
        default:
            return failure(u"http.network"_s, tr("%1 cannot be reached: %2").arg(m_host, detail));
        }
    }

private:
    QString m_host;
};

QHash<QByteArray, QByteArray> responseHeaders(CURL *curl)
{
    QHash<QByteArray, QByteArray> headers;
    for (curl_header *header = curl_easy_nextheader(curl, CURLH_HEADER, -1, nullptr); header;
         header = curl_easy_nextheader(curl, CURLH_HEADER, -1, header)) {
        const QByteArray name = QByteArray(header->name).toLower();
        // Each link can come in a header of its own.
        const QByteArray before =
            name == "link" && headers.contains(name) ? QByteArray(headers[name] + ", ") : QByteArray();
        headers.insert(name, before + header->value);
    }
    return headers;
}

// The path and the query are left out, because they can hold names and signatures.
void logTransfer(const Request &request, CURL *curl, CURLcode code)
{
    if (!logging::net().isDebugEnabled())
        return;
    curl_off_t microseconds = 0;
    long isProxied = 0;
    curl_easy_getinfo(curl, CURLINFO_TOTAL_TIME_T, &microseconds);
    curl_easy_getinfo(curl, CURLINFO_USED_PROXY, &isProxied);
    const QString host = QUrl(request.url).adjusted(QUrl::RemoveUserInfo).authority();
    const QByteArray outcome = code == CURLE_OK ? QByteArray("HTTP " + QByteArray::number(statusCode(curl)))
                                                : QByteArray(curl_easy_strerror(code));
    qCDebug(logging::net, "%s %s%s: %s after %d ms", request.method.constData(),
            logging::name(host).constData(), isProxied != 0 ? " through a proxy" : "", outcome.constData(),
            int(microseconds / 1000));
}

} // namespace

Result<QByteArray> readWholeFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(
            u"file.unreadable"_s,
            QCoreApplication::translate("csis::net", "Cannot read %1: %2").arg(path, file.errorString()));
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
    const TransferErrors errors(request);
    // The empty ones switch off libcurl's defaults.
    const QByteArrayList common{"User-Agent: csis-studio/" CSIS_VERSION, "Expect:", "Content-Type:"};
    for (const QByteArray &line : request.headers + common) {
        if (line.contains('\n') || line.contains('\r'))
            return errors.lineBreak();
        headers.reset(curl_slist_append(headers.release(), line.constData()));
    }
    std::array<char, CURL_ERROR_SIZE> detail{};
    const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl(curl_easy_init(), curl_easy_cleanup);
    TransferState state{
        .curl = curl.get(), .sink = request.sink, .stop = stop, .largestBody = request.largestBody};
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
    set(CURLOPT_PATH_AS_IS, 1L);
    set(CURLOPT_CONNECTTIMEOUT_MS, long(request.connectMs));
    set(CURLOPT_TIMEOUT_MS, long(request.timeoutMs));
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
    if (!request.noProxy.isEmpty())
        set(CURLOPT_NOPROXY, request.noProxy.toUtf8().constData());
    if (!request.user.isEmpty()) {
        set(CURLOPT_USERNAME, request.user.constData());
        set(CURLOPT_PASSWORD, request.password.constData());
    }
    if (!request.body.isEmpty() || request.method == "POST" || request.method == "PUT") {
        set(CURLOPT_POSTFIELDSIZE_LARGE, curl_off_t(request.body.size()));
        set(CURLOPT_POSTFIELDS, request.body.constData());
    }
    if (code != CURLE_OK)
        return errors.notSent(QString::fromUtf8(curl_easy_strerror(code)));
    code = curl_easy_perform(curl.get());
    logTransfer(request, curl.get(), code);
    if (code != CURLE_OK)
        return errors.failed(code, state,
                             QString::fromUtf8(detail.front() ? detail.data() : curl_easy_strerror(code)));
    return Response{statusCode(curl.get()), state.body, responseHeaders(curl.get())};
}

} // namespace csis::net
