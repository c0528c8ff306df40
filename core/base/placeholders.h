// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

#include <functional>

// A message is written once, for every reader. Where the readers differ, it has a placeholder, which the
// view fills in. Placeholders are only for display: a button always comes from a typed Remedy.
namespace csis {

/// In a terminal this becomes the remedy's command line, and in Studio its title.
QString mention(const Remedy &remedy);
/// For a message that only a terminal shows.
QString mentionCommand(const QStringList &arguments);
/// For the few words that only one of the readers can use, such as an option.
QString byReader(const QString &inTerminal, const QString &inStudio = {});
/// The sentence of the advice. In a terminal, each remedy's title and command follow it.
QString offering(const Advice &advice);

/// The shell-quoted command line, without any option that depends on where it is run.
QString plainCommandLine(const QStringList &arguments);

bool hasPlaceholders(const QString &text);
QString forStudio(QString text);
QString forTerminal(QString text,
                    const std::function<QString(const QStringList &)> &commandLine = plainCommandLine);

} // namespace csis
