// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"
#include "core/stateless/source.h"
#include "workers/cloud/awsconnection.h"

namespace csis::stateless {

/// Access to the account and region of one provider configuration.
class AwsSite
{
public:
    /// The provider's region, else that of the environment or the profile. Empty if there is none.
    static QString regionOf(const ProviderPlace &provider, const QProcessEnvironment &environment);
    /// Resolves credentials and assumes the provider's roles. `attempts` is 0 for the default. Errors: those
    /// of cloud::accessOf, "stateless.region".
    static Result<AwsSite> signIn(const ProviderPlace &provider, const QProcessEnvironment &environment,
                                  int attempts, const std::stop_token &stop);

    const CloudPlace &place() const { return m_place; }
    /// The same account and credentials in another region.
    AwsSite inRegion(const QString &region) const
    {
        return {m_connection, {region, m_place.account, m_place.partition}};
    }
    /// Returns the response whatever its status.
    Result<net::Response> send(const ApiRequest &request, const QByteArrayList &headers,
                               const std::stop_token &stop) const;
    /// A Transport.
    Result<QByteArray> fetch(const ApiRequest &request, const std::stop_token &stop) const;

private:
    AwsSite(cloud::AwsConnection connection, CloudPlace place)
        : m_connection(std::move(connection)), m_place(std::move(place))
    {
    }

    cloud::AwsConnection m_connection;
    CloudPlace m_place;
};

/// The body of a successful response, or AWS's error.
Result<QByteArray> responseBody(const ApiRequest &request, const Result<net::Response> &response);

ApiRequest getObjectRequest(const QString &bucket, const QString &key);

} // namespace csis::stateless
