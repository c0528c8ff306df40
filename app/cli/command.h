// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

#include <functional>
#include <memory>
#include <vector>

namespace csis::cli {

struct Arguments;

/// Binds a command's options to its members. A name without leading dashes is a positional argument.
class OptionSet
{
public:
    enum class Presence { Optional, Required };

    virtual ~OptionSet() = default;
    virtual void flag(const char *name, bool &value, const char *help) = 0;
    virtual void number(const char *name, int &value, const char *help, int minimum, int maximum) = 0;
    virtual void list(const char *name, QStringList &values, const char *help) = 0;
    /// With `choices`, any other value is a usage error.
    virtual void text(const char *name, QString &value, const char *help,
                      Presence presence = Presence::Optional, const QStringList &choices = {}) = 0;
};

/// The heading under which `--help` lists a command.
enum class CommandGroup { Main, Resources, Secrets, Reference, Scripts };

struct CommandInfo
{
    const char *name = "";
    const char *summary = "";
    CommandGroup group = CommandGroup::Main;
    const char *examples = ""; ///< one command line per line
};

/// A subcommand that declares its own options.
class Command
{
public:
    virtual ~Command() = default;
    virtual CommandInfo info() const = 0;
    virtual void declare(OptionSet &options) = 0;
    /// Returns the exit code. `global` holds the options that every command accepts.
    virtual int execute(const Arguments &global) = 0;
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
    RegisterCommand() noexcept
    {
        commandFactories().emplace_back([] { return std::make_shared<T>(); });
    }
};

} // namespace csis::cli
