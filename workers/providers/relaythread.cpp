// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/providers/relaythread.h"

namespace csis::providers {

RelayThread::RelayThread(Relay::Settings settings, QString socket,
                         std::shared_ptr<std::atomic_bool> anyFailed)
    : m_settings(std::move(settings)), m_socket(std::move(socket)), m_anyFailed(std::move(anyFailed))
{
}

RelayThread::~RelayThread()
{
    quit();
    wait();
}

bool RelayThread::listen()
{
    std::future<bool> listening = m_listening.get_future();
    start();
    return isRunning() && listening.get();
}

QString RelayThread::failure() const
{
    const QMutexLocker lock(&m_mutex);
    return m_failure;
}

void RelayThread::run()
{
    Relay relay(m_settings);
    connect(&relay, &Relay::schemaRequested, &relay, [this] { m_schemaRequested = true; });
    connect(&relay, &Relay::failed, &relay, [this](const QString &reason) {
        const QMutexLocker lock(&m_mutex);
        if (m_failure.isEmpty())
            m_failure = reason;
        *m_anyFailed = true;
    });
    m_listening.set_value(relay.listen(m_socket));
    exec();
}

} // namespace csis::providers
