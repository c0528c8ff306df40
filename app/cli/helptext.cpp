// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/helptext.h"

#include "app/cli/usagecheck.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// In the order in which a new user needs them.
constexpr std::array dailyCommands{"init",  "validate", "plan", "apply", "status", "connect",
                                   "start", "stop",     "cost", "drift", "remove", "destroy"};

QString helpRow(const QString &name, const QString &text, qsizetype width)
{
    return u"  %1  %2\n"_s.arg(name.leftJustified(width), text);
}

QString helpHeader()
{
    return QString::fromLatin1(programSummary) +
           u"\nUsage: cs-image-system [OPTIONS] COMMAND [ARGUMENTS]\n"_s;
}

} // namespace

QString shortHelp(const DeclaredCommands &commands)
{
    QString text = helpHeader() + u'\n';
    for (const std::string_view name : dailyCommands) {
        const auto found = std::ranges::find(commands, name, &DeclaredCommand::name);
        text += helpRow(QString::fromLatin1(name), QString::fromUtf8(found->summary()), 8);
    }
    return text + uR"(
Try it in a local AWS emulator, without an account:
  cs-image-system init my-project --from minimal
  cs-image-system --root-dir my-project apply --target sandbox

'cs-image-system COMMAND --help' shows the options of a command.
'cs-image-system --help-all' lists every command and the global options.
)"_s;
}

QString fullHelp(const DeclaredCommands &commands, const OptionSet &globalOptions)
{
    constexpr qsizetype width = 24;
    QString text = helpHeader() + u"\nGlobal options:\n"_s;
    for (const Option &option : globalOptions.all())
        text += helpRow(optionUsage(option), QString::fromUtf8(option.help), width);
    text += helpRow(u"-h, --help, --help-all"_s, u"Print help"_s, width);
    text += helpRow(u"--version"_s, u"Print the version"_s, width);
    for (std::size_t group = 0; group < groupHeadings.size(); ++group) {
        text += u"\n%1:\n"_s.arg(QLatin1StringView(groupHeadings.at(group)));
        for (const DeclaredCommand &one : commands) {
            if (one.info.group == static_cast<CommandGroup>(group))
                text += helpRow(QString::fromLatin1(one.name()),
                                one.alias ? aliasText(*one.alias) : QString::fromUtf8(one.summary()), width);
        }
    }
    return text + u"\nRun 'cs-image-system COMMAND [ACTION] --help' for the options of a command.\n"_s;
}

QString helpFooter(const DeclaredCommand &declared)
{
    const CommandInfo &info = declared.info;
    const Action *action = declared.action();
    QString text;
    if (!action) {
        text += u"Actions:\n"_s;
        for (const Action &one : info.actions)
            text += helpRow(QString::fromLatin1(one.name), QString::fromUtf8(one.summary), 26);
        text += u"\nRun 'cs-image-system %1 ACTION --help' for the options of an action."_s.arg(
            QLatin1StringView(info.name));
    } else {
        if (declared.alias)
            text += aliasText(*declared.alias) + u'\n';
        if (action->globals.used != 0)
            text += u"Global options: %1\n"_s.arg(globalOptionNames(action->globals.used).join(u", "_s));
        text += u"--dry-run: "_s + dryRunText(action->dryRun);
    }
    QStringList examples = examplesOf(info);
    if (action && info.hasActions())
        examples.removeIf([action](const QString &line) {
            return line.section(u' ', 2, 2) != QLatin1StringView(action->name);
        });
    return examples.isEmpty() ? text : text + u"\n\nExamples:\n"_s + examples.join(u'\n');
}

QString optionUsage(const Option &option)
{
    const QString names = QString::fromLatin1(option.name).remove(u'!').replace(u',', u", "_s);
    if (std::holds_alternative<bool *>(option.value))
        return names;
    const QString repeated = std::holds_alternative<QStringList *>(option.value) ? u"..."_s : QString();
    if (!names.startsWith(u'-'))
        return names.toUpper() + repeated;
    if (!option.choices.isEmpty())
        return names + u' ' + option.choices.join(u'|');
    return names + (std::holds_alternative<int *>(option.value) ? u" N"_s : u" VALUE"_s) + repeated;
}

QString dryRunText(const DryRun &dryRun)
{
    if (!dryRun.isRejected)
        return dryRun.text.isEmpty() ? u"Makes no difference."_s : dryRun.text;
    if (dryRun.option.empty())
        return u"Not supported. "_s + dryRun.text;
    return u"Not supported with %1. %2"_s.arg(QString::fromLatin1(dryRun.option), dryRun.text);
}

QString aliasText(const Alias &alias)
{
    const QString words = QString::fromLatin1(alias.command) + u' ' + QString::fromLatin1(alias.action);
    return u"Same as '%1'"_s.arg(words.trimmed());
}

QStringList examplesOf(const CommandInfo &info)
{
    QStringList lines = QString::fromUtf8(info.examples).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines)
        line.prepend(u"cs-image-system "_s);
    return lines;
}

} // namespace csis::cli
