// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/management.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/sharedkey.h"
#include "workers/stateserver/store.h"

namespace csis::stateserver {

/// Gives a command access to one state, whether or not servers are running.
class StateSession
{
public:
    /// Releasing a lock needs no key, so it also works when the key is lost.
    enum class Access { Read, Write, LockOnly };

    /// Returns `work(service, call)`. Errors: "state.path", those of readKeys and openStore.
    template<class Work>
    static std::invoke_result_t<Work, statestore::Service &, statestore::StateCall>
    run(const statestore::ServerSettings &settings, const QString &path, Access access, const Work &work)
    {
        const auto session = open(settings, path, access);
        if (!session)
            return std::unexpected(session.error());
        const auto withService = [&](statestore::Storage &storage) {
            files::SystemRandom random;
            const files::SystemClock clock;
            const auto shared = access == Access::Write ? sharedKey(settings, storage, session->m_keys) : nullptr;
            return shared.and_then([&](const statestore::StateKey *key) {
                statestore::Service service(storage, session->m_keys, random, clock,
                                            {.versions = settings.versions, .sharedKey = key}, true);
                return work(service, session->m_call);
            });
        };
        return access == Access::Read ? session->m_store->query(withService)
                                      : session->m_store->update(withService);
    }

private:
    static Result<StateSession> open(const statestore::ServerSettings &settings, const QString &path,
                                     Access access);

    statestore::StateCall m_call;
    statestore::KeyRing m_keys;
    std::unique_ptr<Store> m_store;
};

Result<QList<statestore::StateSummary>> listStoredStates(const statestore::ServerSettings &settings);
Result<statestore::VerifyReport> verifyStore(const statestore::ServerSettings &settings);
/// Moves the damaged versions that verifyStore() found out of the history, and returns their names.
Result<QStringList> quarantine(const statestore::ServerSettings &settings, const statestore::VerifyReport &report);
/// Adds a key at the top of the key file. The server writes with it after its next start.
Result<void> addKey(const statestore::ServerSettings &settings);

} // namespace csis::stateserver
