// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/stateserver/commandline.h"

/// The commands of csis-state-server. Each declares its own options.
namespace csis::stateserver {

/// init, serve, check, password
void addServerCommands(CommandLine &commandLine);
/// states, versions, show, diff, rollback, undelete, unlock, accept, publish
void addStateCommands(CommandLine &commandLine);
/// verify, new-key, backup, backups, restore, migrate
void addStoreCommands(CommandLine &commandLine);

} // namespace csis::stateserver
