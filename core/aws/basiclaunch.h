// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/aws/scriptpart.h"

namespace csis::aws {

/// The forms of the basic script, from the best to the smallest. They exist to keep the sizes that earlier
/// versions accepted, and get no new features.
enum class BasicScript : quint8 {
    /// Does at first boot what the reconciler of version 0.4 did, and must fit wherever that did.
    Complete,
    /// Hides the image's files, does not share new files, and sets aside all keys in a kept home.
    Short,
    /// Also formats a new volume without sampling its data. It must never grow.
    Smallest,
};

/// Lines of a template that set up accounts and mounts once, for a launch script that has no room for the
/// reconciler. They keep the names and comments by which such a script is read and taken over.
QList<ScriptPart> basicLaunchCommands(const InstanceView &instance, BasicScript kind);

} // namespace csis::aws
