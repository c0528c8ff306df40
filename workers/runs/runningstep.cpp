// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/runningstep.h"

#include "workers/providers/applyhost.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

RunningStep::RunningStep(PlannedStep step, Events &events, Console console,
                         const std::shared_ptr<const secrets::Opened> &opened, bool buffered)
    : m_step(std::move(step)), m_events(events), m_console(std::move(console)), m_out(opened), m_err(opened),
      m_advice(opened), m_progress(m_step.root), m_buffered(buffered)
{
    connect(&m_quiet, &QTimer::timeout, this, &RunningStep::reportSilence);
    connect(&m_process, &process::Process::finished, this, &RunningStep::finish);
    connect(&m_process, &process::Process::stopping, this, [this](process::StopStep how) {
        const QString name = process::stopStepName(how);
        m_events.send(events::Stopping{m_step.id, name});
        m_console.say(tr("Stopping %1: %2").arg(m_step.id, name));
        if (m_step.kind == events::StepKind::Apply && how == process::StopStep::Interrupt)
            m_console.say(tr("Waiting for the apply to save its state. Stopping again forces it to exit, "
                             "which can leave resources untracked."));
    });
}

void RunningStep::start(const QString &logPath, int quietMs, providers::ProviderReuse &reuse)
{
    m_log.setFileName(logPath);
    if (m_log.open(QIODevice::WriteOnly | QIODevice::Append)) { // each pass repeats the step
        m_log.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
        process::Command logged = m_step.process;
        for (QString &argument : logged.arguments) {
            if (argument.startsWith("-var="_L1)) // a variable can hold a secret
                argument = argument.section(u'=', 0, 1) + u"=..."_s;
        }
        m_log.write("$ " + logged.line().toUtf8() + "\n");
    }
    connect(&m_process, &process::Process::output, this,
            [this, quietMs](process::Stream stream, const QString &text) {
                m_silence.restart();
                m_quiet.start(quietMs);
                show(stream, (stream == process::Stream::Out ? m_out : m_err).take(text));
            });
    m_silence.start();
    m_quiet.start(quietMs);
    // An apply that is killed loses track of what it was creating, so only the user escalates a stop.
    if (m_step.kind == events::StepKind::Apply)
        m_process.setPatience(process::unlimitedPatience, process::unlimitedPatience);
    else if (m_step.isKilledOnStop)
        m_process.setPatience(process::noPatience, process::noPatience);
    m_advice.offerTo(m_step.process);
    m_process.start(reusingProvider(reuse));
}

process::Command RunningStep::reusingProvider(providers::ProviderReuse &reuse)
{
    process::Command command = m_step.process;
    const bool isApply = m_step.kind == events::StepKind::Apply;
    if (isApply && (reuse.allowsApplies() || m_step.onlyUpdates)) {
        const std::optional<process::Command> hosted = providers::hostedApply(command);
        if (hosted)
            m_log.write("# The provider is reused if possible.\n");
        return hosted.value_or(command);
    }
    Result<providers::Attachment> attachment = reuse.attach(command, command.program);
    if (attachment) {
        command.environment = m_attachment.emplace(std::move(*attachment)).environment();
        m_log.write("# The provider is reused.\n");
    } else if (attachment.error().id != "reuse.command"_L1 &&
               (isApply || m_step.kind == events::StepKind::Plan)) {
        m_log.write("# The provider is not reused: " + attachment.error().message.toUtf8() + '\n');
    }
    return command;
}

void RunningStep::stop()
{
    m_isStopping = true;
    m_process.stop();
}

bool RunningStep::restartWithoutReuse(const process::Outcome &outcome)
{
    const std::optional<providers::Attachment> attachment = std::exchange(m_attachment, std::nullopt);
    if (!attachment || outcome.ok() || m_isStopping)
        return false;
    const std::optional<Error> cause = attachment->failureCause();
    if (!cause)
        return false;
    show(process::Stream::Err,
         m_err.take(tr("Provider reuse failed: %1. Trying again without it.").arg(cause->message) + u'\n'));
    m_process.start(m_step.process);
    return true;
}

void RunningStep::show(process::Stream stream, const QString &text)
{
    if (text.isEmpty())
        return;
    m_log.write(text.toUtf8());
    const bool isOut = stream == process::Stream::Out;
    m_events.send(events::Output{m_step.id, isOut ? u"stdout"_s : u"stderr"_s, text});
    if (isOut && m_step.kind == events::StepKind::Apply) {
        for (const events::ResourceProgress &progress : m_progress.feed(text))
            m_events.send(progress);
    }
    if (m_buffered)
        m_buffer += text;
    else
        m_console.output(text);
}

void RunningStep::reportSilence()
{
    const qint64 seconds = m_silence.elapsed() / 1000;
    m_events.send(events::Quiet{m_step.id, seconds});
    m_console.say(tr("%1: no output for %2 s")
                      .arg(m_step.title.isEmpty() ? m_step.id : m_step.title + u" ("_s + m_step.id + u')')
                      .arg(seconds));
    m_quiet.setInterval(m_quiet.interval() * 2);
}

void RunningStep::finish(process::Outcome outcome)
{
    using enum process::Outcome::Kind;
    if (restartWithoutReuse(outcome))
        return;
    m_quiet.stop();
    show(process::Stream::Out, m_out.rest());
    show(process::Stream::Err, m_err.rest());
    if (!m_buffer.isEmpty())
        m_console.output(std::exchange(m_buffer, {}));
    for (const events::ResourceProgress &failed : m_progress.unfinished())
        m_events.send(failed);
    QString reason;
    if (outcome.kind == FailedToStart) {
        outcome.exitCode = 127;
        reason = outcome.message;
        m_console.say(reason);
    } else if (outcome.kind != Exited) {
        reason = outcome.kind == Stopped ? tr("stopped") : tr("ended by signal %1").arg(outcome.signal);
    }
    if (outcome.kind == Crashed || outcome.signal != 0)
        outcome.exitCode = 128 + outcome.signal;
    if (!reason.isEmpty())
        m_log.write(reason.toUtf8() + '\n');
    m_log.close();
    outcome.advice = m_advice.read();
    Q_EMIT finished(outcome, reason);
}

} // namespace csis::runs
