// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/runreport.h"

#include "core/base/plainmessage.h"
#include "core/lifecycle/recording.h"
#include "workers/files/atomic.h"
#include "workers/files/publicfiles.h"
#include "workers/pipeline/applyaudit.h"
#include "workers/process/hints.h"
#include "workers/runs/commit.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString summaryError(const RunSession &session)
{
    return session.error.isEmpty() ? QString()
                                   : process::hints().portable().fill(runErrorPrefix + session.error);
}

pending::RunResult resultOfRun(const Checkout &checkout, const RunRecord &record, bool ok)
{
    using enum pending::RunResult;
    if (!ok && checkout.session.stopped())
        return Stopped;
    if (!ok)
        return checkout.session.blocked                                    ? Blocked
               : checkout.session.declined && !checkout.session.stepFailed ? Declined
                                                                           : Failed;
    if (!checkout.request.plans())
        return Generated;
    // Without an apply key, a root module is only planned.
    const auto isDone = [&](const QString &root) { return record.applied.progress.roots.contains(root); };
    return checkout.request.applies() && (!record.applied.history.isEmpty() ||
                                          std::ranges::all_of(record.decisions.forecast.roots, isDone))
               ? Applied
               : Planned;
}

} // namespace

lifecycle::Summary requestedSummary(const Checkout &checkout)
{
    const RunRequest &request = checkout.request;
    lifecycle::Summary summary{.runId = checkout.session.id,
                               .requested = request.lifecycleNames(),
                               .dryRun = request.isDryRun(),
                               .overlays = request.overlays,
                               .undeclared = request.undeclare};
    for (const QString &name : std::as_const(summary.requested))
        summary.lifecycles.emplaceBack(name, u"not-run"_s);
    return summary;
}

lifecycle::Summary summaryOf(const Checkout &checkout, const RunRecord &record)
{
    lifecycle::Summary summary = requestedSummary(checkout);
    for (const lifecycle::Summary::Part &part : record.decisions.parts) {
        const qsizetype index = summary.requested.indexOf(part.lifecycle);
        (index < 0 ? summary.lifecycles.emplaceBack() : summary.lifecycles[index]) = part;
    }
    for (const QString &message : record.decisions.validationErrors)
        summary.validationErrors.append(process::hints().portable().fill(message));
    const QJsonObject counts = record.decisions.drift ? record.decisions.drift->counts() : QJsonObject();
    for (auto one = counts.begin(); one != counts.end(); ++one)
        summary.state.insert(one.key(), one->toInt());
    summary.bakePlan = record.decisions.bakePlan;
    summary.apply = record.applied.outcomes;
    summary.waiting = record.applied.waiting;
    return summary;
}

StageResult writeJournal(const Checkout &checkout, const RunRecord &record, bool ok)
{
    const QStringList requested = checkout.request.lifecycleNames();
    yaml::Record apply{yaml::Record::Map{}};
    for (const auto &[name, outcome] : record.applied.outcomes.asKeyValueRange())
        apply.set(name, lifecycle::outcomeName(outcome));
    yaml::Record entry{yaml::Record::Map{}};
    entry.set(u"run"_s, checkout.session.id);
    entry.set(u"requested"_s, yaml::Record::List(requested.begin(), requested.end()));
    entry.set(u"dry_run"_s, checkout.request.isDryRun());
    entry.set(u"ok"_s, ok);
    entry.set(u"apply"_s, apply);
    if (checkout.request.applies())
        pending::describeRun(
            entry, resultOfRun(checkout, record, ok),
            originOf(checkout, record.seen, record.decisions.options),
            accountApplies(checkout.session, record.decisions.forecast, record.applied.progress) +
                record.applied.history);
    else
        pending::describeRun(entry, resultOfRun(checkout, record, ok), std::nullopt, {});
    entry.set(u"error"_s, checkout.session.error.isEmpty() ? yaml::Record()
                                                           : yaml::Record(summaryError(checkout.session)));
    const Result<void> added = checkout.takeRecords().and_then([&](const RecordStore &store) {
        const QByteArray journal = yaml::writeRecord(meta::withRun(store.read().state.runs, entry));
        return checkout.writeRecords(store, {{u"runs.yaml"_s, journal}});
    });
    if (added)
        return StageResult::Done;
    checkout.session.console.say(added.error().message);
    return checkout.session.fail(
        tr("the run could not be added to meta-state/runs.yaml: %1").arg(added.error().message));
}

void writeSummary(const Checkout &checkout, lifecycle::Summary &summary, bool ok)
{
    summary.error = summaryError(checkout.session);
    summary.ok = ok;
    const QByteArray text = lifecycle::encodeSummary(summary);
    if (const auto written = checkout.session.folder->write(u"summary.json"_s, text); !written)
        checkout.session.console.say(written.error().message);
    if (const QDir generated(checkout.path(checkout.emitted().settings.generationDirectory));
        generated.exists()) {
        if (const auto written = files::replaceFile(generated.filePath(u"run-summary.json"_s), text);
            !written)
            checkout.session.console.say(written.error().message);
    }
}

StageResult commitRun(const Checkout &checkout, lifecycle::Summary &summary)
{
    const QString &generated = checkout.emitted().settings.generationDirectory;
    if (checkout.session.opened) {
        if (const auto clean =
                files::guardPlaintext(checkout.request.root, generated, checkout.session.opened->hidden);
            !clean)
            return checkout.session.fail(clean.error());
    }
    QStringList body;
    for (const auto &[name, outcome] : summary.apply.asKeyValueRange())
        body.append(name + u": "_s + lifecycle::outcomeName(outcome));
    const QString message =
        commitMessage(checkout.session.id, summary.requested, checkout.request.isDryRun(), body);
    const QStringList folders{generated, u"meta-state"_s};
    const Result<CommitAnswer> answer =
        commitFolders({checkout.request.root, folders, checkout.session.folder->path(), message,
                       QProcessEnvironment::systemEnvironment()});
    if (!answer)
        return checkout.session.fail(answer.error());
    std::ranges::for_each(answer->notes, checkout.session.console.say);
    if (!answer->commit.isEmpty() && committedConfiguration(checkout.tree()).isEmpty())
        checkout.session.warn(Notice::Uncommitted,
                              tr("The configuration has uncommitted changes. Commit and share them, "
                                 "or your colleagues will lack them."));
    summary.metaStateCommit = answer->commit;
    return StageResult::Done;
}

} // namespace csis::runs
