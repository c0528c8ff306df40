// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/bootstraprootrun.h"

#include "core/aws/bootstraproot.h"
#include "core/events/applyprogress.h"
#include "core/operations/foreigntags.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

BootstrapRootRun::BootstrapRootRun(RunSession &session, RootSteps steps, QList<gate::GuardSanction> allowed,
                                   std::function<Result<void>()> check)
    : RootRun(session, std::move(steps)), m_allowed(std::move(allowed)), m_check(std::move(check))
{
}

Result<void> BootstrapRootRun::afterStep(const PlannedStep &step, const process::Outcome &outcome)
{
    if (step.kind != events::StepKind::Apply || outcome.ok() || m_session.stopSource.stop_requested() ||
        !m_session.folder)
        return {};
    QHash<QString, int> completed;
    for (const events::ResourceProgress &one :
         events::ApplyProgress(name()).feed(QString::fromUtf8(contentsOf(m_session.folder->log(step.id)))))
        completed[one.address] += int(one.state == events::ResourceProgress::State::Done);
    QStringList unfinished;
    for (const gate::ResourceChange &change : std::as_const(m_gatedPlan.resources)) {
        if (!change.isData && !change.actions.contains("no-op"_L1) &&
            completed.value(change.address) < change.actions.size())
            unfinished.append(change.type);
    }
    m_hasFailedOnlyAtBudget = unfinished == QStringList{aws::budgetType};
    return {};
}

// A role and a bucket also list what their sibling resources add after them, and an adopted one starts
// without attributes.
void BootstrapRootRun::readGateResult(const process::Outcome &outcome)
{
    RootRun::readGateResult(outcome);
    const auto isAsDeclared = [this](const QString &address) {
        return std::ranges::none_of(m_gatedPlan.resources, [&](const gate::ResourceChange &change) {
            return change.address == address && !change.actions.contains("no-op"_L1);
        });
    };
    if (m_gate.drift) {
        m_gate.drift->changed.removeIf(isAsDeclared);
        m_gate.drift->vanished.removeIf(isAsDeclared);
    }
}

QList<gate::Block> BootstrapRootRun::reviewPlan()
{
    for (const QString &note : operations::foreignTagNotes(m_gatedPlan))
        m_session.note(Notice::ForeignTags, note);
    const QString address = u"module.bootstrap.aws_iam_role_policy_attachment.access"_s;
    const QString rule = u"policy"_s;
    QStringList policies;
    for (const gate::ResourceChange &change : std::as_const(m_gatedPlan.resources)) {
        if (change.creates() && change.address.startsWith(address) &&
            !gate::isAllowed(m_allowed, change.address, rule))
            policies.append(change.after["policy_arn"_L1].toString());
    }
    if (policies.isEmpty())
        return {};
    gate::Block block =
        gate::allowableBlock(u"loss"_s,
                             tr("EXPOSURE: every user of the instances would get %1. Check that this does "
                                "not let them read the state, and then pass --allow-change %2=policy.")
                                 .arg(policies.join(u", "_s), address),
                             address, rule);
    block.sentence =
        tr("Every user of the instances would get %1. Check that this does not let them read the state.")
            .arg(policies.join(u", "_s));
    return {block};
}

} // namespace csis::runs
