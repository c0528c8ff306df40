// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/planandapply.h"

#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/rootscheduler.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

void listCommands(const RunSession &session, const QList<PlannedRoot> &roots, const QString &lifecycle)
{
    for (const PlannedRoot &planned : roots) {
        for (const PlannedStep &step : planned.deferred.steps) {
            if (step.lifecycle == lifecycle)
                session.console.say(
                    u"[DRY RUN] %1/%2: would execute %3"_s.arg(lifecycle, step.phase, step.process.line()));
        }
    }
}

// Enters the outcome of each lifecycle, and fails the run if one has failed.
StageResult concludeLifecycles(const Checkout &checkout, const Decided &decided,
                               const RootScheduler &scheduler,
                               QMap<QString, lifecycle::ApplyOutcome> &outcomes)
{
    using enum lifecycle::ApplyOutcome;
    using Status = RootRun::Status;
    bool ok = !scheduler.isHeldUp();
    for (const lifecycle::Lifecycle one : lifecycle::allLifecycles()) {
        if (!ok && checkout.request.applies() && !outcomes.isEmpty() &&
            !scheduler.reached(u"instance-image"_s))
            break;
        const QString name = lifecycle::lifecycleName(one);
        lifecycle::ApplyOutcome &outcome = outcomes[name] = NotAttempted;
        if (!checkout.request.plans() && !checkout.request.listsCommands())
            continue;
        const bool hasScript = std::ranges::any_of(decided.parts, [&](const lifecycle::Summary::Part &part) {
            return part.lifecycle == name && !part.runnerScript.isEmpty();
        });
        if (!checkout.request.lifecycles.contains(one)) {
            const QString script =
                checkout.path(checkout.emitted().settings.generationDirectory + u"/%1/run-%1.sh"_s.arg(name));
            outcome = QFile::exists(script) ? StaleScriptSkipped : NoScript;
            if (outcome == StaleScriptSkipped)
                checkout.session.console.detail(
                    tr("%1 is left over from an earlier run and is not executed").arg(script));
        } else if (!hasScript) {
            outcome = NoScript;
        } else if (checkout.request.listsCommands()) {
            outcome = DryRun;
            listCommands(checkout.session, decided.roots, name);
        } else {
            const auto has = [&](Status status) { return scheduler.has(status, name); };
            const bool failed = has(Status::Failed) || has(Status::Refused) || has(Status::Declined);
            if (checkout.request.applies() && scheduler.reached(name))
                outcome = failed || has(Status::Skipped) ? Failed : Executed;
            ok = ok && !failed;
            if (failed && !checkout.session.stopped())
                checkout.session.fail(checkout.request.applies()
                                          ? tr("Apply failed for lifecycle %1").arg(name)
                                          : tr("The gate was not passed in lifecycle %1").arg(name));
        }
    }
    return ok ? StageResult::Done : checkout.session.fail(QString());
}

} // namespace

Applied planAndApply(Checkout &checkout, const Decided &decided, AccessRevoker &revoker)
{
    RunSession &session = checkout.session;
    Applied applied{.progress = decided.settled,
                    .lacksStateBucket = decided.observed.lacksStateBucket,
                    .plans = {.uuid = decided.observed.newUuid}};
    revoker.addForecast(applied.plans);
    Approvals approvals(checkout, decided, applied, revoker);
    RootScheduler scheduler(checkout, decided, applied, approvals);
    const bool hasWork = hasWorkToPlan(checkout.request, decided.observed);
    if (hasWork)
        scheduler.run();
    const StageResult result = hasWork || !checkout.request.plans()
                                   ? concludeLifecycles(checkout, decided, scheduler, applied.outcomes)
                                   : StageResult::Done;
    applied.isComplete = session.goesOn(result) && decided.lateBlocks.isEmpty() &&
                         session.goesOn(runBuildLifecycles(checkout, approvals, applied));
    return applied;
}

} // namespace csis::runs
