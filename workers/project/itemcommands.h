// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userlist.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// `rename`: renames a storage or an instance in the YAML files, so that the next run moves its resource.
CommandAnswer renameResource(const TreeOptions &options, const model::ItemRef &item, const QString &name);

/// Runs `command` on the item. If its kind is empty, exactly one of `kinds` must have an item of that name
/// that is declared, deployed or deleted.
CommandAnswer withItem(const TreeOptions &options, const model::ItemRef &wanted, const QStringList &kinds,
                       const std::function<CommandAnswer(const model::ItemRef &)> &command);

/// The arguments of `remove`.
struct Removal
{
    QList<model::ItemRef> items = {}; ///< a kind may be empty
    bool keep = false;
    QString id = {}; ///< a resource that has the item's address, although meta-state does not record it
    std::optional<people::UserList> list = {}; ///< more users
    bool isDryRun = false;                     ///< only for users
};

/// `remove`: deletes entries and their mounts, and records the requests for their resources. All the users go
/// in one edit.
CommandAnswer removeResources(const TreeOptions &options, const Removal &removal);

} // namespace csis::runs
