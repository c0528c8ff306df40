// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/plannedrun.h"

#include "core/base/text.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

struct PlanWords {
    Q_DECLARE_TR_FUNCTIONS(csis::run::PlannedRun)
};

QString commandText(const lifecycle::Step &step)
{
    QStringList words{shellQuote(step.program)};
    for (const QString &argument : step.arguments)
        words.append(shellQuote(argument));
    return words.join(u' ');
}

// A step of the emission may say itself what in the tree asks for it.
template<class Step> QString ownWhy(const Step &step)
{
    if constexpr (requires { step.why; })
        return step.why;
    else
        return {};
}

} // namespace

QString whyOf(lifecycle::StepKind kind)
{
    using lifecycle::StepKind;
    switch (kind) {
    case StepKind::Clean: return PlanWords::tr("Removes files left in the working directory by an earlier run.");
    case StepKind::Init: return PlanWords::tr("Initializes providers, modules and the state backend. No resource is changed.");
    case StepKind::Plan: return PlanWords::tr("Computes the changes and saves the plan. Only this saved plan can be applied.");
    case StepKind::Gate: return PlanWords::tr("Evaluates every planned change, and blocks deletions that you did not request.");
    case StepKind::ApplyCheck: return PlanWords::tr("Checks that this root module may be applied and that its plan is the one that passed the gate.");
    case StepKind::Apply: return PlanWords::tr("Applies the plan that passed the gate.");
    case StepKind::Unmount: return PlanWords::tr("Unmounts a storage before it is detached.");
    case StepKind::Transition: return PlanWords::tr("Saves or restores a storage's data when its state changes.");
    case StepKind::ListEffects: // carries its own explanation
    case StepKind::Other: break;
    }
    return {};
}

RunState plannedRun(const QList<lifecycle::Root> &roots, const RunChoice &choice)
{
    events::StepsPlanned plan;
    plan.steps.append({.id = u"write"_s, .title = PlanWords::tr("Write the generated files"),
                       .why = PlanWords::tr("Writes the files shown under All files. All later steps use them.")});
    for (const lifecycle::Root &root : roots) {
        if (!choice.lifecycles.contains(root.lifecycle))
            continue;
        const QString parent = root.lifecycle + u'.' + root.name;
        const QString waits = root.dependsOn.isEmpty() ? QString() : PlanWords::tr("Runs after %1 because it reads that state.").arg(root.dependsOn.join(u", "_s));
        plan.steps.append({.id = parent, .title = root.name, .lifecycle = root.lifecycle, .root = root.name, .phase = root.phase, .why = waits});
        int number = 0;
        const auto add = [&](const lifecycle::Step &step) {
            const QString own = ownWhy(step);
            plan.steps.append({.id = u"%1.%2"_s.arg(parent, QString::number(++number).rightJustified(2, u'0')), .title = step.title, .parent = parent,
                               .lifecycle = root.lifecycle, .root = root.name, .phase = root.phase,
                               .command = commandText(step), .why = own.isEmpty() ? whyOf(step.kind) : own});
        };
        for (const lifecycle::Step &step : root.generation)
            add(step);
        if (choice.mode == Mode::Dry)
            continue;
        for (const lifecycle::Step &step : root.deferred) {
            add(step);
            if (choice.mode == Mode::Judge && step.kind == lifecycle::StepKind::Gate)
                break;
        }
    }
    RunState state;
    state.apply({plan});
    return state;
}

} // namespace csis::run
