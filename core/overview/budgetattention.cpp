// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/budgetattention.h"

#include "core/overview/overviewtext.h"

#include <QCoreApplication>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

struct BudgetText
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::Budget)
};

} // namespace

QList<Attention> findBudgetProblems(const Facts &facts, const CostOutlook &outlook)
{
    if (!outlook.limit || facts.isSandbox)
        return {};
    const double limit = *outlook.limit;
    Attention entry{.id = u"budget.spent"_s, .level = Attention::Level::Error};
    QString remains = BudgetText::tr(
        "Nothing is stopped for you. The entry stays until the month ends, or until you raise the budget.");
    if (const double spent = outlook.accountSpent.value_or(0); spent >= limit) {
        entry.text =
            BudgetText::tr("The budget of %1 is spent: AWS reports %2 this month for the whole account.")
                .arg(OverviewText::roughly(limit), OverviewText::roughly(spent));
    } else if (const double soFar = outlook.soFar.value_or(0); soFar >= limit) {
        entry.text = BudgetText::tr("The budget of %1 is spent: the project has cost about %2 this month.")
                         .arg(OverviewText::roughly(limit), OverviewText::roughly(soFar));
    } else if (outlook.usedUp.isValid()) {
        entry = {.id = u"budget.forecast"_s,
                 .text =
                     BudgetText::tr("At this rate, the budget of %1 is used up on %2.")
                         .arg(OverviewText::roughly(limit), QLocale().toString(outlook.usedUp, u"d MMM"))};
        if (!outlook.largestItem.isEmpty())
            entry.text += u' ' + BudgetText::tr("%1 is %2% of it.")
                                     .arg(outlook.largestItem, QString::number(outlook.largestPercent));
        remains = BudgetText::tr("The entry stays until the forecast is within the budget. Shorten a "
                                 "schedule, add idle stop, or raise the budget.");
    } else {
        return {};
    }
    entry.buttons = {
        {.fix = Attention::Fix::ShowCost, .title = BudgetText::tr("Show the cost"), .remains = remains}};
    return {entry};
}

} // namespace csis::overview
