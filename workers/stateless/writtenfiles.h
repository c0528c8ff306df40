// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QMap>

#include <filesystem>

namespace csis::stateless {

/// A build may compare the times of its files, so both directories must show the same ones.
void copyModificationTime(const std::filesystem::path &from, const std::filesystem::path &to,
                          std::error_code &error);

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
    /// After a plan: copies back, and gives the copy what was written to the original. Returns true if either
    /// side has other contents now. Errors: "stateless.copy".
    Result<bool> exchange();

private:
    /// The inode and change time of each file and link, by relative path.
    using Snapshot = QMap<QString, QString>;

    /// `originals` gets the entries of each scanned directory's original.
    void scan(const QString &folder, Snapshot &into, Snapshot &originals) const;
    Result<void> restore(const QString &path) const;

    QString m_copy;
    QString m_original;
    Snapshot m_before;
    Snapshot m_originals;
};

} // namespace csis::stateless
