// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/spending.h"

#include "core/base/remedies.h"
#include "workers/cloud/accounts.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<cloud::BudgetReport> readSpending(const LoadedTree &tree)
{
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        tree.configuration->defaultBuilder(config::BuilderClass::Runtime));
    aws::BootstrapInputs needs =
        runtime ? aws::bootstrapNeeds(*tree.configuration, *runtime) : aws::BootstrapInputs();
    if (!runtime || !needs.budget)
        return failure(u"budget.none"_s,
                       tr("Set `monthly_budget` and `budget_email` under `config`, and run `%1`.")
                           .arg(mention(Remedies::review())));
    if (tree.target == Target::Sandbox)
        return failure(u"budget.none"_s, tr("The sandbox has no bill."));
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    return verifyAccount(tree, *runtime, {}, environment)
        .and_then([&](const QString &account) {
            needs.account = account;
            return cloud::clientOf(*runtime, environment);
        })
        .and_then([&](const cloud::AwsClient &client) { return cloud::findBudget(client, needs); })
        .and_then([](const std::optional<cloud::BudgetReport> &report) -> Result<cloud::BudgetReport> {
            if (report)
                return *report;
            return failure(u"budget.absent"_s,
                           tr("The budget does not exist yet. Run `%1`.").arg(mention(Remedies::review())));
        });
}

} // namespace csis::runs
