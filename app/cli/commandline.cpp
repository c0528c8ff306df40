// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The only unit that includes CLI11, which takes seconds to compile.
#include "app/cli/commandline.h"

#include "app/cli/console.h"
#include "app/cli/usagecheck.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <list>
#include <span>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// In the order of CommandGroup.
constexpr std::array groupHeadings{"Main commands", "Resources and images", "Secrets", "Setup and reference",
                                   "Scripts and CI"};

constexpr const char *programFooter = R"(Examples:
cs-image-system init-config my-project --from quickstart
cs-image-system --root-dir my-project apply --target sandbox

Run 'cs-image-system COMMAND [ACTION] --help' for the options of a command.)";

/// Lists the groups in a fixed order. CLI11 would order them by their first command.
class GroupedHelp : public CLI::Formatter
{
public:
    std::string make_subcommands(const CLI::App *app, CLI::AppFormatMode /*mode*/) const override
    {
        std::string text;
        for (const char *heading : groupHeadings) {
            text.append("\n").append(heading).append(":\n");
            for (const CLI::App *sub :
                 app->get_subcommands([heading](const CLI::App *one) { return one->get_group() == heading; }))
                text += make_subcommand(sub);
        }
        return text;
    }
};

CLI::Option *bindValue(CLI::App &app, const Option &option, bool *value)
{
    return app.add_flag(option.name, *value, std::string(option.help));
}

CLI::Option *bindValue(CLI::App &app, const Option &option, int *value)
{
    return app.add_option(option.name, *value, option.help)
        ->check(CLI::Range(option.minimum, option.maximum));
}

CLI::Option *bindValue(CLI::App &app, const Option &option, QString *value)
{
    return app.add_option_function<std::string>(
        option.name, [value](const std::string &text) { *value = QString::fromStdString(text); },
        option.help);
}

CLI::Option *bindValue(CLI::App &app, const Option &option, QStringList *values)
{
    const auto append = [values](const std::vector<std::string> &texts) {
        for (const std::string &text : texts)
            values->append(QString::fromStdString(text));
    };
    CLI::Option *added = app.add_option_function<std::vector<std::string>>(option.name, append, option.help);
    // A named option takes one value each time, so that it never swallows the arguments after it.
    return added->allow_extra_args(added->get_positional());
}

void addOptions(CLI::App &app, const OptionSet &options)
{
    for (const Option &option : options.all()) {
        CLI::Option *added =
            std::visit([&](auto *value) { return bindValue(app, option, value); }, option.value);
        added->required(option.isRequired);
        std::vector<std::string> choices;
        for (const QString &choice : option.choices)
            choices.push_back(choice.toStdString());
        if (!choices.empty())
            added->check(CLI::IsMember(choices));
        for (const std::string_view other : option.needed)
            added->needs(std::string(other));
        for (const std::string_view other : option.excluded)
            added->excludes(std::string(other));
    }
}

std::string firstName(const Option &option)
{
    const std::string names = option.name;
    return names.substr(0, names.find(','));
}

/// A command with its part of the parser. The action is a positional argument, and the parser accepts the
/// options of all actions, because an option may come before the action and an ignored one is often just a
/// warning.
struct DeclaredCommand
{
    std::shared_ptr<Command> command;
    CommandInfo info = command->info();
    OptionSet options;
    QString actionName;
    CLI::App *app = nullptr;

    /// Null if the command has actions and none was given.
    const Action *action() const
    {
        const auto found = std::ranges::find_if(
            info.actions, [this](const Action &one) { return actionName == QLatin1StringView(one.name); });
        return found == info.actions.end() ? nullptr : &*found;
    }
};

QString helpFooter(const CommandInfo &info, const Action *action)
{
    QStringList lines;
    if (!action) {
        lines.append(u"Actions:"_s);
        for (const Action &one : info.actions)
            lines.append(u"  %1%2"_s.arg(QString::fromLatin1(one.name).leftJustified(28),
                                         QString::fromUtf8(one.summary)));
        lines.append(u"\nRun 'cs-image-system %1 ACTION --help' for the options of an action."_s.arg(
            QLatin1StringView(info.name)));
    } else {
        const DryRun &dryRun = action->dryRun;
        if (action->globals.used != 0)
            lines.append(u"Global options: "_s + globalOptionNames(action->globals.used).join(u", "_s));
        if (!dryRun.isRejected)
            lines.append(u"--dry-run: "_s +
                         (dryRun.text.isEmpty() ? u"Makes no difference."_s : dryRun.text));
        else if (dryRun.option.empty())
            lines.append(u"--dry-run: Not supported. "_s + dryRun.text);
        else
            lines.append(u"--dry-run: Not supported with %1. %2"_s.arg(QString::fromLatin1(dryRun.option),
                                                                       dryRun.text));
    }
    QString examples;
    for (const QString &example : QString::fromUtf8(info.examples).split(u'\n', Qt::SkipEmptyParts)) {
        if (!action || !info.hasActions() || example.section(u' ', 1, 1) == QLatin1StringView(action->name))
            examples += u"\ncs-image-system "_s + example;
    }
    if (!examples.isEmpty())
        lines.append(u"\nExamples:"_s + examples);
    return lines.join(u'\n');
}

/// Removes what the action does not use from the parser, which is of no use afterward.
std::string helpOf(const DeclaredCommand &declared)
{
    CLI::App &app = *declared.app;
    const Action *action = declared.action();
    for (const Option &option : declared.options.all()) {
        const bool isAction = std::string_view(option.name) == "action";
        const bool isTarget = std::string_view(option.name) == "--target";
        if (action && (isAction || !isUsedBy(option, *action) ||
                       (isTarget && (action->globals.used & Globals::Target) == 0)))
            app.remove_option(app.get_option(firstName(option)));
    }
    if (action && declared.info.hasActions())
        app.description(action->summary)->name(app.get_name() + ' ' + action->name);
    return app.footer(helpFooter(declared.info, action).toStdString())->help("cs-image-system");
}

CommandWords wordsOf(const CLI::App &app, const OptionSet &options)
{
    CommandWords words{
        QString::fromStdString(app.get_name()), QString::fromStdString(app.get_description()), {}, false, {}};
    for (const CLI::Option *option : app.get_options()) {
        const auto declared = std::ranges::find(options.all(), option->get_name(), firstName);
        const QStringList values =
            declared == options.all().end() ? QStringList() : declared->choices + declared->suggestions;
        for (const std::string &name : option->get_lnames())
            words.options.append({u"--"_s + QString::fromStdString(name),
                                  QString::fromStdString(option->get_description()),
                                  option->get_expected_max() > 0, values});
        if (option->get_positional()) {
            words.takesArguments = true;
            words.choices += values;
        }
    }
    return words;
}

class Parser
{
public:
    Parser()
    {
        m_app.set_version_flag("--version", "cs-image-system " CSIS_VERSION);
        m_app.require_subcommand(1);
        addGlobalOptions();
        for (const CommandFactory &create : commandFactories())
            m_commands.push_back({create()});
        m_commands.sort([](const DeclaredCommand &a, const DeclaredCommand &b) {
            return std::string_view(a.info.name) < b.info.name;
        });
        for (DeclaredCommand &declared : m_commands)
            addCommand(declared);
        // Set last, because a subcommand inherits both when it is added.
        m_app.formatter(std::make_shared<GroupedHelp>());
        m_app.footer(std::string(programFooter));
    }

    std::expected<Invocation, int> parse(int argc, char **argv)
    {
        try {
            m_app.parse(argc, argv);
        } catch (const CLI::CallForHelp &) {
            print(QString::fromStdString(selected() ? helpOf(*selected()) : m_app.help()));
            return std::unexpected(0);
        } catch (const CLI::CallForVersion &version) {
            printLine(QString::fromStdString(version.what()));
            return std::unexpected(0);
        } catch (const CLI::ParseError &error) {
            complain(u"Error: "_s + describe(error) + u"\nTry 'cs-image-system --help'."_s);
            return std::unexpected(exitUsage);
        }
        const DeclaredCommand &declared = *selected();
        declared.command->setAction(declared.actionName);
        const auto isGiven = [&](std::string_view name) {
            return std::ranges::any_of(std::array{&m_app, declared.app}, [name](const CLI::App *app) {
                const CLI::Option *option = app->get_option_no_throw(std::string(name));
                return option && option->count() > 0;
            });
        };
        QString error = finishGlobalOptions({argv + 1, argv + argc});
        if (error.isEmpty())
            error = checkUsage(*declared.command, *declared.action(), declared.options, m_global, isGiven);
        if (error.isEmpty())
            return Invocation{declared.command, m_global};
        complain(error);
        return std::unexpected(exitUsage);
    }

    QList<CommandWords> words() const
    {
        QList<CommandWords> all{wordsOf(m_app, m_globalOptions)};
        all.first().name.clear();
        for (const DeclaredCommand &declared : m_commands)
            all.append(wordsOf(*declared.app, declared.options));
        return all;
    }

private:
    void declareTarget(OptionSet &options)
    {
        options.text("--target", m_target,
                     "The AWS account or the local emulator (default: CSIS_TARGET, else cloud)",
                     OptionSet::Presence::Optional, {u"sandbox"_s, u"cloud"_s});
    }

    void addGlobalOptions()
    {
        OptionSet &options = m_globalOptions;
        options.text("--root-dir", m_global.rootDir,
                     "The project directory (default: the current directory)");
        declareTarget(options);
        options.list("--overlay", m_global.overlays, "Apply this overlay file for this command only");
        options.list("--undeclare", m_global.undeclare,
                     "KIND:NAME: treat this entry as removed for this command only");
        options.flag("--json", m_global.json, "Print JSON");
        options.flag("--verbose,!--no-verbose", m_global.verbose, "Print more detail");
        options.flag("--locked", m_global.locked,
                     "Lock the plugin cache (TF_PLUGIN_CACHE_DIR); exit with code 75 if it is in use");
        options.flag("--base-only", m_baseOnly, "Not supported: the whole project is always loaded");
        addOptions(m_app, options);
        m_app.add_flag("--dry-run,!--no-dry-run", m_lastDryRunFlag,
                       "Only report what would change, or exit with code 2 if the command cannot (default "
                       "for run and dispose)");
    }

    void addCommand(DeclaredCommand &declared)
    {
        const CommandInfo &info = declared.info;
        QStringList actions;
        unsigned globals = 0;
        for (const Action &action : info.actions) {
            actions.append(QString::fromLatin1(action.name));
            globals |= action.globals.used;
        }
        if (info.hasActions())
            declared.options.text("action", declared.actionName, "One of the actions below",
                                  OptionSet::Presence::Required, actions);
        declared.command->declare(declared.options);
        // A --target after the command overrides one before it.
        if ((globals & Globals::Target) != 0)
            declareTarget(declared.options);
        declared.app = m_app.add_subcommand(info.name, info.summary)
                           ->fallthrough()
                           ->group(groupHeadings.at(static_cast<std::size_t>(info.group)));
        addOptions(*declared.app, declared.options);
    }

    const DeclaredCommand *selected() const
    {
        const auto found =
            std::ranges::find_if(m_commands, [](const DeclaredCommand &one) { return one.app->parsed(); });
        return found == m_commands.end() ? nullptr : &*found;
    }

    /// Returns the message of a usage error, or an empty string.
    QString finishGlobalOptions(std::span<char *> arguments)
    {
        m_global.target = m_target == "sandbox"_L1 ? runs::Target::Sandbox : runs::Target::Cloud;
        const std::vector<std::string> &flags = m_app.get_option("--dry-run")->results();
        m_global.dryRun = m_lastDryRunFlag || std::ranges::contains(flags, std::string_view("true"));
        m_global.noDryRun = !flags.empty() && !m_lastDryRunFlag;
        if (m_global.dryRun && m_global.noDryRun)
            return tr("Error: --no-dry-run cannot override an earlier --dry-run. Remove one of them.");
        // An empty shell variable makes `--events $FILE --dry-run` take the flag for its value.
        const auto options =
            std::ranges::subrange(arguments.begin(), std::ranges::find(arguments, std::string_view("--")));
        if (!m_global.dryRun && std::ranges::contains(options, std::string_view("--dry-run")))
            return tr("Error: the option before --dry-run needs a value.");
        return m_baseOnly
                   ? tr("--base-only is not supported: the whole project is always loaded; remove the option")
                   : QString();
    }

    QString describe(const CLI::ParseError &error) const
    {
        const auto code = static_cast<CLI::ExitCodes>(error.get_exit_code());
        const std::vector<std::string> remaining = m_app.remaining(true);
        if (remaining.empty() ||
            (code != CLI::ExitCodes::ExtrasError && code != CLI::ExitCodes::RequiredError))
            return QString::fromStdString(error.what());
        const QString first = QString::fromStdString(remaining.front());
        if (first.startsWith(u'-'))
            return u"No such option: "_s + first;
        return (selected() ? u"Got unexpected extra argument (%1)"_s : u"No such command '%1'."_s).arg(first);
    }

    CLI::App m_app{"Manage AWS instances and storage from YAML, using OpenTofu", "cs-image-system"};
    std::list<DeclaredCommand> m_commands;
    OptionSet m_globalOptions;
    GlobalOptions m_global;
    QString m_target = runs::targetName(runs::defaultTarget());
    bool m_lastDryRunFlag = false;
    bool m_baseOnly = false;
};

} // namespace

std::expected<Invocation, int> parseCommandLine(int argc, char **argv)
{
    return Parser().parse(argc, argv);
}

QList<CommandWords> commandWords()
{
    return Parser().words();
}

} // namespace csis::cli
