// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/statelesssteps.h"

#include "core/gate/datalesstypes.h"
#include "core/terraform/backendstateless.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using terraform::SourcedStep;
using terraform::StepKind;

class StatelessSteps
{
    Q_DECLARE_TR_FUNCTIONS(csis::aws::StatelessSteps)

public:
    StatelessSteps(terraform::RootResult &result, const terraform::GatedRoot &gated)
        : m_result(result), m_steps(result.deferred), m_gated(gated)
    {
    }

    void readOutputs(const config::Configuration &configuration)
    {
        for (const terraform::RemoteState &state : m_result.head.remoteStates()) {
            const terraform::Binding &binding = state.binding;
            const model::Builder *producer =
                configuration.builder(config::BuilderClass::Storage, state.workspace);
            if (binding.kind != &terraform::statelessBackendKind() || !producer)
                continue;
            terraform::GatedRoot other;
            other.workspace = state.workspace;
            setTool(other, configuration, *producer);
            const QString location =
                binding.kind->location(*binding.backend, binding.stateOf(state.workspace))
                    .value_or(QString());
            m_steps.insert(
                indexOf(StepKind::Clean) + 1,
                {command(StepKind::Other, u"read the outputs of "_s + state.workspace, u"outputs"_s, other,
                         location, tr("That root module has no state, so its outputs are read from AWS.")),
                 state.sources + other.toolSources + estateSources(binding)});
        }
    }

    void planAndApplyByTags()
    {
        for (SourcedStep &sourced : m_steps) {
            terraform::Step &step = sourced.step;
            if (step.kind != StepKind::Plan && step.kind != StepKind::Apply)
                continue;
            const QStringList options = step.arguments;
            step = command(step.kind, step.title, step.kind == StepKind::Plan ? u"plan"_s : u"apply"_s,
                           m_gated, m_gated.location,
                           tr("Finds the resources by their ownership tags.") + u' ' + step.why);
            for (const QString &option : options) {
                if (option.startsWith("-replace="_L1) || m_gated.appended.contains(option) ||
                    option.startsWith("-var="_L1))
                    step.arguments.append(u"--tofu-argument="_s + option);
            }
            sourced.sources += estateSources(m_result.head.binding());
        }
    }

    // A saved plan has no state that could make it stale, so the resources are listed again.
    void checkBeforeSideEffects()
    {
        for (qsizetype i = m_steps.size() - 1; i > 0; --i) {
            const terraform::Step &step = m_steps[i].step;
            const bool acts =
                (step.kind == StepKind::Transition || step.kind == StepKind::Unmount) && !step.item.isEmpty();
            if (acts && indexOf(StepKind::Apply, i) < indexOf(StepKind::Plan, i))
                m_steps.insert(i, {command(StepKind::ApplyCheck, u"check the estate"_s, u"check"_s, m_gated,
                                           m_gated.location,
                                           tr("A side effect starts only if the plan is still current.")),
                                   m_steps[i].sources + estateSources(m_result.head.binding())});
        }
    }

    // The state is not copied. Its backup tells the plan which resources to tag, and the move is complete
    // once they are tagged.
    void moveIn()
    {
        m_steps[indexOf(StepKind::Init)].step = terraform::runnerInit(m_gated);
        m_steps[indexOf(StepKind::Plan)].step.arguments +=
            {u"--import-state"_s, u"%1.backup-%2.tfstate"_s.arg(m_gated.workspace, m_gated.runId)};
        SourcedStep finish = m_steps.takeAt(indexOf(StepKind::Other, indexOf(StepKind::Gate)));
        finish.step.why = tr("The resources have their ownership tags, so the migration is complete.");
        if (m_gated.mayApply)
            m_steps.insert(indexOf(StepKind::Apply) + 1, finish);
    }

    void moveOut(const QString &from)
    {
        m_steps.insert(indexOf(StepKind::Clean) + 1,
                       {command(StepKind::Other, u"export the state"_s, u"export"_s, m_gated, from,
                                tr("Builds a state from the tagged resources.")),
                        m_gated.toolSources + m_gated.backendSources});
        // The export has checked that nothing else changes.
        terraform::Step &plan = m_steps[indexOf(StepKind::Plan)].step;
        plan.arguments.removeOne(u"-detailed-exitcode"_s);
        plan.why = tr("Plans the removal of the ownership tags.");
        for (const QString &prefix : {u"module"_s, u"aws_security_group"_s, QString(gate::publishedProgram)})
            m_result.allowed.append(
                {prefix, u"ownership-tags"_s, u"the root module leaves stateless mode"_s});
    }

private:
    qsizetype indexOf(StepKind kind, qsizetype from = 0) const
    {
        return std::find_if(m_steps.cbegin() + from, m_steps.cend(),
                            [kind](const SourcedStep &one) { return one.step.kind == kind; }) -
               m_steps.cbegin();
    }

    static terraform::SourceList estateSources(const terraform::Binding &binding)
    {
        return binding.sources + terraform::SourceList{{binding.backend->ref(), u"estate_prefix"_s},
                                                       {terraform::settingsRef(), u"id"_s}};
    }

    terraform::Step command(StepKind kind, const QString &title, const QString &action,
                            const terraform::GatedRoot &root, const QString &location,
                            const QString &why) const
    {
        return terraform::systemStep(kind, title, m_gated.treeRoot, m_gated.overlays,
                                     {u"stateless-step"_s, action, u"--root"_s, root.workspace, u"--estate"_s,
                                      terraform::estateAt(location), u"--tofu"_s, root.tool},
                                     why);
    }

    terraform::RootResult &m_result;
    QList<SourcedStep> &m_steps;
    const terraform::GatedRoot &m_gated;
};

} // namespace

void adaptToStatelessMode(terraform::RootResult &result, const Scope &scope,
                          const terraform::GatedRoot &gated)
{
    StatelessSteps steps(result, gated);
    const QString previous =
        scope.meta.stateLocations[u"workspaces"_s][gated.workspace][u"location"_s].text();
    if (!terraform::estateAt(gated.location).isEmpty()) {
        steps.planAndApplyByTags();
        steps.checkBeforeSideEffects();
        if (gated.migrating)
            steps.moveIn();
    } else if (gated.migrating && !terraform::estateAt(previous).isEmpty()) {
        steps.moveOut(previous);
    }
    steps.readOutputs(scope.configuration);
}

} // namespace csis::aws
