// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/effectsrun.h"

#include "core/base/remedies.h"
#include "core/events/codec.h"
#include "core/runreview/approval.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using events::StepKind;

QByteArray planText(const QList<events::SideEffect> &effects)
{
    QString text = tr("Side effects: %1").arg(effects.size()) + u'\n';
    for (const events::SideEffect &effect : effects)
        text += effect.text + u'\n';
    return text.toUtf8();
}

} // namespace

RootSteps EffectsRun::stepsOf(lifecycle::Lifecycle lifecycle)
{
    const QString name = lifecycle::lifecycleName(lifecycle);
    RootSteps steps(name, name);
    steps.parent.title = name;
    steps.planFile = name + u".plan.txt"_s;
    for (const auto &[kind, title] : {std::pair(StepKind::Plan, tr("List the side effects")),
                                      std::pair(StepKind::Gate, tr("Review the side effects")),
                                      std::pair(StepKind::Apply, tr("Carry out the side effects"))})
        steps.steps.append(steps.describe({kind, title, {}, {}}, {}));
    return steps;
}

EffectsRun::EffectsRun(Checkout &checkout, lifecycle::Lifecycle lifecycle)
    : ReviewedRun(checkout, stepsOf(lifecycle))
{
    if (checkout.request.stopsAtGate())
        m_steps.steps.removeLast();
}

Result<EffectsRun::Effects> EffectsRun::currentEffects()
{
    return m_checkout.reloadRecords()
        .and_then([this] { return listEffects(); })
        .transform([this](Effects all) {
            for (events::SideEffect &effect : all.list) {
                effect.step = events::reportedName(effect.kind) + u':' + effect.item.name;
                effect.text = m_session.conceal(effect.text);
            }
            return all;
        });
}

Result<void> EffectsRun::writePlan()
{
    return currentEffects().and_then([this](const Effects &effects) {
        m_planned = effects.list;
        for (const QString &note : effects.notes)
            m_session.note(Notice::Builds, note);
        for (const events::SideEffect &effect : effects.list)
            m_session.console.detail(u"%1: %2"_s.arg(name(), effect.text));
        return m_session.folder->write(m_steps.planFile, planText(m_planned));
    });
}

Result<void> EffectsRun::beforeStep(PlannedStep &step)
{
    step.work = [this, kind = step.kind] {
        const Result<void> done = kind == StepKind::Plan    ? writePlan()
                                  : kind == StepKind::Apply ? applyEffects()
                                                            : Result<void>();
        return done.transform([] { return 0; }).transform_error([this](const Error &error) {
            const auto conceal = [this](const QString &text) { return m_session.conceal(text); };
            return Error{error.id, conceal(error.message), {}, concealedAdvice(adviceOf(error), conceal)};
        });
    };
    return {};
}

Result<void> EffectsRun::afterStep(const PlannedStep &, const process::Outcome &outcome)
{
    return outcome.ok() ? Result<void>() : failure(u"run.side-effect"_s, outcome.message);
}

void EffectsRun::readGateResult(const process::Outcome &)
{
    const int destroyed = int(std::ranges::count(m_planned, true, &events::SideEffect::destroysData));
    m_terms.emplace();
    m_gate.verdict = gate::Outcome::Passed;
    m_gate.sideEffects = m_planned;
    m_gate.unchanged = m_planned.isEmpty();
    m_gate.counts = events::Counts{.update = int(m_planned.size()) - destroyed, .destroy = destroyed};
}

QList<gate::Block> EffectsRun::reviewPlan()
{
    if (!hasChanges())
        return {};
    const gate::PlanTerms terms = approvalTerms().value_or(gate::PlanTerms());
    setReviewedPlan(terms);
    const std::optional<gate::ReviewedPlans> &approved = m_checkout.request.approved;
    return approved ? runreview::approvalBlocks({approved->planOf(key())}, {terms}) : QList<gate::Block>();
}

Result<void> EffectsRun::checkStillCurrent()
{
    return checkUnedited(m_checkout.tree(), m_checkout.request.overlays, name())
        .and_then([this] { return currentEffects(); })
        .and_then([this](const Effects &now) -> Result<void> {
            if (planText(now.list) == planText(m_planned))
                return {};
            return failure(u"run.stale"_s,
                           tr("%1 is not applied: the builds or their use changed after the plan. Run again.")
                               .arg(name()));
        });
}

} // namespace csis::runs
