// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/providerclient.h"

#include <QDeadlineTimer>

#include <future>

using namespace std::chrono_literals;

namespace csis::providers {

ProviderClient::ProviderClient(const process::Command &command, const QString &socketFolder)
{
    m_context.moveToThread(&m_thread);
    m_thread.start();
    QMetaObject::invokeMethod(&m_context, [this, command, socketFolder] {
        m_provider = std::make_unique<ProviderProcess>(command, socketFolder);
    });
}

ProviderClient::~ProviderClient()
{
    QMetaObject::invokeMethod(&m_context, [this] { m_provider.reset(); }, Qt::BlockingQueuedConnection);
    m_thread.quit();
    m_thread.wait();
}

std::optional<GrpcReply> ProviderClient::call(const char *method, const QByteArray &message,
                                              std::chrono::minutes timeout, const std::stop_token &stop)
{
    // Shared, because the reply may arrive after this function has given up.
    const auto promise = std::make_shared<std::promise<GrpcReply>>();
    std::future<GrpcReply> future = promise->get_future();
    QMetaObject::invokeMethod(&m_context, [this, method, message, promise] {
        m_provider->call(providerService.toByteArray() + method, grpcBody(message),
                         [promise](const GrpcReply &reply) { promise->set_value(reply); });
    });
    const QDeadlineTimer deadline(timeout);
    while (future.wait_for(100ms) != std::future_status::ready) {
        if (stop.stop_requested() || deadline.hasExpired())
            return std::nullopt;
    }
    return future.get();
}

} // namespace csis::providers
