// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/declaredcommand.h"
#include "app/cli/manualwriter.h"

namespace csis::cli {

/// The man page, or the command reference of the manual.
QString commandManual(const DeclaredCommands &commands, const OptionSet &globalOptions, ManualFormat format);

} // namespace csis::cli
