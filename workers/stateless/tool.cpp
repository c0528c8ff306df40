// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/tool.h"

#include "core/base/jsonnumbers.h"

#include <QEventLoop>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int showTimeout = 600000; // a large plan takes its time

// What the tool says when a provider did not come up, or went away.
bool lacksProvider(const QString &said)
{
    static const QStringList words{u"waiting for plugin to start"_s, u"Plugin did not respond"_s, u"Unrecognized remote plugin message"_s};
    return std::ranges::any_of(words, [&said](const QString &one) { return said.contains(one); });
}

} // namespace

Tool::Tool(QString program, QProcessEnvironment environment, QString folder)
    : m_program(std::move(program)), m_environment(std::move(environment)), m_folder(std::move(folder))
{
}

process::Command Tool::command(const QStringList &arguments) const
{
    process::Command command;
    command.program = m_program;
    command.arguments = arguments;
    command.folder = m_folder;
    command.environment = m_environment;
    return command;
}

Tool::Ended Tool::run(const QStringList &arguments, const std::function<void(const QString &)> &show)
{
    Ended ended;
    m_providers.run(command(arguments), [&](const process::Command &one) { return (ended = runOnce(one, show)).ok(); });
    return ended;
}

Tool::Ended Tool::runOnce(const process::Command &command, const std::function<void(const QString &)> &show)
{
    Ended ended;
    if (m_stopped) {
        ended.outcome.kind = process::Outcome::Kind::Stopped;
        return ended;
    }
    QEventLoop loop;
    const auto printed = connect(&m_process, &process::Process::output, this, [&](process::Stream, const QString &text) {
        ended.said += text;
        if (show)
            show(text);
    });
    const auto finished = connect(&m_process, &process::Process::finished, &loop, [&](const process::Outcome &outcome) {
        ended.outcome = outcome;
        loop.quit();
    });
    // An apply that is killed loses track of what it was creating, so only the user escalates a stop.
    if (command.arguments.startsWith(u"apply"_s))
        m_process.setPatience(process::unlimitedPatience, process::unlimitedPatience);
    m_process.start(command);
    loop.exec();
    disconnect(printed);
    disconnect(finished);
    return ended;
}

Tool::Ended Tool::ask(const QStringList &arguments)
{
    Ended ended = run(arguments);
    return ended.ok() || !lacksProvider(ended.said) ? ended : run(arguments);
}

Result<QByteArray> Tool::plan(const QString &file) const
{
    const auto shown = [&] { return m_providers.output(command({u"show"_s, u"-json"_s, file}), showTimeout, u"stateless.tool"_s); };
    const Result<QByteArray> json = shown();
    return json || !lacksProvider(json.error().message) ? json : shown();
}

Result<QJsonValue> Tool::evaluate(const QByteArray &expression, const QStringList &arguments) const
{
    // Base64 avoids the console's own quoting.
    const QByteArray input = "nonsensitive(sensitive(base64encode(jsonencode([" + expression + "]))))\n";
    Result<process::Captured> console;
    m_providers.run(command(QStringList{u"console"_s, u"-no-color"_s} + arguments), [&](const process::Command &one) {
        console = process::capture(one, showTimeout, {}, input);
        return console && console->exitCode == 0;
    });
    if (!console)
        return std::unexpected(console.error());
    for (const QByteArray &line : console->out.split('\n')) {
        if (const QJsonDocument json = readStateJson(QByteArray::fromBase64(line)); line.startsWith('"') && json.isArray())
            return json[0];
    }
    return failure(u"stateless.tool"_s, QString::fromUtf8(console->err).trimmed());
}

void Tool::stop()
{
    m_stopped = true;
    m_process.stop();
}

} // namespace csis::stateless
