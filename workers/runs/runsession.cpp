// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/runsession.h"

#include "core/base/remedies.h"
#include "core/lifecycle/rootname.h"
#include "core/terraform/gated.h"
#include "workers/files/diskfiles.h"
#include "workers/process/bundle.h"
#include "workers/runs/say.h"
#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::runs {

void RunSession::start(RunFolder runFolder, events::RunStarted started)
{
    clock.start();
    settings = started.options;
    folder = std::make_unique<RunFolder>(std::move(runFolder));
    events.setRun(id);
    if (Result<EventSink> file = fileSink(folder->file(u"events.jsonl"_s)))
        events.add(std::move(*file));
    runner = std::make_unique<StepRunner>(events, *folder, console);
    runner->setOpened(opened);
    runner->providers().allowApplies(started.target.kind == targetName(Target::Sandbox));
    started.folder = folder->path();
    started.pid = QCoreApplication::applicationPid();
    events.send(started);
}

int RunSession::finish(int exitCode, const QString &summaryError, const QString &summaryPath)
{
    using enum events::RunVerdict;
    const events::RunVerdict verdict = exitCode == 0 ? Ok : stopped() ? Stopped : blocked ? Refused : Failed;
    events.send(events::RunFinished{verdict, exitCode, verdict == Failed && declined && !stepFailed,
                                    clock.elapsed(), summaryError.isEmpty() ? conceal(error) : summaryError,
                                    conceal(error), summaryPath, concealAdvice(advice)});
    return exitCode;
}

void RunSession::stop()
{
    ++stopsAsked;
    stopSource.request_stop();
    if (runner)
        runner->stop();
    if (answers)
        answers->cancel();
    if (stopWork)
        stopWork();
}

StageResult RunSession::fail(const QString &message)
{
    if (error.isEmpty())
        error = message;
    return stopped() ? StageResult::Stopped : blocked ? StageResult::Blocked : StageResult::Failed;
}

StageResult RunSession::report(const QString &message)
{
    if (!returnsError)
        console.sayReason(errorPrefix + message);
    return fail(message);
}

StageResult RunSession::fail(const Error &cause)
{
    if (error.isEmpty())
        advice = adviceOf(cause);
    return fail(cause.message);
}

StageResult RunSession::report(const Error &cause)
{
    if (!returnsError)
        console.sayReason(errorPrefix + cause.message);
    return fail(cause);
}

StageResult RunSession::block(const gate::Block &reason)
{
    blocked = true;
    events.send(events::Blocked{reason});
    console.sayReason(reason.message);
    return fail(reason.message);
}

bool RunSession::ask(const events::Ask &question) const
{
    using enum events::Answer::Choice;
    events.send(question);
    const bool yes = answers && answers->approves(question.id, question.digest);
    events.send(events::Answer{question.id, question.root, yes ? Yes : No});
    return yes;
}

bool RunSession::askForName(const QString &question, const QString &prompt, const QString &name) const
{
    using enum events::Answer::Choice;
    events.send(events::Ask{.id = question, .prompt = conceal(prompt), .name = conceal(name)});
    const bool matches = answers && answers->line().value_or(QByteArray()).trimmed() == name.toUtf8();
    events.send(events::Answer{question, {}, matches ? Yes : No});
    return matches;
}

Advice RunSession::concealAdvice(Advice clear) const
{
    return concealedAdvice(std::move(clear), std::bind_front(&RunSession::conceal, this));
}

void RunSession::noteDetail(Notice kind, const QString &text, const events::NoticeFacts &facts) const
{
    events::Note detail = events::makeNote(kind, text, facts);
    detail.isDetail = true;
    sendNote(detail);
}

void RunSession::sendNote(events::Note note) const
{
    note.message = conceal(note.message);
    note.item.name = conceal(note.item.name);
    note.advice = concealAdvice(note.advice);
    for (QString &value : note.arguments)
        value = conceal(value);
    notes.append(note);
    note.isDetail ? console.detail(note.message) : console.say(note.message);
    events.send(note);
}

Result<void> checkUnedited(const LoadedTree &tree, const QStringList &overlays, const QString &root)
{
    const QString project = tree.configuration->root;
    const Result<config::SourceTree> now = config::readTree(files::DiskFiles(), project, overlays);
    if (now && now->digest() == config::SourceTree{project, tree.texts, {}}.digest())
        return {};
    return failure(u"run.stale"_s,
                   tr("%1 is not applied: the configuration changed after it was planned. Plan again.")
                       .arg(lifecycle::shownName(*tree.configuration, root)));
}

process::Command stepCommand(const lifecycle::Step &step, const QString &folder,
                             const QProcessEnvironment &environment)
{
    return {step.program == terraform::systemProgram() ? process::ownProgram() : step.program, step.arguments,
            folder, environment};
}

} // namespace csis::runs
