// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/rekey.h"

#include "core/statestore/catalog.h"
#include "core/statestore/states.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/asowner.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/startup.h"
#include "workers/stateserver/storefolder.h"

using namespace Qt::StringLiterals;
using csis::statestore::Storage;

namespace csis::stateserver {
namespace {

// The oldest version comes last, because a server that starts checks only that one for a missing key.
Result<void> rekeyState(Storage &storage, const QString &id, const statestore::KeyRing &keys, Rekeyed &done)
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
        if (!sealed)
            done.problems.insert(name, sealed.error().message);
        else if (Result<void> written = storage.replace(name, *sealed); !written)
            return written;
        else
            ++done.files;
    }
    return {};
}

} // namespace

Result<Rekeyed> rekeyStore(const statestore::ServerSettings &settings)
{
    const auto keys = readKeys(settings);
    const auto store = keys.and_then([&](const auto &) { return openStore(settings, StoreUser::Command); });
    if (!store)
        return std::unexpected(store.error());
    const bool isStopped = settings.store == statestore::StoreKind::Directory && [&settings] {
        const AsOwner owner(settings.data);
        return takeStore(settings).has_value();
    }();
    const auto states = (*store)->query([&](Storage &storage) -> Result<QList<statestore::StateSummary>> {
        if (!isStopped && keyInUse(settings, storage) != keys->active().id)
            return failure(
                u"server.key"_s,
                u"nothing was changed, because the server does not use the first key of %1 yet; restart it first"_s
                    .arg(settings.keyFile));
        return statestore::listStates(storage);
    });
    if (!states)
        return std::unexpected(states.error());
    Rekeyed done;
    for (const statestore::StateSummary &state : *states) {
        const Result<void> updated =
            (*store)->update([&](Storage &storage) { return rekeyState(storage, state.id, *keys, done); });
        if (!updated)
            return std::unexpected(updated.error());
    }
    return done;
}

} // namespace csis::stateserver
