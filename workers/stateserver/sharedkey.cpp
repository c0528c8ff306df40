// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/sharedkey.h"

using namespace Qt::StringLiterals;
using csis::statestore::Storage;

namespace csis::stateserver {

Result<const statestore::StateKey *> sharedKey(const statestore::ServerSettings &settings,
                                               const Storage &storage, const statestore::KeyRing &keys)
{
    if (settings.store == statestore::StoreKind::Directory)
        return nullptr;
    const auto id = storage.read(sharedKeyName);
    if (!id && statestore::isMissing(id.error()))
        return nullptr;
    if (!id)
        return std::unexpected(id.error());
    if (const statestore::StateKey *key = keys.find(*id))
        return key;
    return failure(u"server.key"_s,
                   u"the database needs the key %1; copy %2 from another server, and restart this one"_s.arg(
                       QString::fromLatin1(*id), settings.keyFile));
}

Result<void> shareKey(Storage &storage, const QByteArray &id)
{
    if (storage.read(sharedKeyName) == id || isRetiredKey(storage, id))
        return {};
    return storage.replace(sharedKeyName, id);
}

Result<void> retireKey(Storage &storage, const QByteArray &id)
{
    return storage.replace(retiredKeyPrefix + QString::fromLatin1(id), {});
}

bool isRetiredKey(const Storage &storage, const QByteArray &id)
{
    return storage.sizeOf(retiredKeyPrefix + QString::fromLatin1(id)).has_value();
}

} // namespace csis::stateserver
