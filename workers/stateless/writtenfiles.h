// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QMap>

namespace csis::stateless {

/// Finds the files that providers and provisioners wrote or deleted in a working copy, and does the same in
/// the original. What they write through a link has reached the original already.
class WrittenFiles
{
public:
    WrittenFiles() = default;
    /// Notes what `copy` holds now. It is a copy of the directory `original`.
    WrittenFiles(QString copy, QString original);

    /// One failure does not stop the other files. Errors: "stateless.copy".
    Result<void> copyBack() const;

private:
    /// The inode and change time of each file and link, by relative path.
    using Snapshot = QMap<QString, QString>;

    void scan(const QString &folder, Snapshot &into) const;
    Result<void> restore(const QString &path) const;

    QString m_copy;
    QString m_original;
    Snapshot m_before;
};

} // namespace csis::stateless
