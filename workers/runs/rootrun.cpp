// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/rootrun.h"

#include "core/gate/receipts.h"
#include "core/meta/applied.h"
#include "core/operations/verification.h"
#include "workers/files/diskfiles.h"
#include "workers/runs/initstamp.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {

using lifecycle::StepKind;

RootRun::RootRun(RunContext &context, const PlannedRoot &planned)
    : m_context(context), m_planned(planned), m_recorder(context, *planned.root)
{
}

std::optional<StepKind> RootRun::nextKind() const
{
    if (m_status != Status::Ok || m_next == root().deferred.size())
        return std::nullopt;
    return root().deferred[m_next].kind;
}

void RootRun::prepare(const QString &sibling)
{
    m_clock.start();
    m_context.runner->begin(m_planned.parent);
    for (auto kind = nextKind(); kind && kind != StepKind::Plan; kind = nextKind()) {
        if (kind == StepKind::Init)
            shareLockFile(sibling, m_folder);
        runStep(*kind);
    }
}

void RootRun::apply()
{
    while (const std::optional<StepKind> kind = nextKind())
        runStep(*kind);
}

void RootRun::skipApply()
{
    if (m_status == Status::Ok)
        m_status = Status::Skipped;
}

void RootRun::runStep(StepKind kind)
{
    if (const std::optional<PlannedStep> step = beginStep(kind))
        finishStep(m_context.runner->run(*step));
}

QString RootRun::reasonToSkip(StepKind kind, const PlannedStep &step) const
{
    const RunRequest &request = m_context.request;
    if (kind == StepKind::Init && !request.upgradeProviders && !request.migrateState.contains(root().name) &&
        isInitialized(step.command))
        return tr("already initialized");
    // The first apply creates the state, which other root modules read.
    if ((kind == StepKind::ApplyCheck || kind == StepKind::Apply) && m_review && m_review->isUnchanged() &&
        !m_review->hasVanishedResources() && meta::appliedRoots(m_context.tree.meta).contains(root().name))
        return tr("no changes");
    return {};
}

std::optional<PlannedStep> RootRun::beginStep(StepKind kind)
{
    if (nextKind() != kind)
        return std::nullopt;
    PlannedStep step = m_planned.deferred[m_next];
    const auto abort = [&](const QString &reason) {
        m_context.runner->skip(step, reason);
        m_status = Status::Failed;
        return std::nullopt;
    };
    if (kind == StepKind::ApplyCheck && !m_context.stopped() && !approve())
        return std::nullopt;
    if (m_context.stopped())
        return abort(tr("stopped"));
    const Result<QString> folder = m_context.workingCopy(root());
    if (!folder) {
        m_context.console.say(u"materialize: "_s + folder.error().message);
        return abort(folder.error().message);
    }
    step.command.folder = m_folder = *folder;
    if (const QString reason = reasonToSkip(kind, step); !reason.isEmpty()) {
        m_context.runner->skip(step, reason);
        if (kind == StepKind::Apply && !m_outcome)
            m_outcome = ApplyRecorder::Outcome::Unchanged;
        ++m_next;
        return std::nullopt;
    }
    m_context.runner->progress(m_planned.parent, m_next, m_planned.deferred.size(), step.title);
    if (kind == StepKind::Gate) {
        m_review.emplace(m_context, m_planned, m_folder);
        step.command.arguments +=
            {u"--plan-json"_s, m_review->planJsonPath(), u"--report"_s, m_review->reportPath()};
    } else if (kind == StepKind::ListEffects) {
        step.command.arguments += {u"--plan-json"_s, m_review->planJsonPath()};
        for (const QString &item : std::as_const(m_context.request.undeclare))
            step.command.arguments += {u"--undeclare"_s, item};
    } else if (kind == StepKind::Apply) {
        if (!m_review->isIntact()) {
            m_context.console.say(
                tr("%1 is not applied: its plan changed after it passed the gate").arg(root().name));
            return abort(tr("the plan is not the one that passed the gate"));
        }
        if (const Result<void> begun = m_recorder.begin(); !begun) {
            m_context.report(begun.error().message);
            return abort(begun.error().message);
        }
        step.mustFinish = true;
    }
    return step;
}

bool RootRun::approve()
{
    if (m_review->isUnchanged())
        return true;
    if (m_context.request.ask && !m_review->confirm())
        m_status = Status::Declined;
    else if (!isStillCurrent() || !m_context.checkAccount(root().runtime, {root().name}))
        m_status = Status::Failed;
    return m_status == Status::Ok;
}

// A question can stay open for hours. The apply check compares the generated files and the modules.
bool RootRun::isStillCurrent()
{
    const RunRequest &request = m_context.request;
    const Result<config::SourceTree> now =
        config::readTree(files::DiskFiles(), request.root, request.overlays);
    if (now && now->digest() == config::SourceTree{request.root, m_context.tree.texts, {}}.digest())
        return true;
    return m_context.report(
        tr("%1 is not applied: the configuration changed after it was planned. Plan again.")
            .arg(root().name));
}

void RootRun::finishStep(const process::Outcome &outcome)
{
    const StepKind kind = root().deferred[m_next].kind;
    const PlannedStep &step = m_planned.deferred[m_next++];
    const bool reviews = kind == StepKind::Gate || kind == StepKind::ListEffects;
    if (!outcome.ok())
        m_status = reviews && outcome.exitCode == 3 ? Status::Refused : Status::Failed;

    if (kind == StepKind::Init && outcome.ok()) {
        process::Command init = step.command;
        init.folder = m_folder;
        markInitialized(init);
    } else if (kind == StepKind::Plan && outcome.exitCode == 2 &&
               m_context.request.migrateState.contains(root().name)) {
        m_context.console.say(tr("%1: the plan at the new location shows changes, so the migration is not recorded; the old state is untouched")
                                  .arg(root().name));
    } else if (kind == StepKind::Plan && outcome.exitCode == 1) {
        forgetInitialized(m_folder);
        // OpenTofu reports only that a state is missing.
        const QStringList producers =
            lifecycle::unappliedProducers(*m_context.emitted, m_context.tree.meta, root());
        if (!producers.isEmpty())
            m_context.console.say(
                tr("%1 reads the state of %2, which no run has applied yet; apply that first")
                    .arg(root().name, producers.join(u", "_s)));
    } else if (kind == StepKind::Gate) {
        m_review->readGateResult(outcome);
    } else if (kind == StepKind::ListEffects) {
        m_review->readSideEffects(outcome, QString::fromUtf8(contentsOf(m_context.folder->log(step.id))));
    } else if (kind == StepKind::Apply && m_outcome != ApplyRecorder::Outcome::Applied) {
        m_outcome = outcome.ok() ? ApplyRecorder::Outcome::Applied : ApplyRecorder::Outcome::Partial;
    }
    if (reviews && nextKind() != StepKind::ListEffects)
        m_review->announce();
}

void RootRun::close()
{
    if (m_next == m_planned.deferred.size() && m_status == Status::Ok && !m_context.request.untilGate)
        m_context.runner->progress(m_planned.parent, m_next, m_next, {});
    if (m_outcome)
        record();
    m_recorder.discardTemporaryState();
    if (m_status == Status::Skipped)
        m_context.runner->skip(m_planned.parent,
                               tr("not applied, because another root module did not succeed"));
    else
        m_context.runner->end(m_planned.parent,
                              m_status == Status::Ok        ? 0
                              : m_status == Status::Refused ? 3
                                                            : 1,
                              m_clock.elapsed());
}

void RootRun::record()
{
    using enum ApplyRecorder::Outcome;
    if (const Result<void> recorded =
            m_recorder.record(m_outcome == Applied && m_status != Status::Ok ? Incomplete : *m_outcome);
        !recorded) {
        m_context.report(
            tr("%1 was applied but not recorded: %2").arg(root().name, recorded.error().message));
        m_status = Status::Failed;
    }
    if (m_outcome == Partial)
        return;
    m_review->forgetApproval();
    dropReceipts();
    if (m_status == Status::Ok && !ephemeralsPassed())
        m_status = Status::Failed;
}

// A receipt is valid for one detach only.
void RootRun::dropReceipts() const
{
    for (const QString &folder : {QDir(m_context.request.root).absoluteFilePath(root().folder), m_folder}) {
        const QString path = folder + u'/' + gate::receiptFolder;
        if (QFileInfo(path).isSymLink() ? !QFile::remove(path) : !QDir(path).removeRecursively())
            m_context.console.say(tr("Cannot remove the used unmount receipts in %1").arg(path));
    }
}

// With `on_failure: teardown`, the instance is destroyed first and its failed verification fails the run
// afterwards.
bool RootRun::ephemeralsPassed()
{
    bool passed = true;
    for (const model::Instance &instance : m_context.emitted->instances) {
        if (!instance.ephemeral || instance.type != root().name)
            continue;
        const yaml::Record last =
            operations::lastVerification(m_context.tree.meta, instance.name, m_context.summary.runId);
        if (!last.isNull() && !last[u"ok"_s].boolean())
            passed = m_context.report(u"instance %1 failed verification: %2"_s.arg(
                instance.name, operations::recordedFaults(last)));
    }
    return passed;
}

} // namespace csis::runs
