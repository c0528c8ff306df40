// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/requests.h"

#include "core/live/nextpage.h"
#include "workers/cloud/say.h"

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::cloud {

Pages::Pages(const live::AwsRequest &request)
    : m_callFor([request](const QString &token) {
          live::AwsRequest paged = request;
          if (!token.isEmpty())
              paged.parameters.append({request.service == "iam"_L1 ? u"Marker"_s : u"NextToken"_s, token});
          return live::queryCall(paged);
      })
{
}

Pages efsPages(const QString &path, const QString &parameter)
{
    return Pages([=](const QString &token) {
        const QString first = u"2015-02-01/"_s + path;
        const QString later = u"%1%2%3=%4"_s.arg(first, path.contains(u'?') ? u"&"_s : u"?"_s, parameter,
                                                 QString::fromLatin1(QUrl::toPercentEncoding(token)));
        return live::AwsCall{
            .service = u"efs"_s, .name = first.section(u'?', 0, 0), .path = token.isEmpty() ? first : later};
    });
}

Pages jsonPages(const QString &service, const QString &target, const QJsonObject &request)
{
    return Pages([=](const QString &token) {
        QJsonObject paged = request;
        if (!token.isEmpty())
            paged.insert("NextToken"_L1, token);
        return live::jsonCall(service, target, QJsonDocument(paged).toJson());
    });
}

Result<void> forEachPage(const AwsClient &client, const Pages &pages,
                         const std::function<Result<void>(const QByteArray &)> &take)
{
    QString token;
    for (int page = 0; page < mostPages; ++page) {
        const live::AwsCall call = pages(token);
        const Result<QByteArray> body = client.callForPage(call);
        if (!body)
            return std::unexpected(body.error());
        if (const Result<void> taken = take(*body); !taken)
            return failure(taken.error().id, call.name + u": "_s + taken.error().message);
        const QString next = live::nextPageToken(*body);
        if (next.isEmpty())
            return {};
        if (std::exchange(token, next) == next) // it would give the same page again
            break;
    }
    return failure(u"aws.answer"_s, tr("%1: the response has too many pages").arg(pages({}).name));
}

Result<QList<QJsonObject>> readJsonList(const AwsClient &client, const Pages &pages, QLatin1StringView list)
{
    using Page = live::Page<QJsonObject>;
    return readPages<QJsonObject>(client, pages, [list](const QByteArray &body) -> Result<Page> {
        const QJsonValue entries = QJsonDocument::fromJson(body)[list];
        if (!entries.isArray())
            return live::noList(list);
        Page page;
        for (const QJsonValue entry : entries.toArray())
            page.items.append(entry.toObject());
        return page;
    });
}

QueryParameters ec2Filters(const QueryParameters &filters)
{
    QueryParameters parameters;
    for (qsizetype i = 0; i < filters.size(); ++i) {
        parameters.append({u"Filter.%1.Name"_s.arg(i + 1), filters[i].first});
        parameters.append({u"Filter.%1.Value.1"_s.arg(i + 1), filters[i].second});
    }
    return parameters;
}

Result<QList<live::Element>> describe(const AwsClient &client, const QString &action, QLatin1StringView set,
                                      const QueryParameters &parameters)
{
    using Page = live::Page<live::Element>;
    return readPages<live::Element>(
        client, live::AwsRequest{u"ec2"_s, action, parameters}, [set](const QByteArray &body) {
            return live::parse(body, {}).and_then([set](const live::Element &response) -> Result<Page> {
                const live::Element &list = response[set];
                if (list.isMissing())
                    return live::noList(set);
                return Page{QList<live::Element>(list.children.begin(), list.children.end())};
            });
        });
}

Result<QList<live::Element>> describeInstances(const AwsClient &client, const QueryParameters &parameters)
{
    return describe(client, u"DescribeInstances"_s, "reservationSet"_L1, parameters)
        .transform([](const QList<live::Element> &reservations) {
            QList<live::Element> instances;
            for (const live::Element &reservation : reservations)
                std::ranges::copy(reservation["instancesSet"_L1].children, std::back_inserter(instances));
            return instances;
        });
}

Result<void> waitUntil(const AwsClient &client, const Wait &wait, const std::function<Result<bool>()> &isDone)
{
    const QDeadlineTimer deadline = wait.limit ? QDeadlineTimer(*wait.limit) : QDeadlineTimer::Forever;
    const auto longest = std::min<std::chrono::milliseconds>(3s, client.connection().retries().longestPause);
    std::optional<QDeadlineTimer> outage;
    for (auto pause = std::min(wait.firstPause, longest);; pause = std::min(pause * 2, longest)) {
        const Result<bool> done = isDone();
        if (done.value_or(false))
            return {};
        if (done) {
            outage.reset();
        } else if (!isTransient(done.error()) || deadline.hasExpired() || (outage && outage->hasExpired())) {
            return std::unexpected(done.error());
        } else if (!outage) {
            outage.emplace(15min);
            if (wait.progress)
                wait.progress(tr("Trying again for up to 15 minutes: %1").arg(done.error().message));
        }
        if (deadline.hasExpired())
            return wait.timeout ? std::unexpected(*wait.timeout) : Result<void>();
        if (!client.pause(pause))
            return failure(u"http.cancelled"_s, tr("cancelled"));
    }
}

} // namespace csis::cloud
