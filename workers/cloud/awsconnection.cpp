// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/awsconnection.h"

#include "core/live/awselement.h"
#include "core/live/awstables.h"
#include "core/live/refusals.h"
#include "core/live/signature.h"
#include "workers/cloud/say.h"
#include "workers/cloud/sharedanswers.h"
#include "workers/logging/diagnosticlog.h"

#include <QIODevice>
#include <QRandomGenerator>
#include <QRegularExpression>

#include <condition_variable>
#include <mutex>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr qint64 renewalMarginSeconds = 60;
constexpr qsizetype largestAwsResponse = qsizetype(64) << 20;

enum class Failure { None, Transient, Throttled, Expired };

bool isSwitchedOn(const QProcessEnvironment &environment, const QString &variable)
{
    return environment.value(variable).compare("true"_L1, Qt::CaseInsensitive) == 0;
}

Failure classify(const Result<net::Response> &response)
{
    if (!response)
        return isTransient(response.error()) ? Failure::Transient : Failure::None;
    if (response->status < 300)
        return Failure::None;
    const live::AwsFault fault = live::readFault(response->body, response->headers);
    if (live::isStaleSession(fault))
        return Failure::Expired;
    if (response->status == 429 || live::isThrottlingCode(fault.code))
        return Failure::Throttled;
    return live::isTransientStatus(response->status) || live::isTransientCode(fault.code) ? Failure::Transient
                                                                                          : Failure::None;
}

QByteArray loggedOutcome(const Result<net::Response> &response)
{
    if (!response)
        return logging::identifier(response.error().id);
    QByteArray text = "HTTP " + QByteArray::number(response->status);
    if (response->status >= 300)
        text += ' ' + logging::identifier(live::readFault(response->body, response->headers).code);
    return text;
}

// S3's FIPS endpoints need the bucket in the host name. A name with dots would not match the certificate.
QString bucketUrl(const QString &host, const QString &path)
{
    static const QRegularExpression bucket(uR"(\A([a-z0-9][a-z0-9-]{1,61}[a-z0-9])(?:/|(?=\?)|\z))"_s);
    const QRegularExpressionMatch found = bucket.match(path);
    return found.hasMatch()
               ? u"https://%1.%2/%3"_s.arg(found.captured(1), host, path.sliced(found.capturedEnd()))
               : u"https://%1/%2"_s.arg(host, path);
}

} // namespace

struct AwsConnection::SharedKeys
{
    std::mutex mutex;
    live::AwsKeys current;
    KeySource renew;
    QString firstId; ///< identifies the sign-in, also after a renewal
};

QString configuredEndpoint(const QString &service, const QProcessEnvironment &environment)
{
    if (isSwitchedOn(environment, u"AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"_s))
        return {};
    const QString own = environment.value(live::endpointVariable(service));
    return own.isEmpty() ? environment.value(u"AWS_ENDPOINT_URL"_s) : own;
}

Result<net::Request> awsTransferRequest(const QProcessEnvironment &environment, const RetryPolicy &retries)
{
    return net::loadTlsFiles(environment.value(u"AWS_CA_BUNDLE"_s))
        .transform([&](const net::TlsOptions &tls) {
            net::Request request{.tls = tls,
                                 .noProxy =
                                     environment.value(u"NO_PROXY"_s, environment.value(u"no_proxy"_s)),
                                 .connectMs = retries.connectMs,
                                 .timeoutMs = retries.timeoutMs};
            request.largestBody = largestAwsResponse;
            return request;
        });
}

bool isTransient(const Error &error)
{
    static const QStringList ids{u"http.timeout"_s, u"http.cut-off"_s, u"http.network"_s};
    static const QStringList serverCodes{u"InternalError"_s, u"InternalFailure"_s, u"InternalServerError"_s,
                                         u"ServiceUnavailable"_s, u"Unavailable"_s};
    return ids.contains(error.id) || serverCodes.contains(error.code) || live::isThrottlingCode(error.code) ||
           live::isTransientCode(error.code);
}

bool waitFor(std::chrono::milliseconds time, const std::stop_token &stop)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any woken;
    woken.wait_for(lock, stop, time, [&stop] { return stop.stop_requested(); });
    return !stop.stop_requested();
}

AwsConnection::AwsConnection(Access access, QString region, RetryPolicy retries)
    : m_keys(std::make_shared<SharedKeys>()), m_environment(std::move(access.environment)),
      m_region(std::move(region)), m_retries(retries)
{
    m_keys->firstId = access.keys.id;
    m_keys->current = std::move(access.keys);
    m_keys->renew = std::move(access.renew);
    if (const int attempts = m_environment.value(u"AWS_MAX_ATTEMPTS"_s).toInt(); attempts > 0)
        m_retries.attempts = m_retries.throttledAttempts = attempts;
}

Result<QString> AwsConnection::urlOf(const live::AwsCall &call) const
{
    const QString path = call.path.startsWith(u'/') ? call.path.sliced(1) : call.path;
    if (const QString configured = configuredEndpoint(call.service, m_environment); !configured.isEmpty())
        return QString(configured + (configured.endsWith(u'/') ? QString() : u"/"_s) + path);
    return live::endpointOf(call.service, call.region.isEmpty() ? m_region : call.region,
                            isSwitchedOn(m_environment, u"AWS_USE_FIPS_ENDPOINT"_s))
        .transform([&](const live::Endpoint &endpoint) {
            return call.service == "s3"_L1 ? bucketUrl(endpoint.host, path)
                                           : u"https://%1/%2"_s.arg(endpoint.host, path);
        });
}

Result<live::AwsKeys> AwsConnection::currentKeys(bool mustRenew, const std::stop_token &stop) const
{
    const std::scoped_lock lock(m_keys->mutex);
    const qint64 expires = m_keys->current.expires;
    const bool expiresSoon =
        expires > 0 && expires - renewalMarginSeconds < QDateTime::currentSecsSinceEpoch();
    if (m_keys->renew && (mustRenew || expiresSoon)) {
        qCDebug(logging::cloud, "renewing the keys, which %s", mustRenew ? "AWS rejected" : "expire soon");
        Result<live::AwsKeys> renewed = m_keys->renew(stop);
        if (renewed)
            m_keys->current = *renewed;
        else if (mustRenew) // otherwise the old keys may still work
            return renewed;
    }
    return m_keys->current;
}

Result<net::Response> AwsConnection::sendOnce(const live::AwsCall &call, const live::AwsKeys &keys,
                                              const std::stop_token &stop, QIODevice *sink) const
{
    const Result<QString> url = urlOf(call);
    Result<net::Request> request =
        url.and_then([this](const QString &) { return awsTransferRequest(m_environment, m_retries); });
    if (!request)
        return std::unexpected(request.error());
    request->method = call.method;
    request->url = *url;
    request->body = call.body;
    request->sink = sink;
    request->headers = call.headers;
    if (!call.body.isEmpty())
        request->headers.append("Content-Type: " + call.contentType);
    if (!call.target.isEmpty())
        request->headers.append("X-Amz-Target: " + call.target);
    const QString region = call.region.isEmpty() ? m_region : call.region;
    const QString signingRegion =
        live::endpointOf(call.service, region).value_or(live::Endpoint{{}, region}).signingRegion;
    if (!keys.isEmpty())
        request->headers += live::signatureHeaders({call.method, url->toUtf8(), request->headers, call.body,
                                                    live::signingName(call.service), signingRegion},
                                                   keys, QDateTime::currentDateTimeUtc());
    Result<net::Response> response = net::transfer(*request, stop);
    // S3 sends the status of a long operation before it knows the result.
    if (response && response->status == 200 && call.service == "s3"_L1 && call.method == "POST" &&
        live::parse(response->body, "Error"_L1))
        response->status = 500;
    return response;
}

Result<net::Response> AwsConnection::send(const live::AwsCall &call, const std::stop_token &stop,
                                          QIODevice *sink) const
{
    const auto ask = [&](const std::stop_token &token) {
        return sendWithRetries(call, currentKeys(false, token), token, sink);
    };
    if (sink)
        return ask(stop);
    const QStringList sender{m_keys->firstId, m_region, configuredEndpoint(call.service, m_environment)};
    return SharedAnswers::respond(sender.join(u' '), call, stop, ask, [](const net::Response &response) {
        return classify(response) == Failure::None;
    });
}

Result<net::Response> AwsConnection::sendWithRetries(const live::AwsCall &call, Result<live::AwsKeys> keys,
                                                     const std::stop_token &stop, QIODevice *sink) const
{
    std::chrono::milliseconds pause = m_retries.pause;
    bool isRenewed = false;
    for (int attempt = 1; keys;) {
        Result<net::Response> response = sendOnce(call, *keys, stop, sink);
        const Failure kind = classify(response);
        qCDebug(logging::cloud, "%s %s in %s, attempt %d: %s", qPrintable(call.service),
                logging::identifier(call.name).constData(),
                logging::name(call.region.isEmpty() ? m_region : call.region).constData(), attempt,
                loggedOutcome(response).constData());
        if (kind == Failure::Expired) {
            const Error expired = errorIn(*response, call.name);
            const live::AwsKeys old = *keys;
            if (std::exchange(isRenewed, true))
                return std::unexpected(expired);
            keys = currentKeys(true, stop);
            // EC2 gives this code for an old signature too, as after the computer was suspended.
            if (keys && keys->id == old.id && keys->token == old.token && expired.code != "RequestExpired"_L1)
                return std::unexpected(expired);
            continue;
        }
        const int attempts = kind == Failure::Throttled ? m_retries.throttledAttempts
                             : call.isRepeatable        ? m_retries.attempts
                                                        : 1;
        if (kind == Failure::None || attempt++ >= attempts || (sink && !sink->reset()))
            return response.transform_error([&](const Error &error) {
                return Error{error.id, call.name + u": "_s + withoutKeys(error.message)};
            });
        // The random part keeps clients that were throttled together from returning together.
        const std::chrono::milliseconds wait = pause * QRandomGenerator::global()->bounded(50, 101) / 100;
        qCDebug(logging::cloud, "%s; retrying in %d ms",
                kind == Failure::Throttled ? "throttled" : "transient failure", int(wait.count()));
        if (!waitFor(wait, stop))
            return failure(u"http.cancelled"_s, tr("cancelled"));
        pause = std::min(pause * 2, m_retries.longestPause);
        isRenewed = false;
    }
    return std::unexpected(keys.error());
}

QString AwsConnection::withoutKeys(QString text) const
{
    const std::scoped_lock lock(m_keys->mutex);
    for (const QString &key : {m_keys->current.id, m_keys->current.secret, m_keys->current.token}) {
        if (!key.isEmpty())
            text.replace(key, u"***"_s);
    }
    return text;
}

Error AwsConnection::errorIn(const net::Response &response, const QString &operation) const
{
    const live::AwsFault fault = live::readFault(response.body, response.headers);
    const QString text = fault.code.isEmpty() ? tr("status %1").arg(response.status)
                                              : QString(fault.code + u": "_s + fault.message);
    // A gateway's error page has no code.
    const QString code =
        fault.code.isEmpty() && live::isTransientStatus(response.status) ? u"Unavailable"_s : fault.code;
    const QString advice = live::adviceAfterOrganizationDenial(fault.message);
    return {live::isStaleSession(fault) ? u"aws.session"_s : u"aws.fault"_s,
            operation + u": "_s + withoutKeys(text) +
                (advice.isEmpty() ? QString() : QString(u'\n' + advice)),
            code};
}

} // namespace csis::cloud
