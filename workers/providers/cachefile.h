// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::providers {

/// A file in the cache, which may be missing, damaged or impossible to write.
class CacheFile
{
public:
    CacheFile(const QString &folder, const QString &kind, const QByteArray &key);

    /// Empty if the file cannot be read, or if another user could have written it.
    QByteArray read() const;
    /// Also removes the files that were written more than 30 days ago.
    void write(const QByteArray &bytes) const;

private:
    QString m_folder;
    QString m_path;
};

} // namespace csis::providers
