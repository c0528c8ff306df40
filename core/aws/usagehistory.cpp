// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/usagehistory.h"

#include "core/aws/addresses.h"
#include "core/aws/volumemoves.h"
#include "core/base/text.h"
#include "core/meta/resources.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

UsageHistory::UsageHistory(const meta::MetaState &meta)
{
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta)) {
        for (const auto &[uid, names] : root.uids.asKeyValueRange()) {
            m_names[uid] += names;
            for (const QString &name : names)
                m_uids[name].append(uid);
        }
        for (const auto &[volume, instance] : root.volumes.asKeyValueRange())
            m_volumes.insert(volume, m_volumes.contains(volume) ? QString() : instance);
    }
}

QString UsageHistory::uidKey(const QString &uid, bool isPublic)
{
    constexpr qsizetype length = 16;
    return isPublic ? uid : u"sha256-"_s + sha256Hex(uid.toUtf8()).left(length);
}

QStringList UsageHistory::namesOf(const QString &uid) const
{
    return m_names.isEmpty() ? QStringList() : m_names.value(uid) + m_names.value(uidKey(uid, false));
}

bool UsageHistory::mayFormat(const Scope &scope, const model::Storage &storage,
                             const QString &instanceId) const
{
    const meta::ResourceRecord record = meta::Resources(scope.meta).find(storagesKind, storage.name);
    const QString state = scope.meta.storageState.value(storage.name).state;
    if (record.retained || state == "archived"_L1)
        return false;
    if (state.isEmpty() || state == "destroyed"_L1 ||
        (scope.recreated.contains(moduleAddress(storage.ref())) && !changesZone(storage, scope.meta)))
        return startsEmpty(storage, scope.meta);
    // A volume that no instance has had is still new after a move to another zone.
    if (!startsEmpty(storage, scope.meta) &&
        (storage.replacesVolume.isEmpty() ||
         (isRestoredInPlace(storage, scope.meta) && !changesZone(storage, scope.meta))))
        return false;
    return !record.id.isEmpty() && record.createdEmpty == record.id &&
           (!m_volumes.contains(record.id) ||
            (!instanceId.isEmpty() && m_volumes.value(record.id) == instanceId));
}

bool startsEmpty(const model::Storage &storage, const meta::MetaState &meta)
{
    return storage.snapshotId.isEmpty() && meta.storageState.value(storage.name).state != "archived"_L1;
}

} // namespace csis::aws
