// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/rootrun.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/events/codec.h"
#include "core/runreview/approval.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QFileInfo>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using events::StepKind;

constexpr int blockedExitCode = 3;

bool needsApproval(StepKind kind)
{
    return kind == StepKind::ApplyCheck || kind == StepKind::Apply || kind == StepKind::Unmount ||
           kind == StepKind::Transition;
}

// A plan that a subclass has read by itself has no resources here.
bool onlyUpdates(const gate::DetailedPlan &plan)
{
    return !plan.resources.isEmpty() && std::ranges::all_of(plan.resources, [](const gate::ResourceChange &one) {
        return one.action == gate::PlanAction::NoOp || one.action == gate::PlanAction::Read || one.action == gate::PlanAction::Update;
    });
}

// The teardown of ephemeral instances plans again after the apply. Reports count that as another pass.
int teardownsBefore(const QList<PlannedStep> &steps, qsizetype next)
{
    const auto end = steps.begin() + next;
    return int(std::ranges::count(std::ranges::find(steps.begin(), end, StepKind::Apply, &PlannedStep::kind), end, StepKind::Plan, &PlannedStep::kind));
}

} // namespace

RootSteps::RootSteps(const QString &lifecycle, const QString &root, const QString &phase)
    : parent{{.id = lifecycle + u'.' + root,
              .title = tr("%1: %2").arg(lifecycle, root),
              .lifecycle = lifecycle,
              .root = root,
              .phase = phase}}
{
}

PlannedStep RootSteps::describe(const terraform::Step &step, const process::Command &command)
{
    return {{parent.id + u'.' + QString::number(++m_count).rightJustified(2, u'0'), step.title, step.kind,
             parent.id, parent.lifecycle, parent.root, parent.phase,
             command.program.isEmpty() ? QString() : command.line(), step.why, step.item, step.storage},
            command};
}

QList<events::Step> RootSteps::announced() const
{
    return QList<events::Step>{parent} + QList<events::Step>(steps.begin(), steps.end());
}

RootRun::RootRun(RunSession &session, RootSteps steps) : m_session(session), m_steps(std::move(steps)) {}

std::optional<StepKind> RootRun::nextKind() const
{
    if (m_status != Status::Ok || m_next == m_steps.steps.size())
        return std::nullopt;
    return m_steps.steps[m_next].kind;
}

void RootRun::setStatus(Status status)
{
    m_status = status;
    m_session.blocked |= status == Status::Refused;
    m_session.declined |= status == Status::Declined;
    m_session.stepFailed |= status == Status::Failed;
}

RootRun::Status RootRun::run()
{
    prepare();
    runRest();
    close();
    return m_status;
}

void RootRun::prepare()
{
    m_clock.start();
    m_session.runner->begin(m_steps.parent);
    runUntil(StepKind::Plan);
}

void RootRun::runUntil(StepKind end)
{
    for (auto kind = nextKind(); kind && kind != end; kind = nextKind())
        runStep(*kind);
}

void RootRun::skipRest(const QString &reason)
{
    m_gate.unchanged = true;
    while (nextKind())
        m_session.runner->skip(m_steps.steps[m_next++], reason);
}

void RootRun::runToApproval()
{
    prepare();
    for (auto kind = nextKind(); kind && !needsApproval(*kind); kind = nextKind())
        runStep(*kind);
}

void RootRun::runRest()
{
    while (const std::optional<StepKind> kind = nextKind())
        runStep(*kind);
}

void RootRun::runPass()
{
    const int pass = m_pass;
    for (auto kind = nextKind(); kind && m_pass == pass; kind = nextKind())
        runStep(*kind);
}

void RootRun::startNextPass()
{
    ++m_pass;
    m_next = std::ranges::find(m_steps.steps, StepKind::Plan, &PlannedStep::kind) - m_steps.steps.begin();
    m_status = Status::Ok;
    m_isApproved = m_hasSkippedApply = false;
}

bool RootRun::requireApproval()
{
    if (!m_isApproved && m_status == Status::Ok) {
        setStatus(approve());
        m_isApproved = m_status == Status::Ok;
    }
    return m_isApproved;
}

bool RootRun::isWithinApproval() const
{
    return m_pass > 1 && m_terms && runreview::approvalBlocks({m_approvedTerms, gate::Leeway::Less}, {*approvalTerms()}).isEmpty();
}

void RootRun::skipApply(const QString &reason)
{
    m_skipReason = reason;
    if (m_status == Status::Ok)
        setStatus(Status::Skipped);
}

void RootRun::runStep(StepKind kind)
{
    if (const std::optional<PlannedStep> step = beginStep(kind))
        finishStep(m_session.runner->run(*step));
}

QString RootRun::reasonToSkip(const PlannedStep &step) const
{
    // Only an apply drops vanished resources from the state.
    const bool isNeeded = hasChanges() || (m_gate.drift && !m_gate.drift->vanished.isEmpty());
    return (step.kind == StepKind::ApplyCheck || step.kind == StepKind::Apply) && !isNeeded ? tr("no changes")
                                                                                            : QString();
}

std::optional<PlannedStep> RootRun::beginStep(StepKind kind)
{
    if (nextKind() != kind)
        return std::nullopt;
    PlannedStep step = m_steps.steps[m_next];
    const auto abort = [&](const QString &reason, const Advice &advice = {}) {
        m_session.runner->skip(step, reason);
        if (!m_session.stopped())
            m_session.report(Error{{}, reason, {}, advice});
        setStatus(Status::Failed);
        return std::nullopt;
    };
    if (needsApproval(kind) && !m_session.stopped() && !requireApproval())
        return std::nullopt;
    if (m_session.stopped())
        return abort(tr("stopped"));
    const Result<QString> folder = workingCopy(step);
    if (!folder)
        return abort(folder.error().message);
    step.process.folder = m_folder = *folder;
    if (const QString reason = needsApproval(kind) && !m_session.settings.applies() ? tr("dry run") : reasonToSkip(step);
        !reason.isEmpty()) {
        m_session.runner->skip(step, reason);
        m_hasSkippedApply |= kind == StepKind::Apply;
        ++m_next;
        return std::nullopt;
    }
    m_session.events.send(events::Progress{m_steps.parent.id, m_next, m_steps.steps.size(), step.title});
    if (kind == StepKind::Gate)
        step.process.arguments += {u"--plan-json"_s, planJsonPath(), u"--report"_s, runFile(u".gate.json"_s)};
    if (kind == StepKind::Apply && (!m_gate.passed() || m_digest.isEmpty() || planDigest() != m_digest))
        return abort(tr("%1 is not applied: its plan changed after it passed the gate").arg(name()));
    step.onlyUpdates = kind == StepKind::Apply && onlyUpdates(m_gatedPlan);
    if (const Result<void> ready = beforeStep(step); !ready)
        return abort(ready.error().message, adviceOf(ready.error()));
    return step;
}

void RootRun::finishStep(const process::Outcome &outcome)
{
    PlannedStep step = m_steps.steps[m_next++];
    step.process.folder = m_folder;
    const bool reviews = step.kind == StepKind::Gate || step.kind == StepKind::ListEffects;
    if (!outcome.ok())
        setStatus(reviews && outcome.exitCode == blockedExitCode ? Status::Refused : Status::Failed);
    if (step.kind == StepKind::Gate) {
        m_digest = planDigest();
        m_isApproved = false;
        m_terms.reset();
        readGateResult(outcome);
        m_gate.root = name();
    }
    if (const Result<void> done = afterStep(step, outcome); !done) {
        m_session.report(done.error());
        setStatus(Status::Failed);
    }
    if (reviews && m_status == Status::Ok && !m_gate.passed())
        setStatus(Status::Failed);
    // A gate that was stopped has no result.
    if (reviews && nextKind() != StepKind::ListEffects && !(m_status == Status::Failed && m_session.stopped()))
        finishReview();
}

void RootRun::finishReview()
{
    if (const QList<gate::Block> blocks = m_status == Status::Ok ? reviewPlan() : QList<gate::Block>(); !blocks.isEmpty()) {
        m_gate.verdict = gate::Outcome::Refused;
        m_gate.rule = blocks.first().id;
        m_gate.blocks = blocks;
        setStatus(Status::Refused);
        for (const gate::Block &block : blocks)
            m_session.console.detail(u"%1: %2"_s.arg(name(), block.message));
    }
    announceGate();
}

void RootRun::close()
{
    if (m_next == m_steps.steps.size() && m_status == Status::Ok && !m_session.settings.stopsAtGate())
        m_session.events.send(events::Progress{m_steps.parent.id, m_next, m_next, {}});
    if (const Result<void> recorded = record(); !recorded) {
        m_session.report(recorded.error());
        setStatus(Status::Failed);
    }
    if (m_status == Status::Skipped)
        m_session.runner->skip(m_steps.parent, m_skipReason.isEmpty() ? tr("not applied, because another root module did not succeed") : m_skipReason);
    else
        m_session.runner->end(m_steps.parent,
                              m_status == Status::Ok        ? 0
                              : m_status == Status::Refused ? blockedExitCode
                                                            : 1,
                              m_clock.elapsed());
}

QString RootRun::planDigest() const
{
    const QByteArray plan = contentsOf(m_folder + u'/' + m_steps.planFile);
    return plan.isEmpty() ? QString() : sha256Hex(plan);
}

QString RootRun::runFile(const QString &suffix) const
{
    const int pass = m_pass + teardownsBefore(m_steps.steps, m_next);
    return m_session.folder->file(m_steps.parent.id + (pass > 1 ? u".pass%1"_s.arg(pass) : QString()) + suffix);
}

// Decrypted values stay in the working copy. The run folder gets a copy without them.
QString RootRun::planJsonPath() const
{
    return Concealer(m_session.opened).isNeeded() ? m_folder + u"/plan.json"_s : runFile(u".plan.json"_s);
}

void RootRun::readGateResult(const process::Outcome &outcome)
{
    const QString plan = runFile(u".plan.json"_s);
    const QString report = runFile(u".gate.json"_s);
    if (const Concealer concealer(m_session.opened); concealer.isNeeded()) {
        for (const auto &[from, to] : {std::pair(planJsonPath(), plan), std::pair(report, report)}) {
            if (QFile::exists(from) &&
                !m_session.folder->write(QFileInfo(to).fileName(), concealer.json(contentsOf(from))))
                m_session.console.say(tr("Cannot write %1").arg(to));
        }
    }
    m_gate = {events::gateReportFrom(QJsonDocument::fromJson(contentsOf(report)).object())};
    m_gate.report = report;
    if (!outcome.ok()) {
        if (m_gate.passed())
            m_gate.verdict = gate::Outcome::NotEvaluated;
        return;
    }
    Result<gate::DetailedPlan> read = gate::readDetailedPlan(contentsOf(planJsonPath()));
    if (!read || !m_gate.counts)
        return rejectUnreadable(read ? report : planJsonPath());
    m_gate.verdict = gate::Outcome::Passed;
    m_gatedPlan = std::move(*read);
    // An approval is stored, so it must not hold the digest of a decrypted value.
    const auto terms =
        planJsonPath() == plan
            ? m_gatedPlan.terms
            : gate::readTerms(Concealer(m_session.opened).planForDigests(contentsOf(planJsonPath())));
    if (!terms)
        return rejectUnreadable(plan);
    m_terms = *terms;
    m_gate.unchanged = m_terms->isEmpty();
}

void RootRun::rejectUnreadable(const QString &file)
{
    m_gate.verdict = gate::Outcome::NotEvaluated;
    m_gate.rule = u"unreadable"_s;
    m_gate.blocks = {{m_gate.rule, tr("%1 is not applied, because %2 is missing or damaged. Plan again.").arg(name(), file)}};
    m_session.report(m_gate.blocks.first().message);
}

void RootRun::announceGate() const
{
    const int pass = m_pass + teardownsBefore(m_steps.steps, m_next);
    if (m_gate.counts)
        m_session.events.send(events::Plan{name(), *m_gate.counts, m_digest,
                                           m_gate.report.isEmpty() ? QString() : runFile(u".plan.json"_s),
                                           pass > 1 ? std::optional(pass) : std::nullopt});
    m_session.events.send(m_gate);
}

RootRun::Status RootRun::approve()
{
    if (const Status checked = checkPlan(); checked != Status::Ok || !hasChanges())
        return checked;
    if (!isWithinApproval()) {
        if (m_session.settings.asks() && !confirm())
            return Status::Declined;
        m_approvedTerms = approvalTerms();
    }
    const Result<void> current = checkStillCurrent();
    if (!current)
        m_session.report(current.error());
    return current ? Status::Ok : Status::Failed;
}

std::optional<gate::PlanTerms> RootRun::approvalTerms() const
{
    return m_terms.transform([this](gate::PlanTerms terms) {
        for (const events::SideEffect &effect : m_gate.sideEffects)
            terms.insert(effect.step + u' ' + effect.id, {{events::reportedName(effect.kind)}, {}});
        return terms;
    });
}

bool RootRun::confirm() const
{
    events::Ask question{u"apply."_s + name(), name(), m_digest, m_gate.counts.value_or(events::Counts())};
    if (m_terms)
        question.fingerprint = gate::fingerprintOf(*m_terms);
    const bool yes = m_session.ask(question);
    if (!yes && !m_session.stopped())
        m_session.console.detail(tr("%1 is not applied: the answer was no").arg(name()));
    return yes;
}

} // namespace csis::runs
