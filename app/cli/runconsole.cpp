// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/runconsole.h"

#include "app/cli/console.h"
#include "app/cli/jsonoutput.h"

#include <QRegularExpression>
#include <unistd.h>

namespace csis::cli {

QString eventsConflict(const QString &destination, const GlobalOptions &global)
{
    return destination == u"-" && global.json
               ? tr("--json and --events - both use standard output. Write the events to a file.")
               : QString();
}

QString yesNoPrompt(const QString &question)
{
    return question + QStringLiteral(" [y/N]");
}

bool confirm(const QString &question)
{
    RunConsole console;
    console.answers.acceptShortAnswers();
    complainRaw(yesNoPrompt(question) + u' ');
    return console.answers.approves({}, {});
}

RunConsole::~RunConsole()
{
    process::reapAll(2000);
}

bool RunConsole::open(const QString &destination)
{
    m_printsEvents = destination == u"-";
    if (m_printsEvents)
        JsonOutput::instance().disable();
    if (destination.isEmpty())
        return true;
    const Result<runs::EventSink> sink =
        m_printsEvents ? runs::lineSink(STDOUT_FILENO) : runs::fileSink(destination);
    if (sink)
        events.add(*sink);
    else
        complain(sink.error().message);
    return sink.has_value();
}

runs::Channels RunConsole::channels()
{
    if (::isatty(STDERR_FILENO) && qEnvironmentVariableIsEmpty("NO_COLOR"))
        return {events, {complain, complainRaw}, &answers};
    // A color code can be split between two pieces of output.
    const auto withoutColors = [unfinished = QString()](const QString &piece) mutable {
        static const QRegularExpression code(QStringLiteral(R"(\x1b\[[\d;]*m)"));
        static const QRegularExpression start(QStringLiteral(R"(\x1b(\[[\d;]*)?\z)"));
        const QString text = QString(unfinished + piece).remove(code);
        unfinished = start.match(text).captured();
        complainRaw(text.chopped(unfinished.size()));
    };
    return {events, {complain, withoutColors}, &answers};
}

void RunConsole::onStop(const std::function<void()> &stop)
{
    QObject::connect(&m_signals.emplace(), &process::StopSignals::arrived, &answers, stop);
}

} // namespace csis::cli
