// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/usagequery.h"

#include "core/overview/usageestimator.h"
#include "workers/files/usercache.h"

#include <QJsonDocument>
#include <QThreadPool>

#include <atomic>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<overview::HourlyUse> metricsOf(const cloud::AwsClient &client, const overview::Metric &metric,
                                      const QDateTime &now)
{
    constexpr int secondsBetweenRequests = 15 * 60;
    // CloudWatch still adds samples to these.
    const int unsettledHours = metric.meter == cost::Meter::Bucket ? overview::storageReportHours : 2;
    const files::UserCacheFile file(
        u"metrics"_s,
        QStringList{client.region(), metric.id, cost::meterName(metric.meter), metric.storageClass}.join(
            u' '));
    const QJsonDocument stored = QJsonDocument::fromJson(file.read());
    const QDateTime read = QDateTime::fromString(stored["read"_L1].toString(), Qt::ISODate);
    const bool isUsable = read.isValid() && read <= now && stored["hours"_L1].isArray();
    overview::HourlyUse use =
        isUsable ? overview::hourlyUseFromJson(stored["hours"_L1].toArray()) : overview::HourlyUse();
    if (isUsable && read.secsTo(now) < secondsBetweenRequests)
        return use;
    const qint64 first = overview::firstNeededHour(now);
    const qint64 firstNew = isUsable ? std::max(first, overview::hourOf(read) - unsettledHours) : first;
    return client.ask(overview::metricsRequest(metric, firstNew, now))
        .and_then(std::bind_front(overview::readMetrics, metric))
        .transform([&](const overview::HourlyUse &added) {
            use.insert(added);
            use.erase(use.cbegin(), std::as_const(use).lowerBound(first));
            std::ignore = file.write(QJsonDocument(QJsonObject{{u"read"_s, now.toString(Qt::ISODate)},
                                                               {u"hours"_s, overview::toJson(use)}})
                                         .toJson(QJsonDocument::Compact));
            return use;
        });
}

} // namespace

overview::UsageReport queryUsage(const DeployedProject &project, const operations::DeploymentStatus &status,
                                 const cost::PriceBook &prices, const QStringList &names)
{
    constexpr int parallelRequests = 4;
    struct Request
    {
        overview::Metric metric;
        Result<cloud::AwsClient> client;
        std::optional<Result<overview::HourlyUse>> answer = {};
    };

    overview::UsageReport report{.read = QDateTime::currentDateTimeUtc()};
    const config::Configuration &configuration = *project.tree().configuration;
    const overview::UsageEstimator estimator(configuration, project.tree().meta, prices, status, report.read,
                                             names);
    std::vector<Request> requests;
    const QMap<overview::Metric, model::ItemRef> needed = estimator.neededMetrics();
    for (const auto &[metric, item] : needed.asKeyValueRange())
        requests.push_back({metric, project.aws().client(project.aws().rootOf(item))});

    // After one failure, the others would only fail in the same way, and perhaps as slowly.
    std::atomic<bool> hasFailed = false;
    QThreadPool pool;
    pool.setMaxThreadCount(parallelRequests);
    for (Request &request : requests) {
        pool.start([&request, &hasFailed, &report] {
            if (hasFailed)
                return;
            request.answer = request.client.and_then([&](const cloud::AwsClient &client) {
                return metricsOf(client, request.metric, report.read);
            });
            if (request.client && !*request.answer)
                hasFailed = true;
        });
    }
    pool.waitForDone();

    overview::UsageEstimator::Metrics metrics;
    for (const auto &[metric, client, answer] : requests) {
        if (answer && *answer) {
            metrics.insert(metric, **answer);
        } else if (answer) {
            const Error &error = answer->error();
            report.problem =
                configuration.opened ? configuration.opened->conceal(error.message) : error.message;
            report.isDenied = error.code.startsWith("AccessDenied"_L1);
        }
    }
    report.items = estimator.estimate(metrics);
    return report;
}

} // namespace csis::runs
