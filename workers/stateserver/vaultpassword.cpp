// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/vaultpassword.h"

#include "core/statestore/passwords.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/vault.h"

#include <condition_variable>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

VaultPassword::VaultPassword(statestore::VaultSettings settings, std::function<void(const QString &)> report)
    : m_settings(std::move(settings)), m_report(std::move(report)),
      m_thread([this](const std::stop_token &stop) { poll(stop); })
{
}

QByteArray VaultPassword::hash() const
{
    const std::lock_guard guard(m_mutex);
    return m_hash;
}

Result<void> VaultPassword::adopt(const QByteArray &password)
{
    if (const QByteArray known = hash();
        !known.isEmpty() && statestore::isPassword({.password = password}, known))
        return {};
    constexpr int cost = 10; // enough for a long random password
    files::SystemRandom random;
    return statestore::hashPassword(password, cost, random).transform([this](const QByteArray &made) {
        const std::lock_guard guard(m_mutex);
        m_hash = made;
    });
}

void VaultPassword::poll(const std::stop_token &stop)
{
    constexpr int retrySeconds = 5;
    std::condition_variable_any sleeper;
    QString lastErrorId;
    while (!stop.stop_requested()) {
        const auto done =
            readOrCreateVaultPassword(m_settings, stop).and_then([this](const QByteArray &password) {
                return adopt(password);
            });
        m_isReachable = done.has_value();
        if (done && !lastErrorId.isEmpty())
            m_report(u"Vault is available again"_s);
        if (!done && done.error().id != lastErrorId && !stop.stop_requested())
            m_report(u"cannot refresh the password of %1; other users are not affected. %2"_s.arg(
                m_settings.user, done.error().message));
        lastErrorId = done ? QString() : done.error().id;
        const std::chrono::seconds pause(done ? m_settings.refreshSeconds
                                              : std::min(m_settings.refreshSeconds, retrySeconds));
        std::unique_lock guard(m_mutex);
        sleeper.wait_for(guard, stop, pause, [] { return false; });
    }
}

} // namespace csis::stateserver
