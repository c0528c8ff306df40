// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/grantreview.h"

#include "core/lifecycle/revocations.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/team/grantevidence.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

StageResult reviewGrants(const Checkout &checkout, const Observation &seen, const QStringList &restoredUsers,
                         const AccountSurvey &survey)
{
    const meta::PreparedAccount recorded =
        aws::recordedAccount(checkout.emitted(), checkout.meta(), survey.runtime().name);
    QList<meta::Grant> grants = survey.lackingGrants();
    // The review of the run's intent has decided about a recorded revocation.
    grants.removeIf([&](const meta::Grant &grant) {
        return restoredUsers.contains(grant.user) ||
               std::ranges::any_of(recorded.revoked, [&](const meta::Grant &one) { return one == grant; });
    });
    if (grants.isEmpty())
        return StageResult::Done;
    grants = process::aside([&] {
        return GrantEvidence(checkout.tree(), checkout.history(), recorded, seen.sharedRecords)
            .unproven(grants);
    });

    QList<lifecycle::Block> blocks;
    for (const meta::Grant &grant : std::as_const(grants)) {
        const QString cause = checkout.session.conceal(
            tr("This configuration gives %1, which the role %2 does not have in AWS. That entry is not newer "
               "than the last apply, so a colleague may have withdrawn it.")
                .arg(lifecycle::describeGrants({grant}), grant.group));
        if (checkout.request.asksForNames && checkout.request.applies() &&
            checkout.session.askForName(
                u"restore."_s + checkout.session.conceal(grant.user),
                cause + u'\n' +
                    tr("Type %1 to grant it again, or press Enter for other choices:").arg(grant.user),
                grant.user))
            continue;
        const Advice advice = checkout.session.concealAdvice(
            {cause + u' ' + tr("Get your colleagues' changes, or remove that access here too."),
             {lifecycle::restorationRemedy(grant.user)}});
        blocks.append(gate::advisedBlock(u"revoked"_s, advice,
                                         {aws::accountItem(checkout.emitted(), survey.runtime().name)}));
    }
    StageResult result = StageResult::Done;
    for (const lifecycle::Block &block : std::as_const(blocks))
        result = checkout.blockOrWarn(block);
    return result;
}

} // namespace csis::runs
