// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/projectrun.h"

#include "core/base/names.h"
#include "core/base/problemfolding.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/cost/costtext.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/operations/drifttext.h"
#include "core/rules/reviewwarnings.h"
#include "workers/cloud/pricelist.h"
#include "workers/files/atomic.h"
#include "workers/instances/images.h"
#include "workers/instances/statequery.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/estateowner.h"
#include "workers/pipeline/leftoverreview.h"
#include "workers/pipeline/leftparts.h"
#include "workers/pipeline/modulecopy.h"
#include "workers/pipeline/namesakes.h"
#include "workers/pipeline/oldimages.h"
#include "workers/pipeline/outcomecheck.h"
#include "workers/pipeline/pendingreports.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/privatestates.h"
#include "workers/pipeline/restorecheck.h"
#include "workers/pipeline/rootscheduler.h"
#include "workers/pipeline/runchecks.h"
#include "workers/pipeline/runreport.h"
#include "workers/runs/commit.h"
#include "workers/runs/sandboxrecords.h"
#include "workers/runs/say.h"
#include "workers/team/githistory.h"
#include "workers/team/metastatesync.h"
#include "workers/tools/installer.h"
#include "workers/tools/providers.h"
#include "workers/tools/variables.h"

#include <QTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

StageResult failUnless(RunContext &run, const auto &result)
{
    return result ? StageResult::Done : run.fail(result.error());
}

StageResult installTool(RunContext &run)
{
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable && run.request.plans())
        return run.report(usable.error());
    return run.request.noTool ? StageResult::Done
                              : failUnless(run, tools::installOpenTofuIfNeeded(*run.tree.configuration));
}

StageResult checkRepository(RunContext &run)
{
    return failUnless(run, canCommit(run.request.root, QProcessEnvironment::systemEnvironment()));
}

StageResult resolveImages(RunContext &run)
{
    return failUnless(run, resolveStockImages(run.tree, run.request.runtimeScope(), run.console.say));
}

void noteExceededBudget(const RunContext &run)
{
    const config::Configuration &configuration = *run.tree.configuration;
    if (!configuration.settings.config.monthlyBudget)
        return;
    const cost::Estimate estimate = cost::estimate(configuration, run.tree.meta, cloud::cachedPrices());
    if (estimate.isOverBudget())
        run.note(Notice::OverBudget, cost::CostText::budgetWarning(estimate));
}

} // namespace

ProjectRun::ProjectRun(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels)
    : m_run{{channels}, std::move(request), std::move(tree)}
{
    m_run.emitted = configurationForTarget(m_run.tree);
    m_run.id = m_run.summary.runId = csis::runId(started);
    m_run.opened = m_run.tree.configuration->opened;
    m_run.returnsError = m_request.bootstrap.has_value();
    m_run.summary.dryRun = m_request.isDryRun();
    m_run.summary.overlays = m_request.overlays;
    m_run.summary.undeclared = m_request.undeclare;
    for (const lifecycle::Lifecycle one : m_request.lifecycles)
        m_run.summary.requested.append(m_run.part(lifecycle::lifecycleName(one)).lifecycle);
}

int ProjectRun::run()
{
    Result<RunFolder> folder = RunFolder::make(m_request.root, m_run.id);
    if (!folder) {
        m_run.summary.error = folder.error().message;
        m_run.report(folder.error());
        return 1;
    }
    m_run.start(std::move(*folder),
                {.kind = m_request.bootstrap ? events::RunKind::Bootstrap : events::RunKind::Project,
                 .lifecycles = m_run.summary.requested,
                 .options = m_request,
                 .target = {targetName(m_request.target)},
                 .tree = m_request.project(),
                 .digest = m_run.tree.configuration->digest});
    if (m_request.applies() && !m_request.bootstrap)
        m_run.auditedCommit = committedConfiguration(m_run.tree);
    bool ok = runStages(stages(), m_run) == StageResult::Done;
    if (m_run.stopped())
        m_run.fail(tr("stopped"));
    if (m_request.bootstrap)
        return m_run.finish(ok ? 0 : m_run.blocked ? 3 : 1);
    m_generation.close();
    ok = report(ok);
    if (ok && m_request.commit) // the commit holds the journal, and the summary then names the commit
        ok = report(commitRun(m_run) == StageResult::Done);
    return m_run.finish(ok ? 0 : 1, m_run.summary.error, m_run.folder->file(u"summary.json"_s));
}

QString ProjectRun::conclusion() const
{
    if (m_run.error.isEmpty())
        return m_conclusion;
    // A block before the plan has printed its message.
    return m_run.blocked && m_run.plannedRoots.isEmpty() ? tr("Nothing was changed.") : m_run.error;
}

void ProjectRun::stop()
{
    m_run.stop();
    // A speculative plan has no lock to release and no state to save, so it does not wait for its commands.
    if (m_request.isSpeculative())
        QTimer::singleShot(std::chrono::seconds(1), &m_timerContext, [this] { stop(); });
}

QList<Stage> ProjectRun::stages()
{
    const auto of = [this](auto function) { return std::bind_front(function, std::ref(m_run)); };
    const auto own = [this](auto function) { return std::bind_front(function, this); };
    const auto files = [this](auto function) { return std::bind_front(function, &m_generation); };
    const auto removals = [this](auto function) { return std::bind_front(function, &m_removals); };
    const auto access = [this](auto function) { return std::bind_front(function, &m_access); };
    const auto accounts = [this](auto function) { return std::bind_front(function, &m_accounts); };
    const RunRequest &r = m_request;
    // A project that does not load goes straight to validation, which says why.
    const bool loads = m_run.tree.loads;
    const bool plans = loads && r.plans();
    const bool launches = !r.isShutdown && r.lifecycles.contains(lifecycle::Lifecycle::InstanceImage);
    const bool applies = r.applies();
    const bool cloud = r.target == Target::Cloud;
    // The runs that have a stage. Removing the account's resources gives nobody access, so no team check
    // applies.
    const bool project = !r.bootstrap;
    const bool account = !project;
    const bool teams = project || !r.bootstrap->removes;
    constexpr bool all = true;
    // clang-format off
    return {
        {"modules",    project && loads,             of(prepareModules)},
        {"tool",       all     && loads,             of(installTool)},
        {"target",     all     && loads,             own(&ProjectRun::connectTarget)},
        {"project",    project && plans,             of(checkProject)},
        {"accounts",   all     && plans,             of(checkAccounts)},
        {"survey",     all     && plans,             accounts(&AccountReview::check)},
        {"bucket",     project && plans && r.isShutdown, of(checkStateBucket)},
        {"states",     project && plans && !r.isSpeculative() && !r.isReadOnly, of(movePrivateStates)},
        {"backends",   teams   && plans,             of(openBackends)},
        {"recovery",   project && plans,             of(recoverApplies)},
        {"sync",       teams   && plans,             of(checkBackends)},
        {"project",    teams   && plans,             of(checkProject)}, // against what the backends had
        {"namesakes",  all     && plans && cloud,    of(checkNamesakes)},
        {"estates",    project && plans && cloud && !r.isSpeculative(), of(checkEstateOwners)},
        {"examples",   project && plans && cloud && launches, of(checkExampleKeys)},
        {"readiness",  project && plans,             accounts(&AccountReview::requireReadiness)},
        {"renames",    project && loads,             of(recordMoves)},
        {"shutdown",   project && plans && r.isShutdown,  removals(&RemovalReview::requestAll)},
        {"restores",   project && plans && !r.isShutdown, of(prepareRestores)},
        {"volumes",    project && plans && (r.redeploy || r.restoresVolumes), of(restoreAllVolumes)},
        {"drift",      project && r.stateQuery,      own(&ProjectRun::queryState)},
        {"repository", project && r.commit,          of(checkRepository)},
        {"validation", project,                      own(&ProjectRun::validate)},
        {"images",     project && launches && !r.isDryRun(), of(resolveImages)},
        {"ages",       project && launches && plans && !r.isShutdown, of(noteOldImages)},
        {"budget",     project && plans,             of(noteExceededBudget)},
        {"evidence",   teams,                        removals(&RemovalReview::findProofs)},
        {"names",      project && r.asksForNames,    removals(&RemovalReview::askForNames)},
        {"leftovers",  project && plans,             of(takeOverLeftovers)},
        {"parts",      project && plans,             of(findLeftParts)},
        {"generation", project,                      files(&Generation::prepare)},
        {"files",      project,                      files(&Generation::write)},
        {"programs",   project && (plans || !r.noTool), files(&Generation::checkTools)},
        {"syntax",     project && !plans && !(r.noTool && r.isDryRun()), files(&Generation::validateFiles)},
        {"intent",     teams,                        of(checkIntent)},
        {"power",      project && plans,             of(checkStoppedInstances)},
        {"access",     project && plans && launches, access(&AccessRevoker::announce)},
        {"preparation", all    && plans,             accounts(&AccountReview::prepare)},
        {"roots",      project,                      own(&ProjectRun::runRoots)},
        {"missing",    project && plans,             of(reportLateBlocks), "evidence"},
        {"account",    account,                      own(&ProjectRun::runAccount)},
        {"builds",     project,                      of(runBuildLifecycles)},
        {"records",    project,                      files(&Generation::unlock), "accounts"},
        {"revocation", project && applies && launches,      access(&AccessRevoker::finish), "accounts"},
        {"sharing",    teams   && applies && !r.isShutdown, of(shareAccounts), "preparation"},
        {"revoked",    all     && plans && !r.isSpeculative() && !r.isReadOnly, removals(&RemovalReview::saveRevocations), "accounts"},
        {"sightings",  project,                      removals(&RemovalReview::saveSightings), "evidence"},
        {"stopped",    project && applies,           of(noteInstancesLeftStopped), "preparation"},
        {"remaining",  project,                      of(reportRemaining), "evidence"},
        {"review",     project && !r.reviewFile.isEmpty(), own(&ProjectRun::saveReview)},
        {"refresh",    project && applies,           files(&Generation::regenerate)},
        {"access",     project && applies && launches, of(requireRevocations)},
        {"held",       project && r.mustApply,       of(requireApplyKeys)},
        {"conclusion", account,                      own(&ProjectRun::concludeBootstrap)},
    };
    // clang-format on
}

StageResult ProjectRun::connectTarget()
{
    Result<TargetEnvironment> target =
        prepareTarget(m_request.root, m_request.target, m_run.tree, m_request.plans());
    if (!target)
        return m_run.fail(target.error());
    m_run.target = *target;
    m_run.target.environment.insert(QString(runVariable), m_run.id);
    if (m_request.isSpeculative())
        m_run.target.environment.insert(speculativeVariable, u"1"_s);
    if (m_request.bootstrap)
        return StageResult::Done;
    m_run.console.say(m_request.isDryRun() ? m_run.target.description + u"; "_s + tr("dry run, not contacted")
                                           : m_run.target.description);
    if (!findSandboxRecords(m_request.root).sandbox.isEmpty())
        m_run.warn(Notice::OldSandboxRecords,
                   offering({tr("The meta-state has records that sandbox runs of an older version wrote."),
                             {Remedies::moveSandboxRecords()}}),
                   {.advice = {{}, {Remedies::moveSandboxRecords()}}});
    // This emission only names the root modules. The one that is written follows the recovery.
    if (m_request.plans())
        m_run.emission = lifecycle::emitTree(*m_run.emitted, m_run.tree.meta, m_run.options());
    return StageResult::Done;
}

// Only a run that plans contacts the account.
void ProjectRun::queryState()
{
    const bool contact = m_request.plans() && m_run.tree.loads;
    const Result<operations::StateReport> report =
        runs::queryState(m_run.tree, m_run.id, m_run.target.environment, contact, m_request.allowedChanges);
    if (!report) {
        m_run.console.say(tr("state query: %1").arg(report.error().message));
        return;
    }
    m_run.valuesInAws = report->valuesInAws;
    m_run.unrecorded = report->unrecordedResources;
    for (const QString &sentence : report->unrecorded)
        m_run.note(Notice::Unrecorded, sentence + byReader(u' ' + tr("With its ID, --discard deletes it.")));
    const QJsonObject counts = report->counts();
    for (auto one = counts.begin(); one != counts.end(); ++one)
        m_run.summary.state.insert(one.key(), one->toInt());
    if (!contact)
        m_run.console.detail(tr("state query: checking meta-state only; the account is not contacted"));
    for (const QString &line : operations::DriftText::duringRun(*report))
        m_run.console.say(line);
}

StageResult ProjectRun::validate()
{
    const live::AccountLook account = lookForLaunchSources(m_run);
    QList<Diagnostic> found = validateTree(m_run.tree, m_request.isDryRun(), tools::toolEnvironment(),
                                           m_request.migrateState, &account)
                                  .found;
    if (!hasErrors(found))
        rules::markUnrelatedWarnings(found, *m_run.tree.configuration, m_run.tree.meta);
    QList<Diagnostic> announced;
    for (const Diagnostic &one : std::as_const(found)) {
        const Diagnostic diagnostic = m_run.locatedOnDisk(one);
        m_run.events.send(diagnostic);
        if (diagnostic.severity == Severity::Error) {
            m_run.summary.validationErrors.append(diagnostic.message);
            m_run.console.detail(u"validation: "_s + formatDiagnostic(diagnostic));
        } else if (diagnostic.id == "modules.outdated"_L1 || diagnostic.id == "volume.creation-only"_L1 ||
                   diagnostic.id == "config.not-generated"_L1 || diagnostic.id == "builder.unknown-type"_L1) {
            announced.append(diagnostic);
        }
    }
    for (const Diagnostic &one : ProblemFolding::lines(announced))
        m_run.note(Notice::Validation, one.message,
                   {.arguments = {{u"rule"_s, one.id}}, .advice = one.advice});
    const qsizetype errors = m_run.summary.validationErrors.size();
    return errors == 0 ? StageResult::Done : m_run.fail(tr("Validation failed with %1 error(s)").arg(errors));
}

StageResult ProjectRun::runAccount()
{
    m_accounts.plan();
    m_accounts.apply();
    return m_accounts.holdsUpRun() ? m_run.fail(QString()) : StageResult::Done;
}

StageResult ProjectRun::concludeBootstrap()
{
    return m_run.require(
        m_accounts.concludeBootstrap().transform([this](const QString &text) { m_conclusion = text; }));
}

StageResult ProjectRun::saveReview()
{
    return m_run.require(files::replaceFile(m_request.reviewFile, m_run.plannedTerms.encode()));
}

StageResult ProjectRun::runRoots()
{
    using enum lifecycle::ApplyOutcome;
    using Status = RootRun::Status;
    RootScheduler scheduler(m_run, m_accounts, m_generation.roots());
    // Without its bucket, a project has no state, and so nothing that a plan could delete.
    if (m_request.isShutdown && m_run.lacksStateBucket)
        return StageResult::Done;
    if (m_request.plans()) {
        for (const PlannedRoot &planned : m_generation.roots())
            m_run.plannedRoots.append(planned.root->name);
        sendForecast(m_run);
        scheduler.run();
    }
    bool ok = !m_accounts.holdsUpRun();
    for (const lifecycle::Lifecycle one : lifecycle::allLifecycles()) {
        if (!ok && m_request.applies() && !m_run.summary.apply.isEmpty() &&
            !scheduler.reached(u"instance-image"_s))
            break;
        const QString name = lifecycle::lifecycleName(one);
        lifecycle::ApplyOutcome &outcome = m_run.summary.apply[name] = NotAttempted;
        if (!m_request.plans() && !m_request.listsCommands())
            continue;
        if (!m_request.lifecycles.contains(one)) {
            const QString script =
                m_run.path(m_run.emitted->settings.generationDirectory + u"/%1/run-%1.sh"_s.arg(name));
            outcome = QFile::exists(script) ? StaleScriptSkipped : NoScript;
            if (outcome == StaleScriptSkipped)
                m_run.console.detail(
                    tr("%1 is left over from an earlier run and is not executed").arg(script));
        } else if (m_run.part(name).runnerScript.isEmpty()) {
            outcome = NoScript;
        } else if (m_request.listsCommands()) {
            outcome = DryRun;
            listCommands(name);
        } else {
            const auto has = [&](Status status) { return scheduler.has(status, name); };
            const bool failed = has(Status::Failed) || has(Status::Refused) || has(Status::Declined);
            if (m_request.applies() && scheduler.reached(name))
                outcome = failed || has(Status::Skipped) ? Failed : Executed;
            ok = ok && !failed;
            if (failed && !m_run.stopped())
                m_run.fail(m_request.applies() ? tr("Apply failed for lifecycle %1").arg(name)
                                               : tr("The gate was not passed in lifecycle %1").arg(name));
        }
    }
    return ok ? StageResult::Done : m_run.fail(QString());
}

void ProjectRun::listCommands(const QString &lifecycle) const
{
    for (const PlannedRoot &planned : m_generation.roots()) {
        for (const PlannedStep &step : planned.deferred.steps) {
            if (step.lifecycle == lifecycle)
                m_run.console.say(
                    u"[DRY RUN] %1/%2: would execute %3"_s.arg(lifecycle, step.phase, step.process.line()));
        }
    }
}

bool ProjectRun::report(bool ok)
{
    const auto &plans = m_run.plannedTerms.roots;
    const bool isEmptyPlan = ok && m_request.stopsAtGate() && m_run.summary.waiting.isEmpty() &&
                             plans.size() == m_generation.roots().size() &&
                             std::ranges::all_of(plans, &gate::PlanTerms::isEmpty);
    // The first plan after a switch from the Python program is a step of that switch.
    const bool isFirstPlan =
        meta::appliedRoots(m_run.tree.meta).isEmpty() && !lifecycle::deployedItems(m_run.tree.meta).isEmpty();
    if (!m_request.keepsMetaState() && !m_run.isBehind && (!isEmptyPlan || isFirstPlan))
        ok = writeJournal(m_run, ok) == StageResult::Done && ok;
    writeSummary(m_run, ok);
    return ok;
}

} // namespace csis::runs
