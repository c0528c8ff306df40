// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/commanddeclaration.h"
#include "core/model/item.h"
#include "widgets/run/runchoice.h"

#include <functional>

namespace csis::shell {

/// A value that the user enters or chooses before a command starts.
struct CommandField
{
    struct Choice
    {
        QString value;
        QString text;
        QString kind = {}; ///< an argument that goes before the value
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
    bool isAdvanced = false;   ///< shown only on request
    QStringList listedBy = {}; ///< a command that gives the choices
    QString current = {};      ///< the choice that is in effect
    QStringList taken = {};    ///< names that are rejected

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
    bool interactive = false; ///< it needs a terminal, which opens once the command has passed `--check`
    /// If set, the command prepares an apply. Its dialog shows no output, and closes with this message.
    QString applyPrompt = {};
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
    bool isAboutSandbox = false;            ///< whatever the target is
    QStringList undoArguments = {};         ///< a command that takes this one back
    bool isUndoneByText = false;            ///< restoring the text of the files takes it back
    QString undonePrompt = {};              ///< what remains after that
    /// The fields that name the snapshot and the new storage of a restore, and where to propose mounting
    /// that.
    QString snapshotOption = {};
    QString newStorageOption = {};
    QString proposedInstance = {};
    bool isCheck = false;        ///< its result appears in the rows of `items`
    bool printsDocument = false; ///< its standard output is the point, as it is if `outputName` is set
    /// If set, `items` are asked who is logged in, and this gives the explanation anew when they have
    /// answered.
    std::function<QString()> currentExplanation = {};
};

} // namespace csis::shell
