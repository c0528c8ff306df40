// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/administration.h"

#include "workers/stateserver/auditlog.h"
#include "workers/stateserver/keystore.h"

#include <QFile>

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {

Result<StateSession> StateSession::open(const ServerSettings &settings, const QString &path, Access access)
{
    const auto call = statestore::Front(settings.access, settings.idSecret, settings.upperCase).callFor(path.toUtf8());
    if (!call)
        return failure(u"state.path"_s, u"'%1' is not a valid state path; use project/name"_s.arg(path));
    auto keys = access == Access::LockOnly ? statestore::KeyRing() : readKeys(settings);
    if (!keys)
        return std::unexpected(keys.error());
    auto store = openStore(settings, StoreUser::Command);
    if (!store)
        return std::unexpected(store.error());
    StateSession session;
    session.m_call = *call;
    session.m_call.by = localUser().toLatin1();
    session.m_keys = std::move(*keys);
    session.m_store = std::move(*store);
    return session;
}

Result<QList<statestore::StateSummary>> listStoredStates(const ServerSettings &settings)
{
    return openStore(settings, StoreUser::Command).and_then([](const auto &store) {
        return store->query([](statestore::Storage &storage) -> Result<QList<statestore::StateSummary>> { return statestore::listStates(storage); });
    });
}

Result<statestore::VerifyReport> verifyStore(const ServerSettings &settings)
{
    const auto keys = readKeys(settings);
    if (!keys)
        return std::unexpected(keys.error());
    return openStore(settings, StoreUser::Command).and_then([&](const auto &store) {
        return store->query([&](statestore::Storage &storage) -> Result<statestore::VerifyReport> { return statestore::verifyStorage(storage, *keys, settings.idSecret); });
    });
}

Result<QStringList> quarantine(const ServerSettings &settings, const statestore::VerifyReport &report)
{
    return openStore(settings, StoreUser::Command).and_then([&](const auto &store) {
        return store->update([&](statestore::Storage &storage) { return statestore::quarantineVersions(storage, report); });
    });
}

Result<void> addKey(const ServerSettings &settings)
{
    if (const auto keys = readKeys(settings.keyFile); !keys)
        return std::unexpected(keys.error());
    files::SystemRandom random;
    auto text = statestore::KeyRing::make(random);
    if (!text)
        return std::unexpected(text.error());
    QFile file(settings.keyFile);
    if (!file.open(QIODevice::ReadOnly))
        return failure(u"key.unreadable"_s, u"cannot read %1: %2"_s.arg(settings.keyFile, file.errorString()));
    QByteArray before = file.readAll();
    text->insert(text->end(), before.cbegin(), before.cend());
    secrets::wipe(before);
    return writeKeys(settings.keyFile, *text);
}

} // namespace csis::stateserver
