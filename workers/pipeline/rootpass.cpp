// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/rootpass.h"

#include "core/aws/addresses.h"
#include "core/base/tofustate.h"
#include "core/events/applyprogress.h"
#include "core/gate/datalesstypes.h"
#include "core/meta/resources.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

using lifecycle::StepKind;
using terraform::EffectKind;

bool RootPass::carriesOut(const PlannedStep &step, EffectKind effect)
{
    const QStringList &arguments = step.process.arguments;
    return step.kind == StepKind::Transition &&
           arguments.value(arguments.indexOf("side-effect"_L1) + 1) == effectName(effect);
}

bool RootPass::hasDone(EffectKind effect) const
{
    return std::ranges::any_of(m_done,
                               [effect](const PlannedStep &step) { return carriesOut(step, effect); });
}

void RootPass::noteDone(const PlannedStep &step)
{
    m_done.append(step);
}

QString RootPass::itemOf(const PlannedStep &step) const
{
    if (lifecycle::itemKindOf(m_root) == aws::storagesKind)
        return step.kind == StepKind::Unmount ? step.storage : step.item;
    const bool isOfItem = step.kind == StepKind::Unmount || carriesOut(step, EffectKind::Stop) ||
                          carriesOut(step, EffectKind::RootSnapshot);
    return isOfItem ? step.item : QString();
}

QString RootPass::reasonToSkip(const PlannedStep &step) const
{
    // Later plans still look up the archive that this effect deletes.
    if (postponed.contains(itemOf(step)) || (!postponed.isEmpty() && carriesOut(step, EffectKind::Restore)))
        return tr("not part of this pass");
    const bool happensOnce = !step.storage.isEmpty() || carriesOut(step, EffectKind::Detach);
    return happensOnce && std::ranges::contains(m_done, step.id, &PlannedStep::id)
               ? tr("done in an earlier pass")
               : QString();
}

// OpenTofu ignores the addresses of other root modules.
QStringList RootPass::targets() const
{
    const meta::MetaState &meta = m_checkout.meta();
    const QString kind = lifecycle::itemKindOf(m_root);
    QStringList names = m_checkout.emitted().names(kind) +
                        (kind == aws::storagesKind ? meta.storageState.keys() : meta.launchParams.keys());
    names.removeDuplicates();
    // Without any target, the plan would have everything.
    QStringList options{u"-target=aws_security_group.csis_instances"_s,
                        u"-target="_s + gate::publishedProgram};
    for (const QString &name : std::as_const(names)) {
        if (postponed.contains(name))
            continue;
        for (const QString &one : meta::Resources(meta).find(kind, name).movedFrom + QStringList{name})
            options.append(u"-target="_s + aws::moduleAddress({kind, one}));
    }
    return options;
}

void RootPass::adapt(PlannedStep &step) const
{
    QStringList &arguments = step.process.arguments;
    if (step.kind == StepKind::Plan && hasDone(StepKind::Apply))
        arguments.removeIf([](const QString &one) { return one.startsWith("-replace="_L1); });
    if (postponed.isEmpty())
        return;
    if (step.kind == StepKind::Plan) {
        arguments += targets();
    } else if (step.kind == StepKind::ListEffects) {
        // The others follow from the plan, but an archive is not in it.
        for (const QString &name : postponed) {
            for (const EffectKind kind :
                 {EffectKind::Snapshot, EffectKind::Restore, EffectKind::DeleteSnapshot})
                arguments.removeAll(terraform::EffectStep{kind, name, {}}.step());
        }
    } else if (arguments.value(0) == "gate-plan"_L1) {
        // What is left out needs no receipt, and must not be destroyed.
        for (qsizetype i = arguments.size() - 2; i > 0; --i) {
            const QString value = arguments.value(i + 1);
            const auto isNamed = [&](const QString &name) {
                return arguments[i] == "--allow-destroy"_L1
                           ? moduleCallOf(value) == aws::moduleAddress({lifecycle::itemKindOf(m_root), name})
                           : arguments[i] == "--require-unmounted"_L1 && value.startsWith(name + u':');
            };
            if (std::ranges::any_of(postponed, isNamed))
                arguments.remove(i, 2);
        }
        arguments.append(u"--partial"_s);
    }
}

QSet<model::ItemRef> RootPass::finishedItems(const gate::DetailedPlan &plan,
                                             const std::optional<QString> &log) const
{
    // The state cannot tell: a provider saves the planned values even if an update fails.
    QHash<QString, int> completed;
    for (const events::ResourceProgress &one :
         events::ApplyProgress(m_root.name).feed(log.value_or(QString())))
        completed[one.address] += one.state == events::ResourceProgress::State::Done &&
                                  one.action != events::ResourceProgress::Action::Import;
    QSet<QString> changed;
    QSet<QString> unfinished;
    for (const gate::ResourceChange &change : plan.resources) {
        if (!change.isData && !change.actions.contains("no-op"_L1))
            (completed.value(change.address) < change.actions.size() ? unfinished : changed)
                .insert(moduleCallOf(change.address));
    }
    changed -= unfinished;
    QSet<model::ItemRef> items;
    const QString kind = lifecycle::itemKindOf(m_root);
    for (const QString &name : m_checkout.emitted().names(kind)) {
        if (!postponed.contains(name) && (!log || changed.contains(aws::moduleAddress({kind, name}))))
            items.insert({kind, name});
    }
    return items;
}

} // namespace csis::runs
