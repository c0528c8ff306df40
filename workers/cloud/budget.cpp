// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/budget.h"

#include "core/live/awstables.h"
#include "workers/cloud/requests.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

Result<QJsonDocument> askBudgets(const AwsClient &client, const QString &action, const QJsonObject &request)
{
    return client.call(u"budgets"_s, u"AWSBudgetServiceGateway."_s + action, QJsonDocument(request).toJson())
        .transform([](const QByteArray &body) { return QJsonDocument::fromJson(body); });
}

QJsonObject budgetKey(const aws::BootstrapInputs &needs)
{
    return {{u"AccountId"_s, needs.account}, {u"BudgetName"_s, needs.name}};
}

std::optional<double> dollarsIn(const QJsonValue &spend)
{
    bool isNumber = false;
    const double amount = spend["Amount"_L1].toString().toDouble(&isNumber);
    return isNumber && spend["Unit"_L1] == "USD"_L1 ? std::optional(amount) : std::nullopt;
}

} // namespace

Result<std::optional<BudgetReport>> findBudget(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    const Result<QJsonDocument> found = askBudgets(client, u"DescribeBudget"_s, budgetKey(needs));
    if (!found && found.error().code == "NotFoundException"_L1)
        return std::nullopt;
    return found.transform([](const QJsonDocument &response) {
        const QJsonValue budget = response["Budget"_L1];
        return std::optional(BudgetReport{dollarsIn(budget["BudgetLimit"_L1]).value_or(0),
                                          dollarsIn(budget["CalculatedSpend"_L1]["ActualSpend"_L1])});
    });
}

Result<live::AwsTags> budgetTags(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    const QString arn =
        u"arn:%1:budgets::%2:budget/%3"_s.arg(live::partitionOf(client.region()), needs.account, needs.name);
    return askBudgets(client, u"ListTagsForResource"_s, {{u"ResourceARN"_s, arn}})
        .transform([](const QJsonDocument &response) {
            live::AwsTags tags;
            for (const QJsonValue tag : response["ResourceTags"_L1].toArray())
                tags.insert(tag["Key"_L1].toString(), tag["Value"_L1].toString());
            return tags;
        });
}

Result<QStringList> budgetSubscribers(const AwsClient &client, const aws::BootstrapInputs &needs)
{
    QJsonObject request = budgetKey(needs);
    request.insert("Notification"_L1, QJsonObject{{u"NotificationType"_s, u"ACTUAL"_s},
                                                  {u"ComparisonOperator"_s, u"GREATER_THAN"_s},
                                                  {u"Threshold"_s, 100}});
    const QString target = u"AWSBudgetServiceGateway.DescribeSubscribersForNotification"_s;
    return readJsonList(client, jsonPages(u"budgets"_s, target, request), "Subscribers"_L1)
        .transform([](const QList<QJsonObject> &subscribers) {
            QStringList addresses;
            for (const QJsonObject &subscriber : subscribers)
                addresses.append(subscriber["Address"_L1].toString());
            addresses.sort();
            return addresses;
        });
}

} // namespace csis::cloud
