// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsrequest.h"
#include "core/live/profiles.h"
#include "workers/net/transfer.h"

#include <QProcessEnvironment>

#include <chrono>
#include <functional>
#include <memory>

namespace csis::cloud {

/// AWS_MAX_ATTEMPTS replaces both numbers of attempts.
struct RetryPolicy
{
    int attempts = 4;
    int throttledAttempts = 10;           ///< 30 to 65 seconds in all
    std::chrono::milliseconds pause{200}; ///< before the second attempt; it doubles up to `longestPause`
    std::chrono::milliseconds longestPause{20000};
    int connectMs = 5000;
    int timeoutMs = 20000; ///< of one attempt; 0: any size and duration, unless it stalls
};

/// Signs in again.
using KeySource = std::function<Result<live::AwsKeys>(const std::stop_token &stop)>;

struct Access
{
    live::AwsKeys keys;
    /// The AWS_* settings, such as endpoints and the CA bundle, including those of the profile.
    QProcessEnvironment environment;
    KeySource renew; ///< null for keys that cannot be renewed
};

/// Sends every AWS request of the three programs: finds the endpoint, signs, retries, and renews expired
/// keys. Copies share their keys and can be used by different threads.
class AwsConnection
{
public:
    AwsConnection(Access access, QString region, RetryPolicy retries = {});

    /// Returns the last response, whatever its status. `sink` receives the body of a successful one.
    /// Errors: those of net::transfer, "aws.endpoint", "aws.session". None contains a key.
    Result<net::Response> send(const live::AwsCall &call, const std::stop_token &stop = {},
                               QIODevice *sink = nullptr) const;
    /// "aws.fault" with the service's Error::code, or "aws.session".
    Error errorIn(const net::Response &response, const QString &operation) const;

    /// The address that a call is sent to.
    Result<QString> urlOf(const live::AwsCall &call) const;
    const QString &region() const { return m_region; }
    const RetryPolicy &retries() const { return m_retries; }

private:
    struct SharedKeys;

    Result<net::Response> sendWithRetries(const live::AwsCall &call, Result<live::AwsKeys> keys,
                                          const std::stop_token &stop, QIODevice *sink) const;
    Result<net::Response> sendOnce(const live::AwsCall &call, const live::AwsKeys &keys,
                                   const std::stop_token &stop, QIODevice *sink) const;
    Result<live::AwsKeys> currentKeys(bool mustRenew, const std::stop_token &stop) const;
    QString withoutKeys(QString text) const;

    std::shared_ptr<SharedKeys> m_keys;
    QProcessEnvironment m_environment;
    QString m_region;
    RetryPolicy m_retries;
};

/// The address that the environment sets for a service, or an empty string.
QString configuredEndpoint(const QString &service, const QProcessEnvironment &environment);
/// A request with the environment's CA bundle and proxy exceptions.
Result<net::Request> awsTransferRequest(const QProcessEnvironment &environment, const RetryPolicy &retries);

/// True if the same request may succeed later.
bool isTransient(const Error &error);

/// Returns false if it was stopped before the time had passed.
bool waitFor(std::chrono::milliseconds time, const std::stop_token &stop);

} // namespace csis::cloud
