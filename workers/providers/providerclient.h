// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/providers/providerprocess.h"

#include <QThread>

#include <stop_token>

namespace csis::providers {

/// A provider for blocking calls. It runs on a thread of its own, because an event loop in the caller's
/// thread would deliver the caller's events. Use it from one thread at a time.
class ProviderClient
{
public:
    /// As for ProviderProcess.
    ProviderClient(const process::Command &command, const QString &socketFolder);
    ~ProviderClient();
    Q_DISABLE_COPY_MOVE(ProviderClient)

    /// Calls a method of the provider's service. Returns nothing after the timeout or a stop.
    std::optional<GrpcReply> call(const char *method, const QByteArray &message, std::chrono::minutes timeout,
                                  const std::stop_token &stop = {});

private:
    QThread m_thread;
    QObject m_context;                           ///< lives in m_thread
    std::unique_ptr<ProviderProcess> m_provider; ///< used only in m_thread
};

} // namespace csis::providers
