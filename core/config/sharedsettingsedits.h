// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/sharededit.h"

// Edits of instances in a project with `instance_defaults`.
namespace csis::config {

/// Where a key of `instance_defaults` is written. It has no file if the project has no such settings.
Place sharedPlace(const ProjectEdit &edit, const QString &key);

/// The key of an instance that `place` is, or is part of.
std::optional<Place> instanceKeyOf(const Place &place);
bool isInstanceKey(const Place &place);

/// The value in `instance_defaults` of the instance's key that `place` is, or is part of. Missing if there is
/// none.
yaml::Node sharedValueAt(ProjectEdit &edit, const Place &place);
/// Whether the instance has that value now.
bool isInherited(ProjectEdit &edit, const Place &place);

/// Copies that value into the instance, so that changing a part of it keeps the rest and affects no other.
void copyInherited(ProjectEdit &edit, const Place &place);

/// Makes the edit of an instance's key in `instance_defaults`. Nothing unless other instances inherit that
/// key too.
std::optional<SharedEdit> editForAllInheriting(ProjectEdit edit, const Place &place, const KeyEdit &make);

/// The names of the instances that take a key from `instance_defaults`.
QStringList instancesInheriting(const Configuration &configuration, const QString &key);

} // namespace csis::config
