// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/identity/identity.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// Whom the Python program gave access to the instances of a group, according to its identity.yaml. That file
/// keeps the people who have left the group, until each of those instances has had a live update.
struct InheritedRoster
{
    QStringList members; ///< the administrators too
    QStringList admins;

    /// Empty if no instance of the group has accounts that only the Python program has managed.
    static InheritedRoster of(const meta::MetaState &meta, const QString &group);

    bool isWithin(const identity::Roster &roster) const;
    yaml::Record record() const;
};

/// Whether an instance was launched from an image that the Python program baked.
bool hasForeignImage(const meta::MetaState &meta, const meta::LaunchParameters &launch);

} // namespace csis::lifecycle
