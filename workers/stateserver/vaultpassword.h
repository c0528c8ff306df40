// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

namespace csis::stateserver {

/// Follows a password in Vault on its own thread, so that no request ever waits for Vault.
class VaultPassword
{
public:
    /// `report` is called on that thread when Vault fails or recovers.
    VaultPassword(statestore::VaultSettings settings, std::function<void(const QString &)> report);

    /// The bcrypt hash of the last password read; empty before the first.
    QByteArray hash() const;
    bool isReachable() const { return m_isReachable; }

private:
    void poll(const std::stop_token &stop);
    Result<void> adopt(const QByteArray &password);

    statestore::VaultSettings m_settings;
    std::function<void(const QString &)> m_report;
    mutable std::mutex m_mutex;
    QByteArray m_hash;
    std::atomic<bool> m_isReachable = false;
    std::jthread m_thread; ///< last, so that it stops before the members it uses are destroyed
};

} // namespace csis::stateserver
