// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/engine.h"

#include "core/base/names.h"
#include "core/base/plainmessage.h"
#include "core/base/text.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/bakeplan.h"
#include "core/lifecycle/ondisk.h"
#include "core/lifecycle/recording.h"
#include "core/secrets/markers.h"
#include "workers/cloud/pricelist.h"
#include "workers/files/atomic.h"
#include "workers/files/emissionwriter.h"
#include "workers/files/publicfiles.h"
#include "workers/instances/images.h"
#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/initstamp.h"
#include "workers/pipeline/rootscheduler.h"
#include "workers/pipeline/runchecks.h"
#include "workers/pipeline/speculativeproject.h"
#include "workers/project/singlefileproject.h"
#include "workers/runs/commit.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/sandboxrecords.h"
#include "workers/team/githistory.h"
#include "workers/team/metastatesync.h"
#include "workers/team/sharedbackend.h"
#include "workers/tools/installer.h"
#include "workers/tools/providers.h"
#include "workers/tools/variables.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using lifecycle::ApplyOutcome;

QStringList names(const QList<lifecycle::Lifecycle> &lifecycles)
{
    QStringList list;
    for (const lifecycle::Lifecycle one : lifecycles)
        list.append(lifecycle::lifecycleName(one));
    return list;
}

// To the tool a marker is no number, so what it checks is read where it is opened.
bool holdsMarkers(const lifecycle::Emission &emission, const lifecycle::Root &root)
{
    return std::ranges::any_of(emission.files, [&](const lifecycle::EmittedFile &file) {
        return file.path.startsWith(root.folder + u'/') && !secrets::markersIn(QByteArrayView(file.bytes)).isEmpty();
    });
}

qsizetype errorCount(const QList<Diagnostic> &diagnostics)
{
    return std::ranges::count_if(diagnostics, [](const Diagnostic &one) { return one.severity == Severity::Error; });
}

void noteExceededBudget(const RunContext &run)
{
    const config::Configuration &configuration = *run.tree.configuration;
    if (!run.request.plans() || !configuration.settings.config.monthlyBudget)
        return;
    const cost::Estimate estimate = cost::estimate(configuration, run.tree.meta, cloud::cachedPrices());
    if (estimate.isOverBudget())
        run.note(cost::CostText::budgetWarning(estimate));
}

} // namespace

Engine::Engine(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels)
    : m_run{{channels}, std::move(request), std::move(tree), started}
{
    m_run.emitted = configurationForTarget(m_run.tree);
    m_run.id = m_run.summary.runId = csis::runId(m_run.started);
    m_run.opened = m_run.tree.configuration->opened;
    m_run.summary.requested = names(m_run.request.lifecycles);
    m_run.summary.dryRun = m_run.request.isDryRun();
    m_run.summary.overlays = m_run.request.overlays;
    m_run.summary.undeclared = m_run.request.undeclare;
    for (const QString &name : std::as_const(m_run.summary.requested))
        m_run.summary.lifecycles.append({name, u"not-run"_s, {}, 0, {}});
}

int Engine::run()
{
    const RunRequest &request = m_run.request;
    Result<RunFolder> folder = RunFolder::make(request.root, m_run.id);
    if (!folder) {
        m_run.console.say(folder.error().message);
        return 1;
    }
    m_run.start(std::move(*folder), {.lifecycles = m_run.summary.requested,
                                     .options = request,
                                     .target = {targetName(request.target)},
                                     .tree = request.project(),
                                     .digest = m_run.tree.configuration->digest});
    const bool ok = sequence() && !stopped();
    if (stopped())
        fail(tr("stopped"));
    const int code = finish(ok) ? 0 : 1;
    return m_run.finish(code, m_run.summary.error, m_run.folder->file(u"summary.json"_s));
}

void Engine::stop()
{
    m_run.stop();
    // A speculative plan has no lock to release and no state to save, so it does not wait for its commands.
    if (m_run.request.isSpeculative())
        QTimer::singleShot(std::chrono::seconds(1), this, &Engine::stop);
}

bool Engine::sequence()
{
    if (m_run.tree.loads && lacksImpliedModules(*m_run.tree.configuration)) {
        if (const Result<void> copied = copyImpliedModules(*m_run.tree.configuration, m_run.request.keepsMetaState()); !copied)
            return fail(copied.error().message);
        if (!m_run.request.isSpeculative())
            m_run.note(tr("Copied the OpenTofu modules to tfmodules/. Commit them with the project."));
    }
    // A project that does not load goes straight to validation, which says why.
    if (m_run.tree.loads && !connectTarget())
        return false;
    if (m_run.request.stateQuery)
        queryState();
    if (m_run.request.commit) {
        if (const auto possible = canCommit(m_run.request.root, QProcessEnvironment::systemEnvironment()); !possible)
            return fail(possible.error().message);
    }
    if (!validate())
        return false;
    if (!m_run.request.isDryRun() && m_run.request.lifecycles.contains(lifecycle::Lifecycle::InstanceImage)) {
        if (const auto resolved = resolveStockImages(m_run.tree, m_run.request.runtimeScope(), m_run.console.say); !resolved)
            return fail(resolved.error().message);
    }
    noteExceededBudget(m_run);
    const bool applied = prepare() && generate() && checkIntent(m_run) && applyAll() && runBuildLifecycles(m_run);
    notePendingUpdates(m_run);
    return applied && saveReview() && regenerate();
}

bool Engine::connectTarget()
{
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment()); !usable && m_run.request.plans())
        return m_run.report(usable.error().message);
    if (!m_run.request.noTool) {
        if (const auto installed = tools::installOpenTofuIfNeeded(*m_run.tree.configuration); !installed)
            return fail(installed.error().message);
    }
    Result<TargetEnvironment> target = prepareTarget(m_run.request.root, m_run.request.target, m_run.tree, m_run.request.plans());
    if (!target)
        return fail(target.error().message);
    m_run.target = *target;
    m_run.target.environment.insert(QString(runVariable), m_run.summary.runId);
    if (m_run.request.isSpeculative())
        m_run.target.environment.insert(speculativeVariable, u"1"_s);
    m_run.console.say(m_run.request.isDryRun() ? m_run.target.description + u"; "_s + tr("dry run, not contacted") : m_run.target.description);
    if (!findSandboxRecords(m_run.request.root).sandbox.isEmpty())
        m_run.console.say(tr("warning: meta-state has records that sandbox runs of an older version wrote. Move them with `cs-image-system sandbox move-records`."));
    if (!m_run.request.plans())
        return recordMoves(m_run);
    // This emission only names the root modules. The one that is written follows the recovery.
    m_run.emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, m_run.options());
    if (!checkAccounts(m_run))
        return false;
    openBackends();
    if (!recoverApplies(m_run))
        return false;
    m_isBehind = !checkBackends(m_run) && m_run.blocked;
    return m_run.error.isEmpty() && !stopped() && recordMoves(m_run);
}

void Engine::openBackends()
{
    const RunRequest &request = m_run.request;
    const QString runtime = request.runtimeScope();
    m_run.backends = SharedBackend::ofProject(m_run.tree, {m_run.target.environment, runtime, request.lockTimeoutSeconds});
    if (!m_run.backends.isEmpty() && hasBackendErrors(m_run.tree, m_run.target.environment))
        m_run.backends.clear(); // validation ends the run
    if (!m_run.backends.isEmpty() && request.applies() && request.overlays.isEmpty() && request.undeclare.isEmpty())
        m_run.commit = committedConfiguration(m_run.tree);
}

lifecycle::Summary::Part &Engine::part(const QString &lifecycleName)
{
    for (lifecycle::Summary::Part &one : m_run.summary.lifecycles) {
        if (one.lifecycle == lifecycleName)
            return one;
    }
    m_run.summary.lifecycles.append({lifecycleName, u"not-run"_s, {}, 0, {}});
    return m_run.summary.lifecycles.last();
}

bool Engine::validate()
{
    const QList<Diagnostic> found = validateTree(m_run.tree, m_run.request.isDryRun(), tools::toolEnvironment(), m_run.request.migrateState).found;
    for (const Diagnostic &diagnostic : found) {
        m_run.events.send(diagnostic);
        if (diagnostic.severity == Severity::Error) {
            m_run.summary.validationErrors.append(diagnostic.message);
            m_run.console.say(u"validation: "_s + formatDiagnostic(forConsole(diagnostic)));
        } else if (diagnostic.id == "modules.outdated"_L1 || diagnostic.id == "volume.creation-only"_L1
                   || diagnostic.id == "config.not-generated"_L1 || diagnostic.id == "builder.unknown-type"_L1) {
            m_run.note(diagnostic.message);
        }
    }
    const qsizetype errors = errorCount(found);
    return errors == 0 || fail(tr("Validation failed with %1 error(s)").arg(errors));
}

bool Engine::prepare()
{
    lifecycle::RunOptions options = m_run.options();
    // What is written is made from what stands recorded now, and nobody records between the two.
    Result<RecordStore> store = m_run.takeRecords();
    if (!store)
        return fail(store.error().message);
    m_records = std::make_unique<RecordStore>(std::move(*store));
    if (const Result<void> read = m_run.reloadRecords(); !read)
        return fail(read.error().message);
    drawAliases(options);
    m_run.emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, options);
    for (const Diagnostic &diagnostic : std::as_const(m_run.emission.diagnostics)) {
        m_run.events.send(diagnostic);
        m_run.console.say(formatDiagnostic(forConsole(diagnostic)));
    }
    for (const QString &note : std::as_const(m_run.emission.notes))
        m_run.console.detail(note);
    bool ok = !hasErrors(m_run.emission.diagnostics);
    for (const lifecycle::LifecycleEmission &one : std::as_const(m_run.emission.lifecycles)) {
        lifecycle::Summary::Part &summary = part(lifecycle::lifecycleName(one.lifecycle));
        summary.status = one.error.isEmpty() ? u"generated"_s : u"failed"_s;
        summary.error = one.error;
        summary.deferredCommands = one.deferredCommands;
        summary.runnerScript = one.runnerScript.isEmpty() ? QString() : QDir(m_run.request.root).absoluteFilePath(one.runnerScript);
        if (!one.error.isEmpty())
            ok = fail(one.error);
    }
    if (!ok)
        return fail(tr("Generation failed"));
    for (const QString &name : std::as_const(m_run.request.migrateState)) {
        if (std::ranges::find(m_run.emission.roots, name, &lifecycle::Root::name) == m_run.emission.roots.end())
            return fail(tr("--migrate-state: '%1' is not a root module of this run").arg(name));
    }
    tellBakes(options);
    plan();
    return true;
}

void Engine::tellBakes(const lifecycle::RunOptions &options)
{
    m_run.summary.bakePlan = lifecycle::bakePlan(*m_run.tree.configuration, m_run.tree.meta, options);
    for (auto one = m_run.summary.bakePlan.cbegin(); one != m_run.summary.bakePlan.cend(); ++one)
        m_run.console.detail(u"bake plan: %1: %2"_s.arg(one.key(), *one));
}

bool Engine::generate()
{
    PlannedStep write;
    write.id = u"write"_s;
    write.title = tr("Write the generated files");
    QElapsedTimer clock;
    clock.start();
    m_run.runner->begin(write);
    if (m_run.request.keepsMetaState()) {
        for (const lifecycle::EmittedFile &file : std::exchange(m_run.emission.files, {})) {
            if (!file.path.startsWith("meta-state/"_L1))
                m_run.emission.files.append(file);
        }
    }
    if (m_run.request.stopsAtGate())
        keepUnchangedFiles();
    Result<QList<files::WrittenFile>> written = files::writeEmission(m_run.request.root, m_run.emission, targetPath(m_run.request.target, {}));
    m_records.reset();
    if (!written) {
        m_run.runner->end(write, 1, clock.elapsed(), written.error().message);
        return fail(written.error().message);
    }
    if (m_run.request.isSpeculative())
        written->clear(); // no file of the project has changed
    events::FilesWritten list;
    for (const files::WrittenFile &file : *written)
        list.files.append({file.path, file.digest, file.state});
    m_run.events.send(list);
    m_run.runner->end(write, 0, clock.elapsed());
    for (const files::WrittenFile &file : *written) {
        if (file.path.startsWith(targetPath(m_run.request.target, u"meta-state/"_s)) && file.state != "same"_L1)
            m_run.events.send(events::RecordWritten{file.path, file.oldDigest, file.digest});
    }
    for (auto bind = m_run.emission.firstBinds.cbegin(); bind != m_run.emission.firstBinds.cend(); ++bind) {
        m_run.console.detail(m_run.request.isDryRun() ? tr("First bind: instance %1 would bind to build %2 (series head; dry run)").arg(bind.key(), *bind)
                                       : tr("First bind: instance %1 -> build %2 (series head)").arg(bind.key(), *bind));
    }

    if (const QStringList missing = missingTools(); !missing.isEmpty()) {
        for (const QString &sentence : missing)
            m_run.console.say(sentence);
        return fail(missing.first());
    }
    if ((m_run.request.noTool && m_run.request.isDryRun()) || m_run.request.plans())
        return true;
    QHash<QString, QString> initialized; // the latest folder of each tool
    for (const PlannedRoot &planned : std::as_const(m_roots)) {
        const bool isOpened = holdsMarkers(m_run.emission, *planned.root);
        bool reads = false; // the steps before `init` care for the files themselves
        for (PlannedStep step : planned.generation) {
            if (stopped())
                return false;
            if (m_run.request.noTool) {
                m_run.runner->skip(step, tr("--no-tool"));
                continue;
            }
            reads = reads || step.kind == lifecycle::StepKind::Init;
            if (reads && isOpened) {
                const Result<QString> mirror = m_run.workingCopy(*planned.root);
                if (!mirror) {
                    m_run.runner->skip(step, mirror.error().message);
                    return fail(u"materialize: "_s + mirror.error().message);
                }
                step.process.folder = *mirror;
            }
            if (step.kind == lifecycle::StepKind::Init)
                shareLockFile(std::exchange(initialized[planned.root->tool], step.process.folder), step.process.folder);
            if (m_run.runner->run(step).ok())
                continue;
            part(planned.root->lifecycle).status = u"failed"_s;
            return stopped() ? false : fail(tr("[%1] after-phase hooks failed for %2").arg(planned.root->lifecycle, planned.root->phase));
        }
    }
    return true;
}

// A plan does not rewrite a file only to put its own run ID in it.
void Engine::keepUnchangedFiles()
{
    const auto emitted = m_run.emission.files;
    for (lifecycle::EmittedFile file : emitted) {
        const QString path = file.path.startsWith("meta-state/"_L1) ? targetPath(m_run.request.target, file.path) : file.path;
        const QByteArray onDisk = contentsOf(QDir(m_run.request.root).filePath(path));
        if (onDisk.isEmpty() || !lifecycle::differsOnlyInRun(file, onDisk))
            continue;
        file.bytes = onDisk;
        m_run.emission.replace(std::move(file));
    }
}

bool Engine::isEmptyPlan(bool ok) const
{
    return ok && m_run.request.stopsAtGate() && m_run.summary.waiting.isEmpty() && m_run.plannedTerms.roots.size() == m_roots.size()
        && std::ranges::all_of(m_run.plannedTerms.roots, &gate::PlanTerms::isEmpty);
}

bool Engine::saveReview()
{
    if (m_run.request.reviewFile.isEmpty() || stopped())
        return true;
    const Result<void> written = files::replaceFile(m_run.request.reviewFile, m_run.plannedTerms.encode());
    return written || m_run.report(written.error().message);
}

// The files were generated from meta-state as it was before the apply, with the requests that are now carried out.
bool Engine::regenerate()
{
    if (!m_run.request.applies() || stopped() || std::ranges::none_of(m_run.emission.roots, &lifecycle::Root::mayApply))
        return true;
    lifecycle::RunOptions options = m_run.options();
    options.migrateState.clear();
    options.allowedChanges.clear();
    options.allowRemovals = 0;
    const Result<RecordStore> store = m_run.takeRecords();
    const auto written = store.and_then([this](const RecordStore &) { return m_run.reloadRecords(); }).and_then([&] {
        lifecycle::Emission emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, options);
        // Ephemeral instances are gone, and are listed again only by the run that launches them.
        if (std::ranges::any_of(m_run.emitted->instances, &model::Instance::ephemeral)) {
            for (const lifecycle::EmittedFile &file : std::exchange(emission.files, {})) {
                if (file.path != "meta-state/launch-params.yaml"_L1)
                    emission.files.append(file);
            }
        }
        return files::writeEmission(m_run.request.root, emission, targetPath(m_run.request.target, {}));
    });
    return written || m_run.report(tr("Everything was applied, but the generated files could not be updated: %1").arg(written.error().message));
}

bool Engine::applyAll()
{
    using enum RootRun::Status;
    RootScheduler scheduler(m_run, m_roots);
    if (m_run.request.plans())
        scheduler.run();
    bool ok = true;
    for (const lifecycle::Lifecycle one : lifecycle::allLifecycles()) {
        const QString name = lifecycle::lifecycleName(one);
        if (!m_run.request.plans() && !m_run.request.listsCommands()) {
            m_run.summary.apply.insert(name, ApplyOutcome::NotAttempted);
            continue;
        }
        if (!ok && !m_run.request.stopsAtGate() && !scheduler.reached(u"instance-image"_s))
            break;
        const bool requested = m_run.request.lifecycles.contains(one);
        const QString script = requested ? part(name).runnerScript
                                         : QDir(m_run.request.root).filePath(m_run.emitted->settings.generationDirectory + u"/%1/run-%1.sh"_s.arg(name));
        if (script.isEmpty() || (!requested && !QFileInfo::exists(script))) {
            m_run.summary.apply.insert(name, ApplyOutcome::NoScript);
            continue;
        }
        if (!requested) {
            m_run.summary.apply.insert(name, ApplyOutcome::StaleScriptSkipped);
            m_run.console.detail(tr("%1 is left over from an earlier run and is not executed").arg(script));
            continue;
        }
        if (m_run.request.isDryRun()) {
            for (const PlannedRoot &planned : std::as_const(m_roots)) {
                if (planned.root->lifecycle != name)
                    continue;
                for (const PlannedStep &step : planned.deferred.steps)
                    m_run.console.detail(u"[DRY RUN] %1/%2: would execute %3"_s.arg(name, planned.root->phase, step.process.line()));
            }
            m_run.summary.apply.insert(name, ApplyOutcome::DryRun);
            continue;
        }
        const bool failed = scheduler.has(Failed, name) || scheduler.has(Refused, name) || scheduler.has(Declined, name);
        const bool attempted = !m_run.request.stopsAtGate() && scheduler.reached(name);
        m_run.summary.apply.insert(name, !attempted ? ApplyOutcome::NotAttempted : failed || scheduler.has(Skipped, name) ? ApplyOutcome::Failed : ApplyOutcome::Executed);
        ok = ok && !failed;
        if (failed && !stopped())
            fail(m_run.request.stopsAtGate() ? tr("The gate was not passed in lifecycle %1").arg(name) : tr("Apply failed for lifecycle %1").arg(name));
    }
    return ok;
}

// False when the run failed, or when its entry in the journal could not be made.
bool Engine::writeSummary(bool ok)
{
    m_records.reset();
    const auto takeError = [this] { m_run.summary.error = m_run.error.isEmpty() ? QString() : QString(runErrorPrefix + m_run.error); };
    takeError();
    const Result<void> kept = writeJournal(ok);
    if (!kept) {
        m_run.console.say(kept.error().message);
        ok = fail(tr("the run could not be added to meta-state/runs.yaml: %1").arg(kept.error().message));
        takeError();
    }
    m_run.summary.ok = ok;
    m_summaryText = lifecycle::encodeSummary(m_run.summary);
    if (m_run.folder) {
        if (const auto written = m_run.folder->write(u"summary.json"_s, m_summaryText); !written)
            m_run.console.say(written.error().message);
    }
    const QString generated = m_run.emitted->settings.generationDirectory;
    if (QFileInfo(QDir(m_run.request.root).filePath(generated)).isDir()) {
        if (const auto written = files::replaceFile(QDir(m_run.request.root).filePath(generated + u"/run-summary.json"_s), m_summaryText); !written)
            m_run.console.say(written.error().message);
    }
    return ok;
}

Result<void> Engine::writeJournal(bool ok)
{
    if (m_run.request.keepsMetaState() || m_isBehind || isEmptyPlan(ok))
        return {};
    yaml::Record entry{yaml::Record::Map{}};
    entry.set(u"run"_s, m_run.summary.runId);
    yaml::Record::List requested;
    for (const QString &name : std::as_const(m_run.summary.requested))
        requested.emplace_back(name);
    entry.set(u"requested"_s, requested);
    entry.set(u"dry_run"_s, m_run.summary.dryRun);
    entry.set(u"ok"_s, ok);
    yaml::Record apply{yaml::Record::Map{}};
    for (auto one = m_run.summary.apply.cbegin(); one != m_run.summary.apply.cend(); ++one)
        apply.set(one.key(), lifecycle::outcomeName(*one));
    entry.set(u"apply"_s, apply);
    entry.set(u"error"_s, m_run.summary.error.isEmpty() ? yaml::Record() : yaml::Record(m_run.summary.error));
    const Result<RecordStore> store = m_run.takeRecords();
    if (!store)
        return std::unexpected(store.error());
    return m_run.writeRecords(*store, {{u"runs.yaml"_s, yaml::writeRecord(meta::withRun(store->read().state.runs, entry))}});
}

bool Engine::finish(bool ok)
{
    returnAliases();
    ok = writeSummary(ok);
    if (ok && m_run.request.commit) {
        ok = commit();
        // The commit holds the journal, and the summary names the commit.
        ok = writeSummary(ok);
    }
    return ok;
}

bool Engine::commit()
{
    if (m_run.tree.configuration->opened) {
        const auto clean = files::guardPlaintext(m_run.request.root, m_run.emitted->settings.generationDirectory, m_run.tree.configuration->opened->hidden);
        if (!clean)
            return fail(clean.error().message);
    }
    CommitRequest request;
    request.root = m_run.request.root;
    request.folders = {m_run.emitted->settings.generationDirectory, u"meta-state"_s};
    request.scratch = m_run.folder->path();
    request.environment = QProcessEnvironment::systemEnvironment();
    QStringList body;
    for (auto one = m_run.summary.apply.cbegin(); one != m_run.summary.apply.cend(); ++one)
        body.append(one.key() + u": "_s + lifecycle::outcomeName(*one));
    request.message = commitMessage(m_run.summary.runId, m_run.summary.requested, m_run.request.isDryRun(), body);
    const Result<CommitAnswer> answer = commitFolders(request);
    if (!answer)
        return fail(answer.error().message);
    for (const QString &note : answer->notes)
        m_run.console.say(note);
    m_run.summary.metaStateCommit = answer->commit;
    return true;
}

} // namespace csis::runs
