// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/declaredcommand.h"

namespace csis::cli {

struct OfferedWord
{
    QString text;
    QString help = {};
};

/// What can be typed at the cursor, according to the declarations of the commands.
struct CompletionRequest
{
    QList<OfferedWord> words;
    Takes valueType = Takes::Text; ///< what else to offer
    QStringList nameKinds;
    QString typed;  ///< the word so far
    QString prefix; ///< "--format=" if the value is in one word with its option
    QString rootDir;
    QStringList overlays;
};

/// `words` follow the program's name, and the last is the one at the cursor.
CompletionRequest completionRequest(const DeclaredCommands &commands, const OptionSet &globals,
                                    const QStringList &words);

/// The names with two dashes, including the opposites of flags.
QList<OfferedWord> longOptionNames(const OptionSet &options, const Action *action = nullptr);

} // namespace csis::cli
