// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/placeholders.h"

#include "core/base/text.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis {
namespace {

// A placeholder uses Unicode's annotation characters around its parts. The first part is for Studio, and the
// second for a terminal. Any further ones are the arguments of a command.
constexpr QChar placeholderStart(0xfff9);
constexpr QChar placeholderSeparator(0xfffa);
constexpr QChar placeholderEnd(0xfffb);

QString placeholderOf(const QStringList &parts)
{
    return placeholderStart + parts.join(placeholderSeparator) + placeholderEnd;
}

// The last one to start has no other inside it.
QString fillPlaceholders(QString text, const std::function<QString(const QStringList &)> &fill)
{
    for (qsizetype start = text.lastIndexOf(placeholderStart); start >= 0;) {
        if (const qsizetype end = text.indexOf(placeholderEnd, start); end >= 0)
            text.replace(start, end - start + 1,
                         fill(text.sliced(start + 1, end - start - 1).split(placeholderSeparator)));
        start = start == 0 ? -1 : text.lastIndexOf(placeholderStart, start - 1);
    }
    return text;
}

} // namespace

QString mention(const Remedy &remedy)
{
    return placeholderOf(QStringList{remedy.title, {}} + remedy.arguments);
}

QString mentionCommand(const QStringList &arguments)
{
    return mention(Remedy::command(plainCommandLine(arguments), arguments));
}

QString byReader(const QString &inTerminal, const QString &inStudio)
{
    return placeholderOf({inStudio, inTerminal});
}

QString offering(const Advice &advice)
{
    QString commands;
    for (const Remedy &remedy : advice.remedies) {
        if (remedy.arguments.isEmpty())
            continue;
        const bool isCommand = remedy.kind == Remedy::Kind::Command || remedy.kind == Remedy::Kind::Bootstrap;
        commands +=
            u' ' + (isCommand ? u"%1: `%2`."_s.arg(remedy.title, mention(remedy))
                              : QCoreApplication::translate("csis", "%1: run again with %2.")
                                    .arg(remedy.title, plainCommandLine(remedy.arguments).section(u' ', 1)));
    }
    return commands.isEmpty() ? advice.sentence : advice.sentence + byReader(commands);
}

QString plainCommandLine(const QStringList &arguments)
{
    QString line = u"cs-image-system"_s;
    for (const QString &argument : arguments)
        line += u' ' + shellQuote(argument);
    return line;
}

bool hasPlaceholders(const QString &text)
{
    return text.contains(placeholderStart);
}

QString forStudio(QString text)
{
    return fillPlaceholders(std::move(text), [](const QStringList &parts) { return parts.first(); });
}

QString forTerminal(QString text, const std::function<QString(const QStringList &)> &commandLine)
{
    return fillPlaceholders(std::move(text), [&commandLine](const QStringList &parts) {
        return parts.size() > 2 ? commandLine(parts.sliced(2)) : parts.value(1);
    });
}

} // namespace csis
