// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/pricelist.h"

#include "core/config/runtimes.h"
#include "core/cost/products.h"
#include "core/live/awstables.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/requests.h"
#include "workers/cloud/say.h"
#include "workers/files/atomic.h"

#include <QDir>
#include <QFile>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr int daysUntilPricesAreOld = 7;
constexpr qint64 largestPriceFile = 4LL * 1024 * 1024;

QDir priceCache()
{
    return {QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
            u"/csis-studio/prices"_s};
}

bool isRecent(const cost::PriceTable *table)
{
    const qint64 age = table ? table->sources.first().date.daysTo(QDate::currentDate()) : -1;
    return age >= 0 && age < daysUntilPricesAreOld;
}

Result<void> fetchProducts(cost::PriceTable &table, const cost::ProductQuery &query, const AwsClient &client)
{
    // Only three regions serve the Price List, each with the prices of all regions.
    const Pages pages([&](const QString &token) {
        live::AwsCall call = live::jsonCall(u"pricing"_s, u"AWSPriceListService.GetProducts"_s,
                                            query.request(table.region, token));
        call.region = u"us-east-1"_s;
        return call;
    });
    return forEachPage(client, pages,
                       [&](const QByteArray &body) { return cost::addProducts(table, query, body); });
}

Result<cost::PriceTable> fetchPrices(const model::AwsRuntime &runtime, const QProcessEnvironment &environment,
                                     const std::stop_token &stop)
{
    // This also rejects a region that is no safe file name.
    if (const auto endpoint = live::endpointOf(u"ec2"_s, runtime.region); !endpoint)
        return std::unexpected(endpoint.error());
    if (live::partitionOf(runtime.region) != "aws"_L1)
        return failure(u"prices.partition"_s, tr("only AWS's commercial regions are supported"));
    const Result<AwsClient> client = clientOf(runtime, environment, {.attempts = 2}, stop);
    if (!client)
        return std::unexpected(client.error());
    cost::PriceTable table{runtime.region, {{u"AWS Price List"_s, QDate::currentDate()}}, {}};
    for (const cost::ProductQuery &query : cost::productQueries()) {
        if (const Result<void> fetched = fetchProducts(table, query, *client); !fetched)
            return std::unexpected(fetched.error());
    }
    if (!table.rates.contains(cost::Meter::Instance))
        return failure(u"prices.empty"_s, tr("the Price List has no instances in this region"));
    return table;
}

} // namespace

cost::PriceBook cachedPrices()
{
    cost::PriceBook prices;
    const QFileInfoList entries = priceCache().entryInfoList({u"*.json"_s}, QDir::Files);
    for (const QFileInfo &entry : entries) {
        QFile file(entry.filePath());
        if (!file.open(QIODevice::ReadOnly))
            continue;
        const auto table = cost::PriceTable::fromJson(file.read(largestPriceFile));
        if (table && table->region == entry.completeBaseName())
            prices = prices.with(*table);
    }
    return prices;
}

PriceUpdate updatePrices(const config::Configuration &configuration, const QProcessEnvironment &environment,
                         PriceRefresh refresh, const std::stop_token &stop)
{
    PriceUpdate update{cachedPrices(), {}};
    QStringList current;
    QMap<QString, QString> problems; // another runtime of the region may have credentials that work
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        const QString &region = runtime->region;
        if (current.contains(region) ||
            (refresh == PriceRefresh::IfOld && isRecent(update.prices.fetched(region))))
            continue;
        const Result<cost::PriceTable> table = fetchPrices(*runtime, environment, stop);
        if (!table) {
            problems.insert(region,
                            tr("Cannot fetch the prices of %1: %2").arg(region, table.error().message));
            continue;
        }
        current.append(region);
        problems.remove(region);
        update.prices = update.prices.with(*table);
        const auto saved = files::replaceFile(priceCache().filePath(region + u".json"_s), table->toJson());
        if (!saved)
            problems.insert(region,
                            tr("Cannot cache the prices of %1: %2").arg(region, saved.error().message));
    }
    for (const QString &problem : std::as_const(problems))
        update.problems.append(configuration.opened ? configuration.opened->conceal(problem) : problem);
    return update;
}

} // namespace csis::cloud
