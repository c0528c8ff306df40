// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/engine.h"

#include "workers/tools/tool.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString executableName(const config::Configuration &configuration, const QString &binary)
{
    for (const model::Executable &executable : configuration.executables) {
        if (executable.binary == binary || (executable.binary.isEmpty() && executable.name == binary))
            return executable.name;
    }
    return binary;
}

} // namespace

void Engine::plan()
{
    QList<events::Step> steps{{.id = u"write"_s,
                               .title = tr("Write the generated files"),
                               .why = tr("Brings the generated files up to date with the configuration.")}};
    for (const lifecycle::Root &root : std::as_const(m_run.emission.roots)) {
        PlannedRoot planned{&root, {}, {root.lifecycle, root.name, root.phase}};
        RootSteps &deferred = planned.deferred;
        deferred.parent.why = root.mayApply ? tr("The configuration allows it to be applied.")
                                            : tr("The configuration does not allow it to be applied, so it stops after the gate.");
        if (!root.dependsOn.isEmpty())
            deferred.parent.why += u' ' + tr("It reads the state of %1.").arg(root.dependsOn.join(u", "_s));
        for (const lifecycle::Step &step : root.generation)
            planned.generation.append(deferred.describe(step, m_run.commandOf(root, step)));
        for (const lifecycle::Step &step : root.deferred)
            deferred.steps.append(deferred.describe(step, m_run.commandOf(root, step)));
        if (m_run.request.plans())
            steps += deferred.announced();
        else if (startsToolAtGeneration())
            steps << deferred.parent << QList<events::Step>(planned.generation.begin(), planned.generation.end());
        m_roots.append(planned);
    }
    m_run.events.send(events::StepsPlanned{steps + buildLifecycleSteps(m_run)});
}

bool Engine::startsToolAtGeneration() const
{
    return !m_run.request.noTool && !m_run.request.plans(); // a plan validates, too
}

QStringList Engine::missingTools() const
{
    const bool defers = m_run.request.plans();
    if (!startsToolAtGeneration() && !defers)
        return {};
    QStringList sentences;
    for (const PlannedRoot &planned : m_roots) {
        const QString binary = planned.root->tool;
        if (binary.isEmpty() || process::resolveProgram(binary, m_run.target.environment))
            continue;
        const QString sentence = live::missingBinary(executableName(*m_run.tree.configuration, binary), binary);
        if (!sentences.contains(sentence))
            sentences.append(sentence);
    }
    return sentences;
}

} // namespace csis::runs
