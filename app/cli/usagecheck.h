// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/command.h"

namespace csis::cli {

/// Tells whether the command line has this option, such as "--json".
using IsGiven = std::function<bool(std::string_view option)>;

/// Compares a parsed command line with what its action declares, and prints the warnings.
/// Returns the message of a usage error, or an empty string.
QString checkUsage(const Command &command, const Action &action, const OptionSet &options,
                   const GlobalOptions &global, const IsGiven &isGiven);

bool isUsedBy(const Option &option, const Action &action);
/// The actions that use it, as in "plan, apply". Empty if all do.
QString actionNames(const Option &option);

/// The names of the global options in a combination of Globals.
QStringList globalOptionNames(unsigned globals);

/// For a Command::validate() that finds an option to be ignored because of another one.
void warnIgnored(const QString &commandLine, const QString &option);
QString unsafeToIgnore(const QString &commandLine, const QString &option);

} // namespace csis::cli
