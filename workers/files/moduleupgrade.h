// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QList>

#include <optional>
#include <QMap>

namespace csis::files {

/// A module file that differs from the one shipped with this program.
struct ModuleChange
{
    QString path; ///< relative to the module directory
    std::optional<QByteArray> current;
    std::optional<QByteArray> shipped; ///< no value: the file is only moved to the backup

    QString diff() const;
};

/// What an upgrade of a copy of the modules does.
struct ModuleUpgrade
{
    QList<ModuleChange> changes;
    QStringList fromPython;          ///< the modules of the Python program that ours replace
    QMap<QString, QStringList> kept; ///< those that stay, with their resources that ours lack
};

/// The text of each module in a directory, in the form of core/config/modulereleases.h.
QMap<QString, QByteArray> moduleTexts(const QString &directory);

/// Fails if a later version wrote the copy. Files that exist only in `copy` are the user's, except for the
/// Python program's provider.tf.
Result<ModuleUpgrade> compareModules(const QString &shipped, const QString &copy);

/// Saves the current files under `backup`, then writes the shipped ones.
Result<void> upgradeModules(const QList<ModuleChange> &changes, const QString &copy, const QString &backup);

} // namespace csis::files
