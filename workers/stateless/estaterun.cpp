// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/estaterun.h"

#include "core/base/names.h"
#include "core/base/text.h"
#include "core/runreview/approval.h"
#include "core/stateless/refusal.h"
#include "workers/files/atomic.h"
#include "workers/files/largefile.h"
#include "workers/files/system.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/rootrun.h"
#include "workers/stateless/estaterecords.h"
#include "workers/store/say.h"

#include <QDir>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using events::StepKind;
using runs::PlannedStep;

constexpr int blockedExitCode = 3;

// A plan that only creates resources looks the same in every account.
gate::PlanTerms approvalOf(const EstatePlan &plan)
{
    QStringList targets;
    for (const events::Account &place : plan.places)
        targets.append(place.account + u' ' + place.region);
    gate::PlanTerms terms = plan.terms;
    terms.insert(u"accounts and regions"_s, {targets, {}});
    return terms;
}

Result<void> writeSecret(const QString &path, const QByteArray &bytes)
{
    return files::replaceFile(path, bytes, {.root = {}, .mode = 0600});
}

/// A stateless root module in the pipeline. Its plan and gate steps run in this process, because the plan
/// stays in memory.
class EstateRoot : public runs::RootRun
{
public:
    EstateRoot(runs::RunSession &session, const EstateJob &job, EstatePlanner &planner)
        : RootRun(session, {u"stateless"_s, planner.request().estate}), m_job(job), m_planner(planner),
          m_sources(sourcesDigest())
    {
        m_steps.planFile = EstatePlanner::planFile;
        add({StepKind::Plan, u"plan"_s, {}, {}, say("Discovers the resources by their tags, and plans.")})
            .work = [this] { return plan(); };
        add({StepKind::Gate, u"gate"_s, {}, {}, say("Blocks any destroy that you did not allow.")}).work =
            [this] { return m_plan.verdict.passed() ? 0 : blockedExitCode; };
        if (job.applies)
            add({StepKind::Apply,
                 u"apply"_s,
                 job.request.tool,
                 {u"apply"_s, u"-input=false"_s, u"-no-color"_s, u"-lock=false"_s,
                  u"-parallelism=%1"_s.arg(job.request.parallelism), m_steps.planFile},
                 say("Applies exactly the plan that passed the gate.")});
    }

    bool hasApplied() const { return m_hasApplied; }

private:
    PlannedStep &add(const terraform::Step &step)
    {
        return m_steps.steps.emplace_back(m_steps.describe(step, {step.program, step.arguments}));
    }

    QString sourcesDigest() const
    {
        const QStringList patterns{u"*.tf"_s,       u"*.tofu"_s,  u"*.tfvars"_s,
                                   u"*.tf*.json"_s, u"*.tftpl"_s, settingsFile};
        QStringList files = m_job.request.valueFiles;
        for (const QString &module : m_planner.source().modules.keys()) {
            for (const QFileInfo &file : QDir(module).entryInfoList(patterns, QDir::Files))
                files.append(file.filePath());
        }
        QString digests;
        for (const QString &file : std::as_const(files))
            digests += sha256Hex(runs::contentsOf(file));
        return digests;
    }

    Result<int> plan()
    {
        const Result<EstatePlan> planned = m_planner.plan();
        if (!planned)
            return std::unexpected(withRuleId(planned.error()));
        m_plan = *planned;
        m_workingCopy = m_planner.workspace().folder();
        m_session.events.send(events::TargetChecked{
            m_job.request.isSandbox ? u"sandbox"_s : u"cloud"_s, {}, m_plan.estate.targets});
        m_session.events.send(m_plan.estate);
        if (m_job.approvalOut.isEmpty())
            return 0;
        return writeSecret(m_job.approvalOut, gate::encodeTerms(approvalOf(m_plan))).transform([] {
            return 0;
        });
    }

    Result<QString> workingCopy(const PlannedStep &) override { return m_workingCopy; }

    void readGateResult(const process::Outcome &) override
    {
        m_gate = {events::reportOf(m_plan.verdict)};
        m_gate.unchanged = !m_plan.estate.hasChanges();
        m_terms = m_plan.terms;
    }

    // Only an apply makes outputs and records.
    QString reasonToSkip(const PlannedStep &step) const override
    {
        return m_job.outputs.isEmpty() && m_job.request.records.isEmpty() ? RootRun::reasonToSkip(step)
                                                                          : QString();
    }

    Status checkPlan() override
    {
        if (m_job.onlyTags && !m_plan.onlyTags) {
            m_session.block(
                {u"tags-only"_s, say("%1 may only change ownership tags, but this plan does more. "
                                     "Apply or revert the other changes first.")
                                     .arg(m_job.action)});
            return Status::Refused;
        }
        const Result<QList<gate::Block>> blocks =
            m_job.approved.isEmpty() ? QList<gate::Block>() : unapprovedBlocks(m_job.approved, m_plan);
        if (!blocks) {
            m_session.report(blocks.error().message);
            return Status::Failed;
        }
        if (!blocks->isEmpty()) {
            m_session.block({u"approval"_s, blocks->first().message});
            return Status::Refused;
        }
        if (const auto &moves = m_job.request.policy.moves;
            m_job.onlyTags && !moves.isEmpty() && !hasChanges() && !m_plan.movesRecords) {
            m_session.report(say("no resource is tagged as %1").arg(moves.last().first));
            return Status::Failed;
        }
        return Status::Ok;
    }

    Result<void> checkStillCurrent() override
    {
        if (sourcesDigest() == m_sources)
            return {};
        return failure(u"run.stale"_s,
                       say("%1 is not applied: the configuration changed after it was planned. Plan again.")
                           .arg(name()));
    }

    Result<void> beforeStep(PlannedStep &step) override
    {
        if (step.kind != StepKind::Apply)
            return {};
        EstateAccess &access = m_planner.access();
        const QStringList arguments = step.process.arguments;
        step.process = m_planner.workspace().tool().command(arguments.first(1) + m_planner.applyVariables() +
                                                            arguments.sliced(1));
        return m_planner.checkClusters()
            .and_then([&] { return access.beforeApply(m_plan.pending); })
            .and_then([this] {
                m_planner.pinProviders();
                return m_job.newStore ? m_job.newStore->keep(m_plan.estate.estate) : Result<void>();
            })
            .and_then([&] {
                return access.store()
                           ? m_records.emplace(access.recordFile(), m_planner.workspace(), m_plan).begin()
                           : Result<void>();
            });
    }

    Result<void> afterStep(const PlannedStep &step, const process::Outcome &outcome) override
    {
        if (step.kind == StepKind::Plan && !outcome.ok())
            return failure(u"stateless.plan"_s, outcome.message);
        if (step.kind != StepKind::Apply)
            return {};
        EstateAccess &access = m_planner.access();
        const Result<void> recorded = m_records ? m_records->finish(outcome.ok()) : Result<void>();
        const Error applyError = outcome.ok() || m_records
                                     ? access.applyError()
                                     : access.afterFailedApply(m_planner.workspace().state());
        const Result<void> copied = m_planner.workspace().copyBack();
        if (m_records)
            m_plan.pending.skipUntagged(m_records->stored());
        return recorded.and_then([&] { return copied; })
            .and_then([&] {
                return outcome.ok() ? access.afterApply(m_plan.pending) : std::unexpected(applyError);
            })
            .and_then([this] {
                m_hasApplied = hasChanges();
                return m_job.outputs.isEmpty() ? Result<void>()
                                               : outputsOf(m_planner.workspace().state())
                                                     .and_then(std::bind_front(writeSecret, m_job.outputs));
            });
    }

    const EstateJob &m_job;
    EstatePlanner &m_planner;
    QString m_sources; ///< a digest of the configuration that is planned
    QString m_workingCopy;
    EstatePlan m_plan;
    std::optional<EstateRecords> m_records;
    bool m_hasApplied = false;
};

// Nothing else prunes these folders. The names begin with the time.
void pruneRuns(const QString &directory)
{
    constexpr qsizetype kept = 100;
    const QFileInfoList runs = QDir(directory).entryInfoList(
        QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Name | QDir::Reversed);
    for (const QFileInfo &run : runs.mid(kept))
        QDir(run.filePath()).removeRecursively();
}

} // namespace

Result<QList<gate::Block>> unapprovedBlocks(const QString &approvalFile, const EstatePlan &plan)
{
    const std::optional<QByteArray> bytes = files::readLargeFile(approvalFile);
    if (!bytes)
        return failure(u"stateless.file"_s, say("Cannot read %1").arg(approvalFile));
    return gate::decodeTerms(*bytes).transform([&plan](const gate::PlanTerms &terms) {
        return runreview::approvalBlocks({terms}, {approvalOf(plan)});
    });
}

EstateResult runEstate(const EstateJob &job, runs::RunSession &session)
{
    session.errorPrefix = u"stateless: "_s;
    session.id = runId(files::SystemClock().now());
    Result<runs::RunFolder> folder = runs::RunFolder::makeIn(runs::statelessRunsDirectory(), session.id);
    // A CI job may have no home directory to write to.
    std::optional<QTemporaryDir> fallback;
    if (folder)
        pruneRuns(runs::statelessRunsDirectory());
    else if (fallback.emplace().isValid())
        folder = runs::RunFolder::makeIn(fallback->path(), session.id);
    if (!folder) {
        session.report(folder.error().message);
        return {1};
    }
    const bool applies = job.applies && !job.dryRun;
    const bool asks = applies && job.ask && job.approved.isEmpty();
    session.start(std::move(*folder), {.kind = events::RunKind::Stateless,
                                       .options = events::RunSettings::planOrApply(!applies, asks),
                                       .target = {job.request.isSandbox ? u"sandbox"_s : u"cloud"_s},
                                       .tree = job.request.root});

    const auto reportDiagnostic = [&session](const Diagnostic &diagnostic) {
        session.console.say(formatDiagnostic(diagnostic));
        session.events.send(diagnostic);
    };
    EstateResult result{1};
    {
        EstatePlanner planner(job.request, {session.console.say, reportDiagnostic});
        session.stopWork = [&planner] { planner.stop(); };
        QObject::connect(&planner.access(), &EstateAccess::leaseLost, &planner.access(),
                         [&session] { session.stop(); });
        if (const Result<void> inspected = planner.inspect(); !inspected) {
            session.report(withRuleId(inspected.error()));
        } else {
            using enum runs::RootRun::Status;
            EstateRoot root(session, job, planner);
            root.announce();
            const runs::RootRun::Status status = root.run();
            result = {status == Ok ? 0 : status == Failed ? 1 : blockedExitCode, root.hasApplied()};
            if (status == Failed && session.error.isEmpty()) // it was stopped between two steps
                session.report(planner.access().applyError().message);
        }
        session.stopWork = {};
    } // the lease is released before the run reports its end
    session.finish(result.exitCode);
    return result;
}

} // namespace csis::stateless
