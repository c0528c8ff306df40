// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

namespace csis::desk {

/// How a project's directory relates to the team's git repository.
struct SharingStatus
{
    bool isRepository = false;
    bool hasIdentity = false;     ///< git knows the user's name and email address
    QString remote = {};          ///< its address, without credentials; empty if there is none
    QStringList uncommitted = {}; ///< files, relative to the project; without a repository, its top level
    QStringList committed = {};   ///< the files that the commits ahead change
    int ahead = 0;                ///< commits that the remote lacks
    int behind = 0;               ///< as of the last fetch
    QString problem = {};         ///< why the remote could not be asked, or git is in the middle of something

    bool hasUnshared() const { return ahead > 0 || !uncommitted.isEmpty(); }
};

/// A file in which the user and a colleague changed the same lines.
struct MergeConflict
{
    QString file;
    QByteArray base;
    QByteArray mine;
    QByteArray theirs;
    std::optional<QByteArray> resolution = {};
};

/// What the user enters to share. The rest of the fields are needed only the first time.
struct ShareRequest
{
    QString message;
    QString remote = {};
    QString authorName = {};
    QString authorEmail = {};
};

} // namespace csis::desk
