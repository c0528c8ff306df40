// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/globaloptions.h"
#include "app/cli/options.h"
#include "workers/instances/deployedproject.h"

#include <functional>
#include <memory>

namespace csis::cli {

/// What an explicit --dry-run means. There is no default, so every command and action must choose.
class DryRun
{
public:
    /// It never changes a resource, a state, meta-state or the configuration.
    static DryRun readOnly() { return {false, {}, ""}; }
    /// execute() reads GlobalOptions::dryRun. `effect` is a sentence for the help.
    static DryRun supported(const QString &effect) { return {false, effect, ""}; }
    /// The program exits with code 2 before execute(). `alternative` is a sentence on what to do instead.
    static DryRun rejected(const QString &alternative) { return {true, alternative, ""}; }
    /// Rejected if `option` is given, and otherwise read-only.
    static DryRun rejectedWith(const char *option, const QString &alternative)
    {
        return {true, alternative, option};
    }

    bool isRejected;
    QString text;
    std::string_view option;

private:
    DryRun(bool rejects, QString sentence, const char *only)
        : isRejected(rejects), text(std::move(sentence)), option(only)
    {
    }
};

/// The global options that a command or action reads. Any other one causes a warning.
struct Globals
{
    enum : unsigned {
        RootDir = 1,
        Target = 2,
        Overlay = 4,
        Undeclare = 8,
        Json = 16,
        Verbose = 32,
        /// It also works without a project, so RootDir never defaults to the enclosing one.
        AnyDirectory = 64,
        Project = RootDir | Target | Overlay | Undeclare, ///< what treeOptions() reads
    };

    unsigned used = 0;
    unsigned unsafeToIgnore = 0; ///< these cause an error instead
};

using Deployed = runs::DeployedProject::Use;

/// A subcommand, such as `plan` in `stateless plan`.
struct Action
{
    const char *name;
    const char *summary;
    DryRun dryRun;
    Globals globals;
    std::optional<Deployed> deployed = {}; ///< set if it depends on what is deployed, and is not a run
};

/// The heading under which `--help-all` and the manual list a command.
enum class CommandGroup { Main, Resources, Secrets, Reference, Scripts };

struct CommandInfo
{
    /// `examples` has one line for each example, without the name of the program.
    CommandInfo(const char *name, const char *summary, CommandGroup group, const DryRun &dryRun,
                Globals globals, const char *examples = "", std::optional<Deployed> deployed = {})
        : CommandInfo(name, summary, group, {Action{"", summary, dryRun, globals, deployed}}, examples)
    {
    }

    CommandInfo(const char *name, const char *summary, CommandGroup group, std::vector<Action> actions,
                const char *examples = "")
        : name(name), summary(summary), group(group), actions(std::move(actions)), examples(examples)
    {
    }

    bool hasActions() const { return *actions.front().name != '\0'; }

    const char *name;
    const char *summary;
    CommandGroup group;
    std::vector<Action> actions; ///< a command without actions has one with an empty name
    const char *examples;
};

class Command
{
public:
    virtual ~Command() = default;
    virtual CommandInfo info() const = 0;
    virtual void declare(OptionSet & /*options*/) {}
    /// Checks what the declaration cannot express. Returns the message of a usage error, or an empty string.
    virtual QString validate(const GlobalOptions & /*global*/) const { return {}; }
    /// Returns the exit code.
    virtual int execute(const GlobalOptions &global) = 0;

    /// The action on the command line; empty for a command without actions.
    const QString &action() const { return m_selectedAction; }
    void setAction(const QString &name) { m_selectedAction = name; }
    /// The command and its action, as in "stateless plan".
    QString fullName() const { return (QString::fromLatin1(info().name) + u' ' + action()).trimmed(); }

protected:
    /// What is deployed, read on first use as Action::deployed declares.
    const runs::DeployedProject &deployed(const GlobalOptions &global);
    /// The same, after printing its warnings.
    const runs::DeployedProject &deployedWithWarnings(const GlobalOptions &global);

private:
    QString m_selectedAction;
    std::optional<runs::DeployedProject> m_deployed;
};

using CommandFactory = std::function<std::shared_ptr<Command>()>;

inline std::vector<CommandFactory> &commandFactories()
{
    static std::vector<CommandFactory> factories;
    return factories;
}

/// A constant of this type at namespace scope adds a command to the program.
template<typename T> struct RegisterCommand
{
    /// `arguments` go to the command's constructor.
    explicit RegisterCommand(auto... arguments) noexcept
    {
        commandFactories().emplace_back([=] { return std::make_shared<T>(arguments...); });
    }
};

} // namespace csis::cli
