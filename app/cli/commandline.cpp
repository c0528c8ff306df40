// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The only unit that includes CLI11, which takes seconds to compile.
#include "app/cli/commandline.h"

#include "app/cli/commandmanual.h"
#include "app/cli/commands/upgradedefaults.h"
#include "app/cli/console.h"
#include "app/cli/helptext.h"
#include "app/cli/hintcontext.h"
#include "app/cli/itemarguments.h"
#include "app/cli/projectdirectory.h"
#include "app/cli/usagecheck.h"
#include "core/base/names.h"
#include "core/model/registry.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <span>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

CLI::Option *bindValue(CLI::App &app, const Option &option, bool *value)
{
    return app.add_flag(allNames(option).toStdString(), *value, std::string(option.help));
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

/// With `itemWords`, the positional arguments only collect their words, for assignItemArguments().
void addOptions(CLI::App &app, const OptionSet &options, QStringList *itemWords = nullptr)
{
    for (const Option &option : options.all()) {
        if (itemWords && option.isPositional()) {
            app.add_option_function<std::string>(option.name, [itemWords](const std::string &word) {
                itemWords->append(QString::fromStdString(word));
            });
            continue;
        }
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

QString suggestion(const QString &typed, const QStringList &names)
{
    // What other tools call it. These are not aliases, because their arguments and effects differ.
    static const QHash<QString, QString> habits{{u"ssh"_s, u"connect"_s},
                                                {u"list"_s, u"status"_s},
                                                {u"ls"_s, u"status"_s},
                                                {u"ps"_s, u"status"_s},
                                                {u"delete"_s, u"remove"_s},
                                                {u"rm"_s, u"remove"_s},
                                                {u"up"_s, u"apply"_s},
                                                {u"deploy"_s, u"apply"_s},
                                                {u"login"_s, u"sign-in"_s},
                                                {u"logs"_s, u"console-log"_s},
                                                {u"restart"_s, u"reboot"_s},
                                                {u"-auto-approve"_s, u"--yes"_s},
                                                {u"--auto-approve"_s, u"--yes"_s},
                                                {u"-chdir"_s, u"--root-dir"_s},
                                                {u"-C"_s, u"--root-dir"_s}};
    const QString habit = habits.value(typed);
    const QStringList near = names.contains(habit) ? QStringList{habit} : didYouMean(typed, names);
    return near.isEmpty() ? QString() : u"\nDid you mean '%1'?"_s.arg(near.first());
}

/// The arguments in reverse, as CLI11 takes them. `help` and `version` become the options of those names.
std::vector<std::string> reversedArguments(std::span<char *> given)
{
    std::vector<std::string> words(given.rbegin(), given.rend());
    if (!words.empty() && (words.back() == "help" || words.back() == "version"))
        words.back().insert(0, "--");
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
        for (DeclaredCommand &declared : m_commands)
            addCommand(declared);
        m_app.set_help_all_flag("--help-all", "List every command"); // last, or each command would inherit it
    }

    std::expected<Invocation, int> parse(int argc, char **argv)
    {
        if (argc < 2) {
            print(shortHelp(m_commands));
            return std::unexpected(exitUsage);
        }
        try {
            m_app.parse(reversedArguments({argv + 1, argv + argc}));
        } catch (const CLI::CallForHelp &) {
            return printHelp(std::string_view(argv[1]) == "help");
        } catch (const CLI::CallForAllHelp &) {
            print(fullHelp(m_commands, m_globalOptions));
            return std::unexpected(0);
        } catch (const CLI::CallForVersion &version) {
            printLine(QString::fromStdString(version.what()));
            return std::unexpected(0);
        } catch (const CLI::ParseError &error) {
            return usageError(describe(error));
        }
        DeclaredCommand &declared = *selected();
        if (const QString error = takeAction(declared); !error.isEmpty())
            return usageError(error);
        declared.command->setAction(declared.actionName);
        const auto isGiven = [&](std::string_view name) {
            return std::ranges::any_of(std::array{&m_app, &appOf(declared)}, [name](const CLI::App *app) {
                const CLI::Option *option = app->get_option_no_throw(std::string(name));
                return option && option->count() > 0;
            });
        };
        QString error = finishGlobalOptions({argv + 1, argv + argc});
        findProject(*declared.action());
        installHintContext(m_commands, declared, m_global);
        if (const QString wrong = assignItemArguments(declared, m_global); !wrong.isEmpty())
            return usageError(wrong);
        if (error.isEmpty())
            error = checkUsage(*declared.command, *declared.action(), declared.options, m_global, isGiven);
        if (error.isEmpty() && (declared.action()->globals.used & Globals::Project) == Globals::Project &&
            declared.name() != QByteArrayView("upgrade-defaults"))
            offerDefaultsUpgrade(m_global);
        if (error.isEmpty())
            return Invocation{declared.command, m_global};
        complain(error);
        return std::unexpected(exitUsage);
    }

    CompletionRequest complete(const QStringList &words) const
    {
        return completionRequest(m_commands, m_globalOptions, words);
    }

    QString manual(ManualFormat format) const { return commandManual(m_commands, m_globalOptions, format); }

private:
    CLI::App &appOf(const DeclaredCommand &declared) const { return *m_app.get_subcommand(declared.name()); }

    std::unexpected<int> printHelp(bool rejectsUnknownCommand)
    {
        DeclaredCommand *declared = selected();
        if (!declared && rejectsUnknownCommand && !m_app.remaining().empty())
            return usageError(describe(CLI::ExtrasError(m_app.remaining())));
        if (declared)
            takeAction(*declared); // without one, the help lists the actions
        print(declared ? commandHelp(*declared) : shortHelp(m_commands));
        return std::unexpected(0);
    }

    std::unexpected<int> usageError(const QString &message)
    {
        QString command;
        if (const DeclaredCommand *declared = selected())
            command = typedName(*declared) + u' ';
        complain(u"Error: %1\nTry 'cs-image-system %2--help'."_s.arg(message, command));
        return std::unexpected(exitUsage);
    }

    void findProject(const Action &action)
    {
        if (!m_global.rootDir.isNull() ||
            (action.globals.used & (Globals::RootDir | Globals::AnyDirectory)) != Globals::RootDir)
            return;
        m_global.rootDir = enclosingProject(treeRoot(m_global));
        if (!m_global.rootDir.isNull())
            complain(tr("Using the project in %1.").arg(m_global.rootDir));
    }

    void declareTarget(OptionSet &options)
    {
        options.text("--target", m_target,
                     "The AWS account or the local emulator (default: CSIS_TARGET, else cloud)",
                     OptionSet::Presence::Optional, {u"sandbox"_s, u"cloud"_s});
    }

    void addGlobalOptions()
    {
        OptionSet &options = m_globalOptions;
        options
            .text("--root-dir", m_global.rootDir,
                  "The project directory (default: the project that you are in)")
            .takesDirectory();
        declareTarget(options);
        options.list("--overlay", m_global.overlays, "Apply this overlay file for this command only")
            .takesFile();
        options
            .list("--undeclare", m_global.undeclare,
                  "KIND:NAME: treat this entry as removed for this command only")
            .takes(Takes::QualifiedName, model::itemKeys());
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
        CLI::App &app = *m_app.add_subcommand(declared.name(), declared.summary())->fallthrough();
        QStringList *itemWords = itemOption(declared.options) ? &declared.itemWords : nullptr;
        addOptions(app, declared.options, itemWords);
        if (itemWords)
            bindValue(app, {.name = "more"}, itemWords);
    }

    DeclaredCommand *selected()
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

    QString describe(const CLI::ParseError &error)
    {
        const auto code = static_cast<CLI::ExitCodes>(error.get_exit_code());
        const std::vector<std::string> remaining = m_app.remaining(true);
        if (remaining.empty() ||
            (code != CLI::ExitCodes::ExtrasError && code != CLI::ExitCodes::RequiredError))
            return QString::fromStdString(error.what());
        const QString first = QString::fromStdString(remaining.front());
        const Option *item = selected() ? itemOption(selected()->options) : nullptr;
        if (first == "--all"_L1 && item && item->isList())
            return u"No such option: --all\nList the names, with spaces between them."_s;
        if (first.startsWith(u'-'))
            return u"No such option: "_s + first + suggestion(first.section(u'=', 0, 0), optionNames());
        if (selected())
            return u"Got unexpected extra argument (%1)"_s.arg(first);
        QStringList names;
        for (const DeclaredCommand &declared : m_commands)
            names.append(QString::fromLatin1(declared.name()));
        return u"No such command '%1'."_s.arg(first) + suggestion(first, names);
    }

    QStringList optionNames()
    {
        QList<OfferedWord> options = longOptionNames(m_globalOptions);
        if (const DeclaredCommand *declared = selected())
            options += longOptionNames(declared->options);
        QStringList names{u"--help"_s, u"--help-all"_s, u"--version"_s};
        for (const OfferedWord &option : std::as_const(options))
            names.append(option.text);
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

CompletionRequest completionRequest(const QStringList &words)
{
    return Parser().complete(words);
}

} // namespace csis::cli
