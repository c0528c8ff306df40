// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/scriptpart.h"

namespace csis::aws {

/// Lines of a template that set up accounts and mounts once, for a launch script that has no room for the
/// reconciler. They must never be longer than those of version 0.3, so that whatever it launched still fits.
/// They keep the names and comments by which such a script is read and taken over.
QList<ScriptPart> basicLaunchCommands(const InstanceView &instance);

} // namespace csis::aws
