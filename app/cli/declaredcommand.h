// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"

#include <list>

namespace csis::cli {

/// A second name for a command, or for one of its actions.
struct Alias
{
    const char *name;
    const char *command;
    const char *action = "";
};

/// A command with its options, under its own name or an alias. The options of all actions are declared,
/// because an option may come before the action and an ignored one is often just a warning.
struct DeclaredCommand
{
    std::shared_ptr<Command> command;
    const Alias *alias = nullptr;
    CommandInfo info = command->info();
    OptionSet options = {};
    QString actionName = QString::fromLatin1(alias ? alias->action : "");
    QStringList itemWords = {}; ///< the positional arguments of a command that names an item

    const char *name() const { return alias ? alias->name : info.name; }
    const char *summary() const { return alias && action() ? action()->summary : info.summary; }
    /// Null if the command has actions and none was given.
    const Action *action() const;
};

/// A list, because the options point into their elements.
using DeclaredCommands = std::list<DeclaredCommand>;

/// Every command and alias, sorted by name, with no options declared yet.
DeclaredCommands createCommands();

} // namespace csis::cli
