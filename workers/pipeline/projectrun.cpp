// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/projectrun.h"

#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "workers/files/atomic.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/decide.h"
#include "workers/pipeline/generation.h"
#include "workers/pipeline/outcomecheck.h"
#include "workers/pipeline/pendingreports.h"
#include "workers/pipeline/planandapply.h"
#include "workers/pipeline/preflight.h"
#include "workers/pipeline/removalreview.h"
#include "workers/pipeline/runreport.h"
#include "workers/runs/say.h"

#include <QTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// What a run owes even if it was blocked, has failed or was stopped. Each step needs only a part of the
// phases. `decided` is null unless that phase was completed.
void cleanUp(Checkout &checkout, const RunRecord &record, const Decided *decided, AccessRevoker &revoker)
{
    const RunRequest &request = checkout.request;
    const auto &[seen, decisions, applied] = record;
    for (const lifecycle::Block &block : decisions.lateBlocks)
        checkout.session.block(block);
    if (seen.hasCheckedAccounts && request.applies() && request.launches())
        revoker.finish(applied.progress.roots);
    if (decided && request.applies() && !request.isShutdown)
        shareAccounts(checkout, *decided, applied.progress.roots);
    if (seen.hasCheckedAccounts && !request.isSpeculative())
        saveRevocations(checkout);
    if (decisions.hasEvidence)
        saveSightings(checkout);
    if (decided && request.applies())
        noteInstancesLeftStopped(checkout, seen, decisions.forecast.changes);
    if (decisions.hasEvidence)
        reportRemaining(checkout, seen, decisions, applied.progress);
}

// What follows the phases if nothing has failed. Returns whether the run is a success.
bool confirmResult(Checkout &checkout, const Decided &decided, const Applied &applied)
{
    const RunRequest &request = checkout.request;
    RunSession &session = checkout.session;
    return (request.reviewFile.isEmpty() || session.goesOn(session.require(files::replaceFile(
                                                request.reviewFile, applied.plans.encode())))) &&
           (!request.applies() || session.goesOn(regenerate(checkout, decided, applied.progress.roots))) &&
           (!request.applies() || !request.launches() ||
            session.goesOn(requireRevocations(checkout, decided))) &&
           (!request.mustApply || session.goesOn(requireApplyKeys(checkout, decided)));
}

} // namespace

ProjectRun::ProjectRun(RunRequest request, LoadedTree tree, Clock::Instant started, const Channels &channels)
    : m_session{channels}, m_checkout(m_session, std::move(request), std::move(tree), started),
      m_summary(requestedSummary(m_checkout))
{
}

int ProjectRun::run()
{
    if (const Result<void> started = m_checkout.start(events::RunKind::Project); !started) {
        m_summary.error = started.error().message;
        m_session.report(started.error());
        return 1;
    }
    cloud::SharedAnswers answers;
    const Observing observed = observe(m_checkout, answers);
    const auto decided =
        observed ? decide(m_checkout, *observed) : std::unexpected(Decisions(m_checkout, observed.error()));
    answers.end(); // from here on, a check that asks again wants to know what has changed
    AccessRevoker revoker(m_checkout, soFar(observed), soFar(decided));
    const Applied applied = decided && m_session.goesOn() ? planAndApply(m_checkout, *decided, revoker)
                                                          : Applied{.progress = soFar(decided).settled};

    const RunRecord record{soFar(observed), soFar(decided), applied};
    cleanUp(m_checkout, record, decided ? &*decided : nullptr, revoker);
    return finish(record,
                  applied.isComplete && m_session.goesOn() && confirmResult(m_checkout, *decided, applied));
}

void ProjectRun::stop()
{
    m_session.stop();
    // A speculative plan has no lock to release and no state to save, so it does not wait for its commands.
    if (m_checkout.request.isSpeculative())
        QTimer::singleShot(std::chrono::seconds(1), &m_timerContext, [this] { stop(); });
}

int ProjectRun::finish(const RunRecord &record, bool ok)
{
    if (m_session.stopped())
        m_session.fail(tr("stopped"));
    returnAliases(m_checkout, record.decisions.aliases);
    m_summary = summaryOf(m_checkout, record);
    ok = report(record, ok);
    if (ok &&
        m_checkout.request.commit) // the commit holds the journal, and the summary then names the commit
        ok = report(record, commitRun(m_checkout, m_summary) == StageResult::Done);
    return m_session.finish(ok ? 0 : 1, m_summary.error, m_session.folder->file(u"summary.json"_s));
}

bool ProjectRun::report(const RunRecord &record, bool ok)
{
    const RunRequest &request = m_checkout.request;
    const auto &plans = record.applied.plans.roots;
    const bool isEmptyPlan = ok && request.stopsAtGate() && record.applied.waiting.isEmpty() &&
                             plans.size() == record.decisions.roots.size() &&
                             std::ranges::all_of(plans, &gate::PlanTerms::isEmpty);
    // The first plan after a switch from the Python program is a step of that switch.
    const bool isFirstPlan = meta::appliedRoots(m_checkout.meta()).isEmpty() &&
                             !lifecycle::deployedItems(m_checkout.meta()).isEmpty();
    if (!request.keepsMetaState() && !record.seen.isBehind && (!isEmptyPlan || isFirstPlan))
        ok = writeJournal(m_checkout, record, ok) == StageResult::Done && ok;
    writeSummary(m_checkout, m_summary, ok);
    return ok;
}

} // namespace csis::runs
