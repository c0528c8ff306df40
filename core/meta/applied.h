// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"
#include "core/meta/revocation.h"

namespace csis::meta {

namespace file {
inline constexpr QLatin1StringView applied{"applied.yaml"};
} // namespace file

/// One entry of applied.yaml: the state of a root as its last real apply left it.
struct AppliedRoot {
    QString account; ///< as STS reported it, else as the root's runtime declares it
    QString lineage; ///< of the state
    qint64 serial = 0;
    int addresses = 0; ///< managed resource instances in the state
    QString run;       ///< that applied it
    qint64 revision = 0; ///< of the backend's shared records; 0 while it has none
    QMap<QString, QString> unseen; ///< what others changed that this checkout's configuration may lack, by address
    yaml::Record raw;  ///< the entry as recorded, other keys kept
    QString project;   ///< the `id` of that apply; empty if it is not known
    QString region;
    QString uuid;
    bool isProjectFromTags = false; ///< its last apply stored no `project`; this is not stored either
    bool explicitRemoval = false;
    bool finalSnapshots = false;
    bool hasLostState = false; ///< the next apply imports what the records list
    bool isShutDown = false; ///< by `destroy`
    QMap<QString, QStringList> uids; ///< the names under which each uid was ever applied
    QMap<QString, QString> volumes;  ///< for each volume that was ever attached, the instance ID, or "" after several
    QList<Revocation> revoked;
    QMap<QString, QString> restored; ///< when each user last got revoked access back

    friend bool operator==(const AppliedRoot &, const AppliedRoot &) = default;
};

/// applied.yaml by the name of the root (its builder, the workspace). A root that was never applied has no entry.
using AppliedRoots = QMap<QString, AppliedRoot>;

/// The entries of applied.yaml among records that were read.
AppliedRoots appliedRoots(const MetaState &meta);

/// The bytes of applied.yaml. Keys of `before`, the file's record as read, that are not ours are kept.
QByteArray encodeApplied(const AppliedRoots &roots, const yaml::Record &before = {});

} // namespace csis::meta
