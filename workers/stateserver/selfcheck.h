// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

namespace csis::stateserver {

struct CheckReport
{
    QStringList users;
    QStringList problems;
};

/// Finds what would keep a server from starting, or from serving its states. It creates and changes nothing.
/// For root, files are opened as the owner of the data directory, which is the service's user.
CheckReport checkServer(const statestore::ServerSettings &settings);

} // namespace csis::stateserver
