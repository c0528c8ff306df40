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

QString wrappedRow(const QString &name, const QString &text)
{
    constexpr qsizetype indent = 27;
    constexpr qsizetype width = 80;
    QStringList lines{u"  %1 "_s.arg(name).leftJustified(indent)};
    if (lines.last().size() > indent)
        lines = {u"  "_s + name, QString(indent, u' ')};
    for (const QString &word : text.split(u' ')) {
        if (lines.last().size() + word.size() >= width)
            lines.append(QString(indent, u' '));
        lines.last() += u' ' + word;
    }
    return lines.join(u'\n') + u'\n';
}

bool isShown(const Option &option, const Action *action)
{
    const std::string_view name = option.name;
    return !action || (name != "action" && isUsedBy(option, *action) &&
                       (name != "--target" || (action->globals.used & Globals::Target) != 0));
}

QString typedCommand(const Alias &alias)
{
    return u"%1 %2"_s.arg(QLatin1StringView(alias.command), QLatin1StringView(alias.action)).trimmed();
}

QString helpFooter(const DeclaredCommand &declared)
{
    const CommandInfo &info = declared.info;
    const Action *action = declared.action();
    QString text;
    if (!action) {
        text += u"Actions:\n"_s;
        for (const Action &one : info.actions)
            text += wrappedRow(QString::fromLatin1(one.name), QString::fromUtf8(one.summary));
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
    if (declared.alias)
        examples.replaceInStrings(typedCommand(*declared.alias), QLatin1StringView(declared.alias->name));
    return examples.isEmpty() ? text : text + u"\n\nExamples:\n  "_s + examples.join(u"\n  "_s);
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

'cs-image-system help COMMAND' shows the options of a command.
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

QString commandHelp(const DeclaredCommand &declared)
{
    const Action *action = declared.action();
    QString arguments;
    QString options;
    for (const Option &option : declared.options.all()) {
        const std::string_view name = option.name;
        if (name == "action" || !isShown(option, action))
            continue;
        const QString row = wrappedRow(optionUsage(option), QString::fromUtf8(option.help));
        if (name == "--yes")
            options.prepend(row);
        else
            (option.isPositional() ? arguments : options) += row;
    }
    const QStringList usage = QStringList{typedName(declared), u"[OPTIONS]"_s} + synopsisWords(declared);
    QString text = u"%1\nUsage: cs-image-system %2\n"_s.arg(
        QString::fromUtf8(action ? action->summary : declared.summary()), usage.join(u' '));
    if (!arguments.isEmpty())
        text += u"\nArguments:\n"_s + arguments;
    if (!options.isEmpty())
        text += u"\nOptions:\n"_s + options;
    return text + u'\n' + helpFooter(declared) + u'\n';
}

QString typedName(const DeclaredCommand &declared)
{
    return (QString::fromLatin1(declared.name()) + u' ' + (declared.alias ? QString() : declared.actionName))
        .trimmed();
}

QStringList synopsisWords(const DeclaredCommand &declared)
{
    QStringList words;
    for (const Option &option : declared.options.all()) {
        if (isShown(option, declared.action()) && (option.isRequired || option.isPositional()))
            words.append(option.isRequired ? optionUsage(option) : u"[%1]"_s.arg(optionUsage(option)));
    }
    return words;
}

QString allNames(const Option &option)
{
    return std::string_view(option.name) == "--yes" ? u"--yes,-y"_s : QString::fromLatin1(option.name);
}

QString optionUsage(const Option &option)
{
    const QString names = allNames(option).remove(u'!').replace(u',', u", "_s);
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
    return u"Same as '%1'"_s.arg(typedCommand(alias));
}

QStringList examplesOf(const CommandInfo &info)
{
    QStringList lines = QString::fromUtf8(info.examples).split(u'\n', Qt::SkipEmptyParts);
    for (QString &line : lines)
        line.prepend(u"cs-image-system "_s);
    return lines;
}

} // namespace csis::cli
