// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/accountdrift.h"

#include "core/aws/accountsettings.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/removals.h"
#include "workers/cloud/accountcomparison.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

std::optional<live::Readiness> compareAccount(AwsView &view, const model::AwsRuntime &runtime)
{
    const LoadedTree &tree = view.tree();
    const config::Configuration &configuration = *tree.configuration;
    // The comparison is with the configuration, so a pending change would pass for drift.
    if (!lifecycle::accountChanges(configuration, tree.meta, runtime).isEmpty())
        return std::nullopt;
    const Result<cloud::AccountView *> account = view.accountOfRuntime(runtime.name);
    const Result<live::CallerIdentity> identity = account.and_then(&cloud::AccountView::identity);
    if (!identity)
        return std::nullopt;
    aws::BootstrapInputs needs = aws::bootstrapNeeds(configuration, runtime);
    needs.account = identity->account;
    live::Readiness found = cloud::AccountComparison{(*account)->client(), runtime, needs, true, true}.all();
    if (const Result<QStringList> opened = cloud::addedAccountRules(**account, needs); !opened)
        found.unchecked.append(opened.error().message);
    else
        for (const QString &sentence : *opened)
            found.shortfalls.append({live::Shortfall::Kind::Unfinished, sentence, true, {sentence}});
    if (!found.roles)
        return std::nullopt;
    if (const auto absent = cloud::absentRoles(*found.roles, needs,
                                               aws::recordedAccount(configuration, tree.meta, runtime.name)))
        found.shortfalls.append(*absent);
    return found;
}

} // namespace

void addAccountDrift(operations::StateReport &report, AwsView &view)
{
    const LoadedTree &tree = view.tree();
    if (tree.target != Target::Cloud || report.hasNoAnswer || lifecycle::deployedItems(tree.meta).isEmpty())
        return;
    for (const model::AwsRuntime *runtime : aws::accountRuntimes(*tree.configuration)) {
        // Without a record, the configuration may have more than was ever applied.
        const bool isRecorded = !meta::preparedAccounts(tree.meta).value(runtime->name).isEmpty();
        const auto found = isRecorded ? compareAccount(view, *runtime) : std::nullopt;
        if (!found || !found->unchecked.isEmpty() ||
            std::ranges::contains(found->shortfalls, live::Shortfall::Kind::UnreadBudget,
                                  &live::Shortfall::kind))
            report.notCompared.append(
                found ? u"the parts of the account that could not be read"_s
                      : u"the roles, state bucket, endpoints and budget of the account"_s);
        for (const live::Shortfall &shortfall : found ? found->shortfalls : QList<live::Shortfall>()) {
            const auto &opened = tree.configuration->opened;
            if (shortfall.isRepairedByApply())
                report.drift.append({u"account"_s, runtime->name, u"changed"_s,
                                     opened ? opened->conceal(shortfall.message) : shortfall.message});
        }
    }
    report.notCompared.removeDuplicates();
}

} // namespace csis::runs
