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

QString summaryError(const RunContext &run)
{
    return run.error.isEmpty() ? QString() : process::hints().portable().fill(runErrorPrefix + run.error);
}

pending::RunResult resultOfRun(const RunContext &run, bool ok)
{
    using enum pending::RunResult;
    if (!ok && run.stopped())
        return Stopped;
    if (!ok)
        return run.blocked ? Blocked : run.declined && !run.stepFailed ? Declined : Failed;
    if (!run.request.plans())
        return Generated;
    // Without an apply key, a root module is only planned.
    const auto isDone = [&](const QString &root) { return run.progress.roots.contains(root); };
    return run.request.applies() && (!run.applies.isEmpty() || std::ranges::all_of(run.plannedRoots, isDone))
               ? Applied
               : Planned;
}

} // namespace

StageResult writeJournal(RunContext &run, bool ok)
{
    yaml::Record apply{yaml::Record::Map{}};
    for (const auto &[name, outcome] : run.summary.apply.asKeyValueRange())
        apply.set(name, lifecycle::outcomeName(outcome));
    yaml::Record entry{yaml::Record::Map{}};
    entry.set(u"run"_s, run.id);
    entry.set(u"requested"_s, yaml::Record::List(run.summary.requested.begin(), run.summary.requested.end()));
    entry.set(u"dry_run"_s, run.summary.dryRun);
    entry.set(u"ok"_s, ok);
    entry.set(u"apply"_s, apply);
    if (run.request.applies())
        pending::describeRun(entry, resultOfRun(run, ok), originOf(run), accountApplies(run) + run.applies);
    else
        pending::describeRun(entry, resultOfRun(run, ok), std::nullopt, {});
    entry.set(u"error"_s, run.error.isEmpty() ? yaml::Record() : yaml::Record(summaryError(run)));
    const Result<void> added = run.takeRecords().and_then([&](const RecordStore &store) {
        const QByteArray journal = yaml::writeRecord(meta::withRun(store.read().state.runs, entry));
        return run.writeRecords(store, {{u"runs.yaml"_s, journal}});
    });
    if (added)
        return StageResult::Done;
    run.console.say(added.error().message);
    return run.fail(tr("the run could not be added to meta-state/runs.yaml: %1").arg(added.error().message));
}

void writeSummary(RunContext &run, bool ok)
{
    run.summary.error = summaryError(run);
    run.summary.ok = ok;
    for (QString &message : run.summary.validationErrors)
        message = process::hints().portable().fill(message);
    const QByteArray text = lifecycle::encodeSummary(run.summary);
    if (const auto written = run.folder->write(u"summary.json"_s, text); !written)
        run.console.say(written.error().message);
    if (const QDir generated(run.path(run.emitted->settings.generationDirectory)); generated.exists()) {
        if (const auto written = files::replaceFile(generated.filePath(u"run-summary.json"_s), text);
            !written)
            run.console.say(written.error().message);
    }
}

StageResult commitRun(RunContext &run)
{
    const QString &generated = run.emitted->settings.generationDirectory;
    if (run.opened) {
        if (const auto clean = files::guardPlaintext(run.request.root, generated, run.opened->hidden); !clean)
            return run.fail(clean.error());
    }
    QStringList body;
    for (const auto &[name, outcome] : run.summary.apply.asKeyValueRange())
        body.append(name + u": "_s + lifecycle::outcomeName(outcome));
    const QString message = commitMessage(run.id, run.summary.requested, run.request.isDryRun(), body);
    const QStringList folders{generated, u"meta-state"_s};
    const Result<CommitAnswer> answer = commitFolders(
        {run.request.root, folders, run.folder->path(), message, QProcessEnvironment::systemEnvironment()});
    if (!answer)
        return run.fail(answer.error());
    std::ranges::for_each(answer->notes, run.console.say);
    if (!answer->commit.isEmpty() && committedConfiguration(run.tree).isEmpty())
        run.warn(Notice::Uncommitted, tr("The configuration has uncommitted changes. Commit and share them, "
                                         "or your colleagues will lack them."));
    run.summary.metaStateCommit = answer->commit;
    return StageResult::Done;
}

} // namespace csis::runs
