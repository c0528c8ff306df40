// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/runconsole.h"

#include "app/cli/console.h"

#include <unistd.h>

namespace csis::cli {

QString eventsConflict(const QString &destination, const GlobalOptions &global)
{
    return destination == u"-" && global.json
               ? tr("--json and --events - both use standard output. Write the events to a file.")
               : QString();
}

bool confirm(const QString &question)
{
    RunConsole console;
    console.answers.acceptShortAnswers();
    complainRaw(question + QStringLiteral(" [y/N] "));
    return console.answers.approves({}, {});
}

RunConsole::~RunConsole()
{
    process::reapAll(2000);
}

bool RunConsole::open(const QString &destination)
{
    m_printsEvents = destination == u"-";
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
    return {events, {complain, complainRaw}, &answers};
}

void RunConsole::onStop(const std::function<void()> &stop)
{
    QObject::connect(&m_signals.emplace(), &process::StopSignals::arrived, &answers, stop);
}

} // namespace csis::cli
