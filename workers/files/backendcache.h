// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QDateTime>
#include <QMap>

#include <optional>

namespace csis::files {

/// What a project's backends had beyond its own meta-state when they were last read. It is kept in the user's
/// cache directory, and holds only while the project's meta-state is what it was then.
struct BackendCache
{
    using Files = QMap<QString, QByteArray>; ///< by path in the project

    QDateTime read;
    Files files; ///< the files of meta-state that differ

    /// `project` has the project's files as they are on disk.
    static std::optional<BackendCache> load(const QString &root, const Files &project);
    Result<void> save(const QString &root, const Files &project) const;
};

} // namespace csis::files
