// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsxml.h"
#include "workers/cloud/awsclient.h"

// The one way to list resources, and the one way to wait for them. Both end when the client is stopped.
namespace csis::cloud {

using Progress = std::function<void(const QString &line)>;
using QueryParameters = QList<std::pair<QString, QString>>;

/// A service that always has another page must not keep its caller forever.
inline constexpr int mostPages = 500;

/// Passes each page to `take`, which returns the token of the next.
Result<void> forEachPage(const AwsClient &client, const live::AwsRequest &request,
                         const std::function<Result<QString>(const QByteArray &)> &take);

template<class T>
Result<QList<T>> readPages(const AwsClient &client, const live::AwsRequest &request, const auto &read)
{
    QList<T> all;
    const auto keep = [&](const live::Page<T> &page) {
        all += page.items;
        return page.next;
    };
    return forEachPage(client, request, [&](const QByteArray &body) { return read(body).transform(keep); })
        .transform([&] { return all; });
}

/// `Filter.N` parameters, from pairs of filter name and value.
QueryParameters ec2Filters(const QueryParameters &filters);
/// The entries of the list `set` on all pages of an EC2 Describe call.
Result<QList<live::Element>> describe(const AwsClient &client, const QString &action, QLatin1StringView set,
                                      const QueryParameters &parameters);
/// The instances of all reservations, including those that were terminated recently.
Result<QList<live::Element>> describeInstances(const AwsClient &client,
                                               const QueryParameters &parameters = {});

struct Wait
{
    std::optional<std::chrono::milliseconds> limit;
    std::optional<Error> timeout = {}; ///< without one, the end of the limit is no error
    Progress progress = {};            ///< is told of an outage
    std::chrono::milliseconds firstPause{250};
};

/// Calls `isDone` at growing intervals until it returns true or fails. What is awaited goes on in AWS, so a
/// transient error counts only once it has lasted for 15 minutes, or until the limit.
Result<void> waitUntil(const AwsClient &client, const Wait &wait,
                       const std::function<Result<bool>()> &isDone);

} // namespace csis::cloud
