// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/declaredcommand.h"

namespace csis::cli {

/// The argument that names items, or null.
const Option *itemOption(const OptionSet &options);

/// Takes the action from `itemWords`. One that is the item's kind, as in `verify instance`, is optional.
/// Returns the message of a usage error, or an empty string.
QString takeAction(DeclaredCommand &declared);

/// Assigns `itemWords` to the positional arguments. Returns the message of a usage error, or an empty string.
QString assignItemArguments(const DeclaredCommand &declared, const GlobalOptions &global);

} // namespace csis::cli
