// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QList>

#include <optional>

namespace csis::files {

/// A module file that differs from the one shipped with this program.
struct ModuleChange
{
    QString path; ///< relative to the module directory
    std::optional<QByteArray> current;
    QByteArray shipped;

    QString diff() const;
};

/// Files that exist only in `copy` are ignored.
Result<QList<ModuleChange>> compareModules(const QString &shipped, const QString &copy);

/// Saves the current files under `backup`, then writes the shipped ones.
Result<void> upgradeModules(const QList<ModuleChange> &changes, const QString &copy, const QString &backup);

} // namespace csis::files
