// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/pastrun.h"

#include "core/events/codec.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

constexpr qsizetype mostLooked = 5; // older runs say little of how long the next one takes

struct PastRunReader {
    PastRun run;

    void take(const events::RunStarted &started)
    {
        run.kind = started.kind;
        run.lifecycles = started.lifecycles;
        run.target = started.target.kind;
        run.options = started.options;
        run.folder = started.folder;
        run.pid = started.pid;
    }
    void take(const events::StepsPlanned &planned)
    {
        for (const events::Step &step : planned.steps)
            run.steps.append({step.id, step.title, step.lifecycle, step.root});
    }
    void take(const events::StepFinished &finished)
    {
        const auto known = std::ranges::find(run.steps, finished.step, &PastStep::id);
        PastStep &step = known != run.steps.end() ? *known : run.steps.emplace_back(finished.step, finished.step);
        step.skipped = finished.skipped.has_value();
        step.exit = finished.exit.value_or(0);
        if (finished.duration)
            step.seconds = double(*finished.duration) / 1000;
    }
    void take(const events::ResourceProgress &) { run.hasApplied = true; }
    void take(const events::Forecast &forecast) { run.changes = forecast.items; }
    void take(const events::Remaining &remaining) { run.remaining = remaining; }
    void take(const events::Ask &ask) { run.isShutdown |= ask.id == events::Ask::shutdown; }
    void take(const events::Plan &plan) { run.plans.insert(plan.root, plan.counts); }
    void take(const events::Gate &gate) { run.gates.insert(gate.root, gate::outcomeName(gate.verdict)); }
    void take(const events::RunFinished &finished)
    {
        const bool cancelled = finished.cancelled == true && finished.verdict != events::RunVerdict::Refused;
        run.verdict = cancelled ? u"cancelled"_s : events::verdictName(finished.verdict);
        run.seconds = double(finished.duration.value_or(0)) / 1000;
    }
};

} // namespace

std::optional<PastRun> readPastRun(QByteArrayView lines)
{
    PastRunReader reader;
    for (const events::Event &event : events::Decoder(events::Decoder::WithoutOutput).feed(lines.toByteArray() + '\n')) {
        if (event.as<events::RunStarted>()) {
            reader.run.id = event.run;
            reader.run.started = QDateTime::fromString(event.time, Qt::ISODateWithMs);
        }
        events::deliver(event, reader);
    }
    return reader.run.id.isEmpty() ? std::nullopt : std::optional(reader.run);
}

QHash<QString, double> expectedSteps(const QList<PastRun> &runs, bool dryRun, const QString &target)
{
    QHash<QString, QList<double>> seen;
    qsizetype looked = 0;
    for (const PastRun &run : runs) {
        if (run.options.isDryRun() != dryRun || run.target != target || run.going)
            continue;
        if (++looked > mostLooked)
            break;
        for (const PastStep &step : run.steps) {
            if (step.seconds >= 0 && step.exit == 0 && !step.skipped)
                seen[step.id].append(step.seconds);
        }
    }
    QHash<QString, double> expected;
    for (auto it = seen.begin(); it != seen.end(); ++it) {
        std::ranges::sort(*it);
        expected.insert(it.key(), it->at(it->size() / 2));
    }
    return expected;
}

QList<StepPair> compareRuns(const PastRun &before, const PastRun &after)
{
    QList<StepPair> pairs;
    QHash<QString, qsizetype> at;
    for (const PastStep &step : after.steps) {
        at.insert(step.id, pairs.size());
        pairs.append({step.id, step.title, std::nullopt, step});
    }
    for (const PastStep &step : before.steps) {
        if (const auto known = at.constFind(step.id); known != at.cend())
            pairs[*known].before = step;
        else
            pairs.append({step.id, step.title, step, std::nullopt});
    }
    return pairs;
}

} // namespace csis::desk
