// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/backupowner.h"

#include "workers/stateserver/backup.h"
#include "workers/stateserver/storeid.h"

#include <QProcess>

#include <algorithm>

using namespace Qt::StringLiterals;
using csis::statestore::Manifest;

namespace csis::stateserver {
namespace {

bool listsStates(const Manifest &manifest)
{
    return std::ranges::any_of(manifest.files.keys(),
                               [](const QString &name) { return name.endsWith(".tfstate"_L1); });
}

} // namespace

Result<Manifest> manifestIn(const QString &archive)
{
    QProcess tar;
    tar.start(u"tar"_s, {u"--extract"_s, u"--to-stdout"_s, u"--force-local"_s, u"--no-anchored"_s,
                         u"--occurrence"_s, u"--file="_s + archive, manifestName});
    tar.waitForFinished(-1);
    return statestore::readManifest(tar.readAllStandardOutput());
}

Result<void> checkSucceeds(Store &store, const Manifest &next, const Manifest &earlier, const QString &name)
{
    // The first release kept no store ID, but no two stores generate the same key.
    const Result<bool> isSame = store.query([&](statestore::Storage &storage) -> Result<bool> {
        if (!earlier.storeId.isEmpty())
            return continuesStore(storage, earlier.storeId);
        return std::ranges::any_of(earlier.keys,
                                   [&next](const QByteArray &key) { return next.keys.contains(key); });
    });
    if (!isSame)
        return std::unexpected(isSame.error());
    if (!*isSame)
        return failure(u"backup.other-store"_s,
                       u"no backup was made, because %1 is the backup of another store. If this server has "
                       u"lost that store, "
                       "restore it; otherwise choose another file or prefix"_s.arg(name));
    if (!listsStates(next) && listsStates(earlier))
        return failure(
            u"backup.empty"_s,
            u"no backup was made, because the store has no states and %1 has; choose another file"_s.arg(
                name));
    return {};
}

} // namespace csis::stateserver
