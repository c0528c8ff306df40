// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::shell {

/// A value that the user enters or chooses before a command starts.
struct CommandField
{
    struct Choice
    {
        QString value;
        QString text;
    };

    QString label;
    QString option; ///< empty for a positional argument
    QList<Choice> choices = {};
    QString value = {};   ///< the initial text, if there are no choices
    QString pattern = {}; ///< a regular expression that the text must match
    QString hint = {};    ///< describes the pattern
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
    QString applyPrompt = {}; ///< if set, success shows this with an offer to plan and apply
};

} // namespace csis::shell
