// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis::files {

/// A file in the user's cache directory, which only that user can read. Losing it costs only time.
class UserCacheFile
{
public:
    /// `key` can be any text.
    UserCacheFile(const QString &folder, const QString &key);

    /// Empty if it is missing or unreadable.
    QByteArray read() const;
    Result<void> write(const QByteArray &bytes) const;

private:
    QString m_path;
};

} // namespace csis::files
