// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

namespace csis::runs {

/// `rename`: renames a storage or an instance in the YAML files, so that the next run moves its resource.
CommandAnswer renameResource(const TreeOptions &options, const model::ItemRef &item, const QString &name);

/// `undelete`: declares a destroyed EBS storage again, so that the next run restores it from its final
/// snapshot.
CommandAnswer undeleteStorage(const TreeOptions &options, const QString &name);

} // namespace csis::runs
