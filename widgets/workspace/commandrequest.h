// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/commanddeclaration.h"
#include "core/model/item.h"
#include "widgets/run/runchoice.h"

namespace csis::shell {

/// A value that the user enters or chooses before a command starts.
struct CommandField
{
    struct Choice
    {
        QString value;
        QString text;
    };
    using Type = desk::CommandDeclaration::Option::Type;
    enum class Browse { None, OpenFile, SaveFile, Directory };

    QString label;
    QString option; ///< without leading dashes for a positional argument
    QList<Choice> choices = {};
    QString value = {};   ///< the initial one; "true" for a flag that is set
    QString pattern = {}; ///< a regular expression that the text must match
    QString hint = {};
    Type type = Type::Text;
    Browse browse = Browse::None;
    bool isAdvanced = false; ///< shown only on request

    bool isPositional() const { return !option.startsWith(u'-'); }
};

/// A `cs-image-system` command that Studio runs for the open project.
struct CommandRequest
{
    QString title;
    QString explanation;
    QStringList arguments;
    QString confirmation = {}; ///< label of the button that starts it; if empty, it starts at once
    QList<CommandField> fields = {};
    bool interactive = false; ///< it needs a terminal
    QString applyPrompt = {}; ///< if set, success shows this in the status line
    /// The command, as in "snapshot delete", whose declaration gives the fields their types and adds a field
    /// for each other option. If this is empty, `fields` is complete.
    QString declaration = {};
    QStringList withheld = {}; ///< declared options that get no field
    bool isIrreversible = false;
    bool savesFirst = false; ///< it reads or edits the project's files
    QString outputName = {}; ///< if set, its standard output can be saved under this name
    /// If there are any, the command runs without a dialog, and `activity` appears as their status.
    QList<model::ItemRef> items = {};
    QString activity = {};
    std::optional<run::RunChoice> run = {}; ///< the fields become the arguments of this run
    QStringList namesToConfirm = {};        ///< of what is lost, for the user to type
    bool editsOnlyFiles = false;            ///< so that the target does not limit it
};

} // namespace csis::shell
