// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/providers/relay.h"

#include <QMutex>
#include <QThread>

#include <atomic>
#include <future>

namespace csis::providers {

/// Runs a relay on a thread of its own, so that it responds while the caller waits for OpenTofu. The
/// destructor ends the relay and its providers.
class RelayThread : private QThread
{
public:
    /// `anyFailed` is set when the relay fails.
    RelayThread(Relay::Settings settings, QString socket, std::shared_ptr<std::atomic_bool> anyFailed);
    ~RelayThread() override;

    /// Starts the thread, and returns whether the relay accepts connections. Call it once.
    bool listen();
    bool wasSchemaRequested() const { return m_schemaRequested; }
    /// The first failure of the relay or a provider; empty if there was none.
    QString failure() const;

private:
    void run() override;

    Relay::Settings m_settings;
    QString m_socket;
    std::shared_ptr<std::atomic_bool> m_anyFailed;
    std::promise<bool> m_listening;
    std::atomic_bool m_schemaRequested = false;
    mutable QMutex m_mutex;
    QString m_failure;
};

} // namespace csis::providers
