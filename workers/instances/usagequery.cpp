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
                                      const overview::BillingMonth &month)
{
    constexpr int secondsBetweenRequests = 15 * 60;
    const QDateTime now = month.isEarlier() ? QDateTime::currentDateTimeUtc() : month.end();
    // CloudWatch still adds samples to these.
    const int unsettledHours = metric.meter == cost::Meter::Bucket ? overview::storageReportHours : 2;
    QStringList key{client.region(), metric.id, cost::meterName(metric.meter), metric.storageClass};
    if (month.isEarlier())
        key.append(month.end().toString(u"yyyy-MM"));
    const files::UserCacheFile file(u"metrics"_s, key.join(u' '));
    const QJsonDocument stored = QJsonDocument::fromJson(file.read());
    const QDateTime read = QDateTime::fromString(stored["read"_L1].toString(), Qt::ISODate);
    const bool isUsable = read.isValid() && read <= now && stored["hours"_L1].isArray();
    overview::HourlyUse use =
        isUsable ? overview::hourlyUseFromJson(stored["hours"_L1].toArray()) : overview::HourlyUse();
    const bool isFinal = overview::hourOf(read) - unsettledHours > overview::hourOf(month.end());
    if (isUsable && (isFinal || read.secsTo(now) < secondsBetweenRequests))
        return use;
    const qint64 first = overview::firstNeededHour(month.end());
    const qint64 firstNew = isUsable ? std::max(first, overview::hourOf(read) - unsettledHours) : first;
    return client.ask(overview::metricsRequest(metric, firstNew, month.end()))
        .and_then(std::bind_front(overview::readMetrics, metric))
        .transform([&](const overview::HourlyUse &added) {
            use.insert(added);
            use.erase(use.cbegin(), std::as_const(use).lowerBound(first));
            use.erase(std::as_const(use).upperBound(overview::hourOf(month.end())), use.cend());
            std::ignore = file.write(QJsonDocument(QJsonObject{{u"read"_s, now.toString(Qt::ISODate)},
                                                               {u"hours"_s, overview::toJson(use)}})
                                         .toJson(QJsonDocument::Compact));
            return use;
        });
}

// One listing has the sizes of all file systems, and it needs no permission for CloudWatch.
void addPresentSize(overview::PresentSizes &sizes, cloud::AccountView &account,
                    const overview::Metric &metric)
{
    const QJsonObject size = account.listed(*deployed::ResourceKind::of(u"aws_efs_file_system"), metric.id)
                                 .value_or(std::nullopt)
                                 .value_or(QJsonObject())
                                 .value("SizeInBytes"_L1)
                                 .toObject();
    const QJsonValue bytes = !metric.storageClass.isEmpty()        ? size[u"ValueIn"_s + metric.storageClass]
                             : size.contains("ValueInStandard"_L1) ? size["ValueInStandard"_L1]
                                                                   : size["Value"_L1];
    if (bytes.isDouble())
        sizes.insert(metric, bytes.toDouble());
}

} // namespace

overview::UsageReport queryUsage(const DeployedProject &project, const operations::DeploymentStatus &status,
                                 const cost::PriceBook &prices, const UsageScope &scope,
                                 const QList<overview::OtherResource> &others)
{
    constexpr int parallelRequests = 4;
    struct Request
    {
        overview::Metric metric;
        Result<cloud::AccountView *> account;
        std::optional<Result<overview::HourlyUse>> answer = {};
    };

    const auto month = scope.earlierMonth.isValid()
                           ? overview::BillingMonth::earlier(scope.earlierMonth)
                           : overview::BillingMonth::until(QDateTime::currentDateTimeUtc());
    overview::UsageReport report{.read = month.end(), .isEarlierMonth = month.isEarlier()};
    const config::Configuration &configuration = *project.tree().configuration;
    const meta::MetaState &meta = project.tree().meta;
    const overview::UsageEstimator estimator(configuration, meta, prices, status, month, scope.names);
    std::vector<Request> requests;
    const QMap<overview::Metric, model::ItemRef> needed = estimator.neededMetrics();
    for (const auto &[metric, item] : needed.asKeyValueRange())
        requests.push_back({metric, project.aws().account(project.aws().rootOf(item))});
    for (const overview::OtherResource &other : others) {
        for (const overview::Metric &metric : other.metrics())
            requests.push_back({metric, project.aws().accountOfRuntime(other.runtime)});
    }

    // After one failure, the others would only fail in the same way, and perhaps as slowly.
    std::atomic<bool> hasFailed = false;
    QThreadPool pool;
    pool.setMaxThreadCount(parallelRequests);
    for (Request &request : requests) {
        pool.start([&request, &hasFailed, &month] {
            if (hasFailed)
                return;
            request.answer = request.account.and_then([&](const cloud::AccountView *account) {
                return metricsOf(account->client(), request.metric, month);
            });
            if (request.account && !*request.answer)
                hasFailed = true;
        });
    }
    pool.waitForDone();

    overview::UsageEstimator::Metrics metrics;
    overview::PresentSizes sizes;
    for (const auto &[metric, account, answer] : requests) {
        if (account && metric.meter == cost::Meter::FileSystem && !month.isEarlier())
            addPresentSize(sizes, **account, metric);
        if (answer && *answer) {
            metrics.insert(metric, **answer);
        } else if (answer) {
            const Error &error = answer->error();
            report.problem =
                configuration.opened ? configuration.opened->conceal(error.message) : error.message;
            report.isDenied = error.code.startsWith("AccessDenied"_L1);
        }
    }
    report.items = estimator.estimate(metrics, sizes);
    report.others =
        overview::otherCosts(configuration, meta, prices, month, others, report.items, metrics, sizes);
    return report;
}

} // namespace csis::runs
