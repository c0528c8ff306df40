// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/rekey.h"

#include "core/statestore/catalog.h"
#include "core/statestore/states.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/sharedkey.h"
#include "workers/stateserver/startup.h"
#include "workers/stateserver/storefolder.h"

using namespace Qt::StringLiterals;
using csis::statestore::Storage;

namespace csis::stateserver {
namespace {

// The oldest version comes last, because a server that starts checks only that one for a missing key.
Result<void> rekeyState(Storage &storage, const QString &id, const statestore::KeyRing &keys, bool isShared,
                        Rekeyed &done)
{
    QStringList names;
    for (const QString &version : storage.list(u"versions/"_s + id))
        names.prepend(u"versions/%1/%2"_s.arg(id, version));
    names.prepend(statestore::States::fileOf(id.toLatin1()));
    files::SystemRandom random;
    for (const QString &name : std::as_const(names)) {
        const auto header = statestore::storedHeader(storage, name);
        if (header ? header->key == keys.active().id : statestore::isMissing(header.error()))
            continue;
        const Result<QByteArray> sealed = storage.read(name).and_then([&](const QByteArray &file) {
            return statestore::resealState(file, id.toLatin1(), keys, random);
        });
        if (!sealed) {
            done.problems.insert(name, sealed.error().message);
            continue;
        }
        Result<void> written = storage.replace(name, *sealed);
        if (written && isShared && header && !header->isLegacy)
            written = retireKey(storage, header->key);
        if (!written)
            return written;
        ++done.files;
    }
    return {};
}

Result<void> checkKeyInUse(const statestore::ServerSettings &settings, const Storage &storage,
                           const QByteArray &id)
{
    if (keyInUse(settings, storage) == id)
        return {};
    if (isRetiredKey(storage, id))
        return failure(
            u"server.key"_s,
            u"the first key of %1 was retired; copy the file from the server that ran 'rekey'"_s.arg(
                settings.keyFile));
    return failure(
        u"server.key"_s,
        u"the server does not use the first key of %1; keep the old keys, and restart it first"_s.arg(
            settings.keyFile));
}

} // namespace

Result<Rekeyed> rekeyStore(const statestore::ServerSettings &settings)
{
    const auto keys = readKeys(settings);
    const auto store = keys.and_then([&](const auto &) { return openStore(settings, StoreUser::Command); });
    if (!store)
        return std::unexpected(store.error());
    const bool isShared = settings.store == statestore::StoreKind::PostgreSql;
    const bool isStopped = !isShared && [&settings] {
        const AsOwner owner(settings.data);
        return takeStore(settings).has_value();
    }();
    // Repeated for each state, because a server with another first key can start at any time.
    const auto checkKey = [&](const Storage &storage) {
        return isStopped ? Result<void>() : checkKeyInUse(settings, storage, keys->active().id);
    };
    const auto states = (*store)->query([&](Storage &storage) {
        return checkKey(storage).transform([&] { return statestore::listStates(storage); });
    });
    if (!states)
        return std::unexpected(states.error());
    Rekeyed done;
    for (const statestore::StateSummary &state : *states) {
        const Result<void> updated = (*store)->update([&](Storage &storage) {
            return checkKey(storage).and_then(
                [&] { return rekeyState(storage, state.id, *keys, isShared, done); });
        });
        if (!updated)
            return std::unexpected(updated.error());
    }
    return done;
}

} // namespace csis::stateserver
