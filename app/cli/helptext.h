// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/declaredcommand.h"

#include <array>

namespace csis::cli {

inline constexpr const char *programSummary = "Manage AWS instances and storage from YAML, using OpenTofu";

/// In the order of CommandGroup.
inline constexpr std::array groupHeadings{"Projects and runs", "Resources and images", "Secrets",
                                          "Setup and reference", "Scripts and CI"};

/// For `--help`: the commands of daily work, on a screen of 80 by 24 characters.
QString shortHelp(const DeclaredCommands &commands);
/// For `--help-all`.
QString fullHelp(const DeclaredCommands &commands, const OptionSet &globalOptions);
/// The help of a command, or of its action if one was given.
QString commandHelp(const DeclaredCommand &declared);

/// The command or alias, with the action if one was given.
QString typedName(const DeclaredCommand &declared);
/// The positional arguments and the required options, as in "[KIND]", "OLD" and "NEW".
QStringList synopsisWords(const DeclaredCommand &declared);
/// The declared names of an option, and its short one.
QString allNames(const Option &option);

/// As in "--format text|json", "--images, --no-images" or "NAME...".
QString optionUsage(const Option &option);
QString dryRunText(const DryRun &dryRun);
/// As in "Same as 'state query'".
QString aliasText(const Alias &alias);
/// Whole command lines.
QStringList examplesOf(const CommandInfo &info);

} // namespace csis::cli
