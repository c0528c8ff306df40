// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/generation.h"
#include "core/base/remedies.h"
#include "workers/pipeline/preflight.h"

#include "core/lifecycle/bakeplan.h"
#include "core/lifecycle/ondisk.h"
#include "core/operations/ephemerals.h"
#include "core/secrets/markers.h"
#include "workers/files/emissionwriter.h"
#include "workers/pipeline/appliedcopies.h"
#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/initstamp.h"
#include "workers/pipeline/testedprovider.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/tools/tool.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// OpenTofu rejects an encrypted number, so such a root module is validated in its decrypted copy.
bool holdsMarkers(const lifecycle::Emission &emission, const lifecycle::Root &root)
{
    return std::ranges::any_of(emission.files, [&](const lifecycle::EmittedFile &file) {
        return file.path.startsWith(root.folder + u'/') &&
               !secrets::markersIn(QByteArrayView(file.bytes)).isEmpty();
    });
}

} // namespace

StageResult Generation::prepare()
{
    lifecycle::RunOptions options = m_run.options();
    options.stoppedTypes = typesOfStoppedInstances(m_run);
    Result<RecordStore> store = m_run.takeRecords();
    if (!store)
        return m_run.fail(store.error());
    m_records = std::make_unique<RecordStore>(std::move(*store));
    if (const Result<void> read = m_run.reloadRecords(); !read)
        return m_run.fail(read.error());
    drawAliases(options);
    m_run.emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, options);
    for (const Diagnostic &diagnostic : std::as_const(m_run.emission.diagnostics)) {
        m_run.events.send(diagnostic);
        const QString text = formatDiagnostic(diagnostic);
        diagnostic.severity == Severity::Error ? m_run.console.detail(text) : m_run.console.say(text);
    }
    for (const QString &note : std::as_const(m_run.emission.notes))
        m_run.console.detail(note);
    for (const lifecycle::LifecycleEmission &one : std::as_const(m_run.emission.lifecycles)) {
        lifecycle::Summary::Part &summary = m_run.part(lifecycle::lifecycleName(one.lifecycle));
        summary.status = one.error.isEmpty() ? u"generated"_s : u"failed"_s;
        summary.error = one.error;
        summary.deferredCommands = one.deferredCommands;
        summary.runnerScript = one.runnerScript.isEmpty() ? QString() : m_run.path(one.runnerScript);
        if (!one.error.isEmpty())
            m_run.fail(one.error);
    }
    if (!m_run.error.isEmpty() || hasErrors(m_run.emission.diagnostics))
        return m_run.fail(tr("Generation failed"));
    for (const QString &name : std::as_const(m_request.migrateState)) {
        if (std::ranges::find(m_run.emission.roots, name, &lifecycle::Root::name) ==
            m_run.emission.roots.end())
            return m_run.fail(tr("--migrate-state: '%1' is not a root module of this run").arg(name));
    }
    if (!m_request.onlyBuilders.isEmpty() && m_run.emission.roots.isEmpty())
        return m_run.fail(tr("The builder %1 has no root module in this run. Check that it has entries, and "
                             "that the run includes its lifecycle and its runtime.")
                              .arg(m_request.onlyBuilders.first()));
    m_run.summary.bakePlan = lifecycle::bakePlan(*m_run.tree.configuration, m_run.tree.meta, options);
    for (const auto &[series, action] : m_run.summary.bakePlan.asKeyValueRange())
        m_run.console.detail(u"bake plan: %1: %2"_s.arg(series, action));
    if (m_request.namesBaseImage && !options.dryRun) {
        if (const QStringList due =
                lifecycle::dueBuilds(*m_run.tree.configuration, m_run.tree.meta, options).keys();
            !due.isEmpty())
            return m_run.fail(
                failureWith({}, {tr("These images must be baked first: %1.").arg(due.join(u", "_s)),
                                 {Remedies::bake()}})
                    .error());
    }
    listSteps();
    return StageResult::Done;
}

void Generation::listSteps()
{
    QList<events::Step> steps{{.id = u"write"_s,
                               .title = tr("Write the generated files"),
                               .why = tr("Brings the generated files up to date with the configuration.")}};
    for (const lifecycle::Root &root : std::as_const(m_run.emission.roots)) {
        PlannedRoot planned{&root, {}, {root.lifecycle, root.name, root.phase}};
        RootSteps &deferred = planned.deferred;
        deferred.parent.why =
            root.mayApply
                ? tr("The configuration allows it to be applied.")
                : tr("The configuration does not allow it to be applied, so it stops after the gate.");
        if (!root.dependsOn.isEmpty())
            deferred.parent.why += u' ' + tr("It reads the state of %1.").arg(root.dependsOn.join(u", "_s));
        for (const lifecycle::Step &step : root.generation)
            planned.generation.append(deferred.describe(step, m_run.commandOf(root, step)));
        for (const lifecycle::Step &step : root.deferred)
            deferred.steps.append(deferred.describe(step, m_run.commandOf(root, step)));
        if (m_request.plans())
            steps += deferred.announced();
        else if (!m_request.noTool)
            steps << deferred.parent
                  << QList<events::Step>(planned.generation.begin(), planned.generation.end());
        m_roots.append(planned);
    }
    m_run.events.send(events::StepsPlanned{steps + buildLifecycleSteps(m_run)});
}

StageResult Generation::write()
{
    const PlannedStep write{{.id = u"write"_s, .title = tr("Write the generated files")}};
    QElapsedTimer clock;
    clock.start();
    m_run.runner->begin(write);
    if (m_request.keepsMetaState()) {
        for (const lifecycle::EmittedFile &file : std::exchange(m_run.emission.files, {})) {
            if (!file.path.startsWith("meta-state/"_L1))
                m_run.emission.files.append(file);
        }
    }
    if (m_request.stopsAtGate())
        keepUnchangedFiles();
    Result<QList<files::WrittenFile>> written =
        files::writeEmission(m_request.root, m_run.emission, targetPath(m_request.target, {}));
    m_records.reset();
    if (!written) {
        m_run.runner->end(write, 1, clock.elapsed(), written.error().message);
        return m_run.fail(written.error());
    }
    if (m_request.isSpeculative())
        written->clear(); // no file of the project has changed
    events::FilesWritten list;
    for (const files::WrittenFile &file : *written)
        list.files.append({file.path, file.digest, file.state});
    m_run.events.send(list);
    m_run.runner->end(write, 0, clock.elapsed());
    for (const files::WrittenFile &file : *written) {
        if (file.path.startsWith(targetPath(m_request.target, u"meta-state/"_s)) && file.state != "same"_L1)
            m_run.events.send(events::RecordWritten{file.path, file.oldDigest, file.digest});
    }
    for (auto bind = m_run.emission.firstBinds.cbegin(); bind != m_run.emission.firstBinds.cend(); ++bind) {
        m_run.console.detail(
            m_request.isDryRun()
                ? tr("First bind: instance %1 would bind to build %2 (series head; dry run)")
                      .arg(bind.key(), *bind)
                : tr("First bind: instance %1 -> build %2 (series head)").arg(bind.key(), *bind));
    }

    return StageResult::Done;
}

StageResult Generation::validateFiles()
{
    QHash<QString, QString> initialized; // the latest folder of each tool
    for (const PlannedRoot &planned : std::as_const(m_roots)) {
        const bool isOpened = holdsMarkers(m_run.emission, *planned.root);
        bool reads = false; // the steps before `init` change the generated files
        for (PlannedStep step : planned.generation) {
            if (m_run.stopped())
                return StageResult::Stopped;
            if (m_request.noTool) {
                m_run.runner->skip(step, tr("--no-tool"));
                continue;
            }
            reads = reads || step.kind == lifecycle::StepKind::Init;
            if (reads && isOpened) {
                const Result<QString> mirror = m_run.workingCopy(*planned.root);
                if (!mirror) {
                    m_run.runner->skip(step, mirror.error().message);
                    return m_run.fail(u"materialize: "_s + mirror.error().message);
                }
                step.process.folder = *mirror;
            }
            if (step.kind == lifecycle::StepKind::Init)
                shareLockFile(std::exchange(initialized[planned.root->tool], step.process.folder),
                              step.process.folder);
            preferTestedProvider(m_run, step, *planned.root);
            if (m_run.runner->run(step).ok())
                continue;
            m_run.part(planned.root->lifecycle).status = u"failed"_s;
            return m_run.stopped() ? StageResult::Stopped
                                   : m_run.fail(tr("[%1] after-phase hooks failed for %2")
                                                    .arg(planned.root->lifecycle, planned.root->phase));
        }
    }
    return StageResult::Done;
}

// A plan does not rewrite a file only to put its own run ID in it.
void Generation::keepUnchangedFiles()
{
    for (lifecycle::EmittedFile &file : m_run.emission.files) {
        const QString path =
            file.path.startsWith("meta-state/"_L1) ? targetPath(m_request.target, file.path) : file.path;
        const QByteArray onDisk = contentsOf(m_run.path(path));
        if (onDisk.isEmpty() || !lifecycle::differsOnlyInRun(file, onDisk))
            continue;
        file.bytes = onDisk;
    }
}

StageResult Generation::checkTools()
{
    QSet<QString> missing;
    for (const PlannedRoot &planned : m_roots) {
        const QString binary = planned.root->tool;
        if (binary.isEmpty() || missing.contains(binary) ||
            process::resolveProgram(binary, m_run.target.environment))
            continue;
        const QString sentence = live::missingBinary(binary);
        m_run.console.say(sentence);
        m_run.fail(sentence);
        missing.insert(binary);
    }
    return missing.isEmpty() ? StageResult::Done : StageResult::Failed;
}

// The files were generated from meta-state as it was before the apply, with the requests that are now carried
// out.
StageResult Generation::regenerate()
{
    if (std::ranges::none_of(m_run.emission.roots, &lifecycle::Root::mayApply))
        return StageResult::Done;
    lifecycle::RunOptions options = m_run.options();
    options.migrateState.clear();
    options.allowedChanges.clear();
    options.leftovers.clear();
    options.allowRemovals = 0;
    const Result<RecordStore> store = m_run.takeRecords();
    const auto written =
        store.and_then([this](const RecordStore &) { return m_run.reloadRecords(); }).and_then([&] {
            lifecycle::Emission emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, options);
            // Ephemeral instances are gone, and are listed again only by the run that launches them.
            if (std::ranges::any_of(m_run.emitted->instances, &model::Instance::ephemeral)) {
                for (const lifecycle::EmittedFile &file : std::exchange(emission.files, {})) {
                    if (file.path != "meta-state/launch-params.yaml"_L1)
                        emission.files.append(file);
                }
            }
            keepAppliedCopies(m_run, emission);
            return files::writeEmission(m_request.root, emission, targetPath(m_request.target, {}));
        });
    return written
               ? StageResult::Done
               : m_run.report(tr("Everything was applied, but the generated files could not be updated: %1")
                                  .arg(written.error().message));
}

void Generation::drawAliases(lifecycle::RunOptions &options)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!m_request.isDryRun()) {
        options.givenUp = operations::givenUp(*m_run.tree.configuration, m_run.tree.meta, now);
        for (const QString &name : std::as_const(options.givenUp))
            m_run.console.say(
                u"Ephemeral instance %1: teardown_after elapsed since its failed verification; tearing down without re-verifying"_s
                    .arg(name));
    }
    const operations::Draw draw =
        operations::drawAliases(*m_run.tree.configuration, m_run.tree.meta, options, m_request.applies(),
                                now.toString(u"yyyy-MM-dd'T'HH:mm:ss'Z'"_s));
    for (const QString &note : draw.notes)
        m_run.console.say(note);
    if (draw.drawn.isEmpty())
        return;
    if (const RecordStore::Written written = m_records->write(QString(meta::file::aliasPool), draw.pool);
        !written.refused.isEmpty()) {
        m_run.console.say(written.refused);
        return;
    }
    m_drawnAliases = draw.drawn;
    for (const operations::DrawnAlias &one : std::as_const(m_drawnAliases))
        options.aliases.insert(one.instance, one.alias);
}

void Generation::close()
{
    m_records.reset();
    if (m_drawnAliases.isEmpty())
        return;
    const Result<RecordStore> store = m_run.takeRecords();
    if (!store) {
        m_run.console.say(store.error().message);
        return;
    }
    const meta::MetaState now = store->read().state;
    const RecordStore::Written written =
        store->write(QString(meta::file::aliasPool), operations::withReturned(now, m_drawnAliases, m_run.id));
    if (!written.refused.isEmpty())
        m_run.console.say(written.refused);
    else if (written.changed)
        m_run.console.say(tr("unused aliases were returned to the pool"));
}

} // namespace csis::runs
