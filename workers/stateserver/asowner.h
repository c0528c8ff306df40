// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QFile>

#include <sys/stat.h>
#include <unistd.h>

namespace csis::stateserver {

/// While it lives, what root writes belongs to the owner of the data folder: else the server could not touch it.
/// An empty `folder` changes nothing.
class AsOwner
{
public:
    explicit AsOwner(const QString &folder)
    {
        struct stat status = {};
        m_isOther = ::geteuid() == 0 && ::stat(QFile::encodeName(folder).constData(), &status) == 0 && status.st_uid != 0
            && ::setegid(status.st_gid) == 0 && ::seteuid(status.st_uid) == 0;
    }
    ~AsOwner()
    {
        if (m_isOther && (::seteuid(0) != 0 || ::setegid(0) != 0))
            ::_exit(1);
    }
    AsOwner(const AsOwner &) = delete;
    AsOwner &operator=(const AsOwner &) = delete;

private:
    bool m_isOther = false;
};

} // namespace csis::stateserver
