// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/restorechanges.h"

#include "core/statestore/catalog.h"
#include "core/statestore/states.h"
#include "workers/files/atomic.h"
#include "workers/stateserver/archivefolder.h"

using namespace Qt::StringLiterals;
using csis::statestore::StateSummary;

namespace csis::stateserver {
namespace {

QMap<QString, StateSummary> currentStates(statestore::Storage &storage)
{
    QMap<QString, StateSummary> states;
    for (const StateSummary &state : statestore::listStates(storage)) {
        if (!state.isDeleted && !state.latest.name.isEmpty())
            states.insert(state.id, state);
    }
    return states;
}

} // namespace

RestoreChanges compareWithBackup(statestore::Storage &store, statestore::Storage &backup)
{
    RestoreChanges changes;
    const QMap<QString, StateSummary> saved = currentStates(backup);
    for (const StateSummary &state : currentStates(store)) {
        const QString name = state.path.isEmpty() ? state.id : state.path;
        const statestore::VersionSummary old = saved.value(state.id).latest;
        if (!saved.contains(state.id))
            changes.absent.insert(state.id, name);
        else if (!state.isLost &&
                 (state.latest.writtenAt != old.writtenAt || state.latest.serial != old.serial))
            changes.reverted.append(name);
    }
    changes.reverted.sort();
    return changes;
}

Result<bool> carryOver(const statestore::Storage &store, const QString &id, const QString &path,
                       const ArchiveFolder &backup, const statestore::KeyRing &keys,
                       const QByteArray &idSecret, QStringList &leftOut)
{
    const auto parsed = statestore::readPath(path.toUtf8(), true);
    if (parsed && statestore::stateId(*parsed, idSecret) != id.toLatin1())
        return false; // no client can ask for it
    const auto put = [&backup](const QString &name, const QByteArray &bytes) {
        return files::replaceFile(backup.file(name), bytes, {.mode = 0600});
    };
    const QString current = statestore::States::fileOf(id.toLatin1());
    QStringList names{current};
    for (const QString &version : store.list(u"versions/"_s + id))
        names.append(u"versions/%1/%2"_s.arg(id, version));
    for (const QString &lock : store.list(u"locks"_s)) {
        if (lock.startsWith(id + u'.'))
            names.append(u"locks/"_s + lock);
    }
    bool isKept = false;
    for (const QString &name : std::as_const(names)) {
        const Result<QByteArray> bytes = store.read(name);
        if (!bytes || (name.endsWith(".tfstate"_L1) && !statestore::openState(*bytes, id.toLatin1(), keys))) {
            if (name != current)
                leftOut.append(name);
            continue;
        }
        if (const Result<void> written = put(name, *bytes); !written)
            return std::unexpected(written.error());
        isKept = isKept || name == current;
    }
    return put(u"inventory/"_s + id, parsed ? path.toUtf8() : QByteArray()).transform([isKept] {
        return isKept;
    });
}

} // namespace csis::stateserver
