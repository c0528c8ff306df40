// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The only unit that includes CLI11, which takes seconds to compile.
#include "app/cli/commandline.h"

#include "app/cli/commandmanual.h"
#include "app/cli/console.h"
#include "app/cli/helptext.h"
#include "app/cli/usagecheck.h"
#include "core/base/names.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <span>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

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

/// Removes what the action does not use from the parser, which is of no use afterward.
std::string helpOf(const DeclaredCommand &declared, CLI::App &app)
{
    const Action *action = declared.action();
    for (const Option &option : declared.options.all()) {
        const bool isAction = std::string_view(option.name) == "action";
        const bool isTarget = std::string_view(option.name) == "--target";
        if (action && (isAction || !isUsedBy(option, *action) ||
                       (isTarget && (action->globals.used & Globals::Target) == 0)))
            app.remove_option(app.get_option(firstName(option)));
    }
    if (action && declared.info.hasActions() && !declared.alias)
        app.description(action->summary)->name(app.get_name() + ' ' + action->name);
    return app.footer(helpFooter(declared).toStdString())->help("cs-image-system");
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

QString suggestion(const QString &typed, const QStringList &names)
{
    const QStringList near = didYouMean(typed, names);
    return near.isEmpty() ? QString() : u"\nDid you mean '%1'?"_s.arg(near.first());
}

class Parser
{
public:
    Parser()
    {
        m_app.set_version_flag("--version", "cs-image-system " CSIS_VERSION);
        m_app.require_subcommand(1);
        addGlobalOptions();
        for (DeclaredCommand &declared : m_commands)
            addCommand(declared);
        m_app.set_help_all_flag("--help-all", "List every command"); // last, or each command would inherit it
    }

    std::expected<Invocation, int> parse(int argc, char **argv)
    {
        try {
            m_app.parse(argc, argv);
        } catch (const CLI::CallForHelp &) {
            print(selected() ? QString::fromStdString(helpOf(*selected(), appOf(*selected())))
                             : shortHelp(m_commands));
            return std::unexpected(0);
        } catch (const CLI::CallForAllHelp &) {
            print(fullHelp(m_commands, m_globalOptions));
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
            return std::ranges::any_of(std::array{&m_app, &appOf(declared)}, [name](const CLI::App *app) {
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
            all.append(wordsOf(appOf(declared), declared.options));
        return all;
    }

    QString manual(ManualFormat format) const { return commandManual(m_commands, m_globalOptions, format); }

private:
    CLI::App &appOf(const DeclaredCommand &declared) const { return *m_app.get_subcommand(declared.name()); }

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
        options.flag("--dry-run,!--no-dry-run", m_lastDryRunFlag,
                     "Only report what would change, or exit with code 2 if the command cannot (default "
                     "for run and dispose)");
        addOptions(m_app, options);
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
        if (info.hasActions() && !declared.alias)
            declared.options.text("action", declared.actionName, "One of the actions below",
                                  OptionSet::Presence::Required, actions);
        declared.command->declare(declared.options);
        // A --target after the command overrides one before it.
        if ((globals & Globals::Target) != 0)
            declareTarget(declared.options);
        addOptions(*m_app.add_subcommand(declared.name(), declared.summary())->fallthrough(),
                   declared.options);
    }

    const DeclaredCommand *selected() const
    {
        const auto found = std::ranges::find_if(
            m_commands, [this](const DeclaredCommand &one) { return appOf(one).parsed(); });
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
            return u"No such option: "_s + first + suggestion(first.section(u'=', 0, 0), optionNames());
        if (selected())
            return u"Got unexpected extra argument (%1)"_s.arg(first);
        QStringList names;
        for (const DeclaredCommand &declared : m_commands)
            names.append(QString::fromLatin1(declared.name()));
        return u"No such command '%1'."_s.arg(first) + suggestion(first, names);
    }

    QStringList optionNames() const
    {
        QList<CommandWords::Option> options = wordsOf(m_app, m_globalOptions).options;
        if (const DeclaredCommand *declared = selected())
            options += wordsOf(appOf(*declared), declared->options).options;
        QStringList names;
        for (const CommandWords::Option &option : std::as_const(options))
            names.append(option.name);
        return names;
    }

    CLI::App m_app{programSummary, "cs-image-system"};
    DeclaredCommands m_commands = createCommands();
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

QString commandManual(ManualFormat format)
{
    return Parser().manual(format);
}

QList<CommandWords> commandWords()
{
    return Parser().words();
}

} // namespace csis::cli
