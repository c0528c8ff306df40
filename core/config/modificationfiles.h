// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/sourcetree.h"

namespace csis::config {

/// The clean form of a script's or playbook's path. Empty if it leaves the project or is in a hidden folder.
QString modificationPath(const QString &written);

/// Whether a path is in a directory of the project that runs write or that may hold secrets.
bool isInReservedDirectory(const QString &path);

/// Whether a symbolic link leads from `path` out of the project, or to a hidden or reserved file. Such a file
/// must not be read, because scripts are copied to files that are committed.
bool linksToPrivateFile(const Files &files, const QString &root, const QString &path);

/// The folders that belong to a playbook: its own or, for a playbook at the top of the project, those in
/// which Ansible looks for roles, tasks, variables and files.
QStringList playbookFolders(const QString &playbook);

/// The scripts and playbooks that the modifications in `tree` name, and the playbooks' folders. Empty for a
/// project that does not mention `bake_images`. An unreadable script or playbook is left out, and a link to
/// a private file has no contents.
QMap<QString, std::optional<QByteArray>> readModificationFiles(const Files &files, const SourceTree &tree);

} // namespace csis::config
