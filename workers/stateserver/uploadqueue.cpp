// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/uploadqueue.h"

namespace csis::stateserver {
namespace {

constexpr qint64 uploadWindow = qint64(36) << 20; // parsing and encrypting take several times as much
constexpr qint64 smallUpload = qint64(256) << 10;
constexpr qint64 stalledQueueMs = 2000;

} // namespace

bool UploadQueue::fits(qint64 bytes) const
{
    return m_active.isEmpty() || m_activeBytes + bytes <= uploadWindow;
}

void UploadQueue::activate(const void *owner, qint64 bytes)
{
    m_active.insert(owner, bytes);
    m_activeBytes += bytes;
    m_lastStart.start();
}

void UploadQueue::startNext()
{
    const Upload next = m_waiting.takeFirst();
    activate(next.owner, next.bytes);
    next.start();
}

bool UploadQueue::enter(const void *owner, qint64 bytes, std::function<void()> start)
{
    if (bytes <= smallUpload)
        return true;
    if (m_waiting.isEmpty() && fits(bytes)) {
        activate(owner, bytes);
        return true;
    }
    m_waiting.append({.owner = owner, .bytes = bytes, .start = std::move(start)});
    return false;
}

void UploadQueue::leave(const void *owner)
{
    m_activeBytes -= m_active.take(owner);
    m_waiting.removeIf([owner](const Upload &upload) { return upload.owner == owner; });
    while (!m_waiting.isEmpty() && fits(m_waiting.front().bytes))
        startNext();
}

void UploadQueue::relieve()
{
    if (!m_waiting.isEmpty() && m_lastStart.hasExpired(stalledQueueMs))
        startNext();
}

} // namespace csis::stateserver
