// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/itemprice.h"

#include "core/config/configuration.h"
#include "core/config/singlefileloader.h"
#include "core/cost/costtext.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

struct PriceText
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::PriceText)
};

} // namespace

look::Price priceOf(const config::Configuration &project, const model::ItemRef &item,
                    const cost::Estimate &estimate, const cost::Estimate &applied)
{
    using cost::CostText;
    const cost::ItemCost *now = estimate.find(item);
    if (!now)
        return {};
    look::Price price{CostText::amount(*now), CostText::details(*now)};
    if (const cost::ItemCost *before = applied.find(item);
        before && CostText::amount(*before) != price.amount)
        price.amount.prepend(CostText::amount(*before) + u" → "_s);
    price.breakdown.append(QString());
    const model::Storage *home = config::impliedHomeOf(project, item);
    if (const cost::ItemCost *ofHome = home ? estimate.find(home->ref()) : nullptr)
        price.breakdown.append(PriceText::tr("Its home, %1, is a storage of its own and adds %2.")
                                   .arg(ofHome->title, CostText::amount(*ofHome)));
    price.breakdown.append(CostText::source(estimate));
    return price;
}

} // namespace csis::shell
