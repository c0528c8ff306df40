// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"
#include "core/stateless/source.h"
#include "workers/cloud/credentials.h"

namespace csis::stateless {

/// Access to the account and region of one provider configuration.
class AwsSite
{
public:
    /// The provider's region, else that of the environment or the profile. Empty if there is none.
    static QString regionOf(const ProviderPlace &provider, const QProcessEnvironment &environment);
    /// Resolves credentials and assumes the provider's roles. Errors: those of cloud::accessOf,
    /// "stateless.region".
    static Result<AwsSite> signIn(const ProviderPlace &provider, const QProcessEnvironment &environment,
                                  int attempts, const std::stop_token &stop);

    const CloudPlace &place() const { return m_place; }
    /// Returns the response whatever its status. Signs in again if the session has expired.
    Result<cloud::HttpAnswer> send(const ApiRequest &request, const QByteArrayList &headers,
                                   const std::stop_token &stop);
    /// A Transport.
    Result<QByteArray> fetch(const ApiRequest &request, const std::stop_token &stop);

private:
    Result<void> renew(const std::stop_token &stop);
    cloud::AwsClient client(const QJsonValue &service) const;

    ProviderPlace m_provider;
    QProcessEnvironment m_environment;
    cloud::Patience m_patience;
    cloud::Access m_access;
    CloudPlace m_place;
};

/// The body of a successful response, or AWS's error.
Result<QByteArray> responseBody(const ApiRequest &request, const Result<cloud::HttpAnswer> &response);

ApiRequest getObjectRequest(const QString &bucket, const QString &key);

} // namespace csis::stateless
