// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/identity/identity.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// Who may have an account that the Python program or an AMI brought to the instances of a group.
/// identity.yaml keeps the people who have left the group, until the project manages the accounts of each of
/// those instances.
struct InheritedRoster
{
    QStringList members; ///< the administrators too
    QStringList admins;

    /// Empty if no instance of the group has such accounts.
    static InheritedRoster of(const meta::MetaState &meta, const QString &group);

    /// Those whose login or sudo the configuration has taken away.
    QStringList revokedIn(const config::Configuration &configuration, const model::Group &group) const;
    bool isWithin(const identity::Roster &roster) const;
    yaml::Record record() const;
};

/// Whether an instance was launched from an image that the Python program baked.
bool hasForeignImage(const meta::MetaState &meta, const meta::LaunchParameters &launch);

} // namespace csis::lifecycle
