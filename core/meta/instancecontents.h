// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/instancereport.h"
#include "core/yaml/record.h"

#include <QMap>
#include <QStringList>

namespace csis::meta {

/// A login account on an instance. Its values may be encrypted in the project, so they are compared by their
/// digests.
struct AccountRecord
{
    QString settings; ///< of uid, group and shell; empty while a change is unconfirmed
    bool sudo = false;
    QStringList keys; ///< sorted

    // These name the old values of a change. They are empty up to format 4, and have `***` in place of a
    // secret.
    QString details = {};     ///< the uid, the gid, the group and the shell, with spaces between them
    QStringList keyEnds = {}; ///< the last characters of each key, sorted

    QString until = {}; ///< the last day that the instance enforces, as in 2027-06-30

    friend bool operator==(const AccountRecord &a, const AccountRecord &b)
    {
        return a.settings == b.settings && a.sudo == b.sudo && a.keys == b.keys && a.until == b.until;
    }
};

/// A mounted storage, or the root volume.
struct FileSystemRecord
{
    QString volume; ///< EBS only
    QString size;   ///< in GiB, or a digest if that is encrypted; empty if unknown

    friend bool operator==(const FileSystemRecord &, const FileSystemRecord &) = default;
};

/// What is set up inside an instance, which no OpenTofu state knows. `accounts` errs on the side of access:
/// it includes whatever the instance may have fetched by itself.
struct InstanceContents
{
    static constexpr QLatin1StringView rootVolume{"/"};

    QString instance; ///< its ID; empty if nothing is recorded
    QMap<QString, AccountRecord> accounts;
    QMap<QString, FileSystemRecord> fileSystems; ///< by storage name, or `rootVolume`
    bool fetchesAccounts = false;                ///< at boot
    bool managesAccounts = false; ///< false if its accounts came with its image, or are yet to be inherited
    bool hasReconciler = false;
    InstanceReport report = {};
    QStringList upkeep = {}; ///< those of aws::upkeepEntries() that are in effect
    QString postponed =
        {}; ///< a digest of what the last apply declared, if it found the instance stopped and behind

    bool isEmpty() const { return instance.isEmpty(); }
    friend bool operator==(const InstanceContents &, const InstanceContents &) = default;
};

} // namespace csis::meta
