// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/awsxml.h"
#include "workers/cloud/awsclient.h"

#include <QJsonObject>

// The one way to list resources, and the one way to wait for them. Both end when the client is stopped.
namespace csis::cloud {

using Progress = std::function<void(const QString &line)>;
using QueryParameters = QList<std::pair<QString, QString>>;

/// A service that always has another page must not keep its caller forever.
inline constexpr int mostPages = 500;

/// The request for each page of one list.
class Pages
{
public:
    using CallFor = std::function<live::AwsCall(const QString &token)>;

    /// The token of the first page is empty.
    explicit Pages(CallFor callFor) : m_callFor(std::move(callFor)) {}
    /// A list of EC2 or IAM.
    Pages(const live::AwsRequest &request); // NOLINT(google-explicit-constructor)

    live::AwsCall operator()(const QString &token) const { return m_callFor(token); }

private:
    CallFor m_callFor;
};

/// `path` follows the API's version, and can have a query. `parameter` is the name of the list's token.
Pages efsPages(const QString &path, const QString &parameter = QStringLiteral("Marker"));
Pages jsonPages(const QString &service, const QString &target, const QJsonObject &request);

Result<void> forEachPage(const AwsClient &client, const Pages &pages,
                         const std::function<Result<void>(const QByteArray &)> &take);

template<class T> Result<QList<T>> readPages(const AwsClient &client, const Pages &pages, const auto &read)
{
    QList<T> all;
    const auto keep = [&](const live::Page<T> &page) { all += page.items; };
    return forEachPage(client, pages, [&](const QByteArray &body) { return read(body).transform(keep); })
        .transform([&] { return all; });
}

/// The entries of the array `list` on all pages of a JSON service.
Result<QList<QJsonObject>> readJsonList(const AwsClient &client, const Pages &pages, QLatin1StringView list);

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
