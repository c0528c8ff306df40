// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/pendingreports.h"

#include "core/review/changetext.h"
#include "core/review/forecaster.h"
#include "workers/cloud/pricelist.h"
#include "workers/instances/instanceupdater.h"
#include "workers/pipeline/reviewfile.h"

namespace csis::runs {
namespace {

review::PendingChanges pendingIn(const RunContext &context, const LaunchScripts &scripts = {})
{
    const lifecycle::RunOptions options = context.options();
    return review::pendingChanges(*context.emitted, context.tree.meta,
                                  {&options, context.isStopped, scripts.byId});
}

} // namespace

void sendForecast(RunContext &context)
{
    context.forecast = review::forecastOf(pendingIn(context), *context.emitted, context.tree.meta,
                                          context.plannedRoots, cloud::cachedPrices());
    for (const QString &root : std::as_const(context.plannedRoots))
        context.forecastDigests.insert(root, forecastDigest(context, root));
    context.events.send(context.forecast);
}

void reportRemaining(const RunContext &context)
{
    const LaunchScripts scripts =
        context.request.plans() && !context.stopped()
            ? readLaunchScripts(*context.emitted, context.tree.meta, context.target.environment)
            : LaunchScripts();
    const review::PendingChanges pending = pendingIn(context, scripts);
    for (const QString &sentence : scripts.problems)
        context.note(Notice::InstanceUnread, sentence);
    // A plan has these in its summary, and an apply in what is left.
    for (const QString &sentence : pending.insideNotes()) {
        events::Note note = events::makeNote(Notice::PendingInside, sentence);
        note.isDetail = !context.plannedRoots.isEmpty();
        context.sendNote(note);
    }
    if (!context.request.applies() || context.plannedRoots.isEmpty() || context.request.isShutdown)
        return;
    review::ApplyProgress progress = context.progress;
    progress.hasFailed = !context.error.isEmpty() || context.stopped();
    const events::Remaining remaining = review::remainingOf(pending, context.tree.meta, progress);
    // A plan may have held more than the list, such as the repair of a change made in AWS.
    const bool isComplete =
        !progress.hasFailed && std::ranges::all_of(context.plannedRoots, [&](const QString &root) {
            return progress.roots.contains(root);
        });
    if (remaining.isEmpty() && !isComplete)
        return;
    // An empty list tells readers of the events that everything is in effect.
    if (!remaining.isEmpty() || events::meaningOf(context.notes) == events::Note::Meaning::Nothing)
        context.events.send(remaining);
    for (const QString &line : review::ChangeText::conclusion(remaining, context.notes))
        context.console.detail(line);
}

} // namespace csis::runs
