// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/machinetypelists.h"

#include "core/config/runtimes.h"
#include "core/cost/costtext.h"

#include <map>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

forms::Suggestions describeTypes(const cost::PriceBook &prices, const QString &region)
{
    const cost::PriceTable &table = prices.tableFor(region);
    std::multimap<double, forms::Suggestion> byPrice;
    for (const cost::InstanceType &type : cost::instanceTypes()) {
        const std::optional<double> hourly = table.rate(cost::Meter::Instance, type.name);
        byPrice.insert({hourly.value_or(std::numeric_limits<double>::max()),
                        {type.name, cost::CostText::hardware(type), cost::CostText::price(hourly)}});
    }
    auto list = std::make_shared<QList<forms::Suggestion>>();
    for (const auto &[hourly, suggestion] : byPrice)
        list->append(suggestion);
    return list;
}

} // namespace

MachineTypeLists::MachineTypeLists(const config::Configuration &project, const cost::PriceBook &prices,
                                   const MachineTypeLists &before)
    : m_prices(prices)
{
    const bool samePrices = prices == before.m_prices;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(project)) {
        m_regionByRuntime.insert(runtime->name, runtime->region);
        if (runtime->isDefault || m_byRegion.isEmpty())
            m_defaultRegion = runtime->region;
        forms::Suggestions &list = m_byRegion[runtime->region];
        if (!list && samePrices)
            list = before.m_byRegion.value(runtime->region);
        if (!list)
            list = describeTypes(prices, runtime->region);
    }
}

forms::Suggestions MachineTypeLists::suggestions(const schema::Field &field, const model::Item *item) const
{
    if (field.name != "machine_type"_L1 && field.name != "default_machine_type"_L1)
        return nullptr;
    QString runtime = item ? item->name : QString();
    if (item && item->kind == "instances"_L1)
        runtime = static_cast<const model::Instance *>(item)->runtime;
    return m_byRegion.value(m_regionByRuntime.value(runtime, m_defaultRegion));
}

} // namespace csis::shell
