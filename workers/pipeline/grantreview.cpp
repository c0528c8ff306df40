// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/grantreview.h"

#include "core/lifecycle/revocations.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/team/grantevidence.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QList<lifecycle::Block> unprovenGrantBlocks(const RunContext &run, const AccountSurvey &survey)
{
    const meta::PreparedAccount recorded =
        aws::recordedAccount(*run.emitted, run.tree.meta, survey.runtime().name);
    QList<meta::Grant> grants = survey.lackingGrants();
    // The review of the run's intent has decided about a recorded revocation.
    grants.removeIf([&](const meta::Grant &grant) {
        return run.request.restoredUsers.contains(grant.user) ||
               std::ranges::any_of(recorded.revoked, [&](const meta::Grant &one) { return one == grant; });
    });
    if (grants.isEmpty())
        return {};
    grants = process::aside(
        [&] { return GrantEvidence(run.tree, run.history(), recorded, run.sharedRecords).unproven(grants); });

    QList<lifecycle::Block> blocks;
    for (const meta::Grant &grant : std::as_const(grants)) {
        const QString cause = run.conceal(
            tr("This configuration gives %1, which the role %2 does not have in AWS. That entry is not newer "
               "than the last apply, so a colleague may have withdrawn it.")
                .arg(lifecycle::describeGrants({grant}), grant.group));
        if (run.request.asksForNames && run.request.applies() &&
            run.askForName(
                u"restore."_s + run.conceal(grant.user),
                cause + u'\n' +
                    tr("Type %1 to grant it again, or press Enter for other choices:").arg(grant.user),
                grant.user))
            continue;
        const Advice advice = run.concealAdvice(
            {cause + u' ' + tr("Get your colleagues' changes, or remove that access here too."),
             {lifecycle::restorationRemedy(grant.user)}});
        blocks.append(gate::advisedBlock(u"revoked"_s, advice,
                                         {aws::accountItem(*run.emitted, survey.runtime().name)}));
    }
    return blocks;
}

} // namespace csis::runs
