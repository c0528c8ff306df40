// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QHash>
#include <QList>

#include <functional>

namespace csis::stateserver {

/// Bounds memory by receiving only a few large bodies at a time. The others wait in their sockets, in order
/// of arrival, because a client that is rejected retries only twice.
class UploadQueue
{
public:
    /// True if the upload can start now. Otherwise `start` is called later, and must not re-enter the queue.
    bool enter(const void *owner, qint64 bytes, std::function<void()> start);
    /// Ends or abandons the owner's upload, if it has one.
    void leave(const void *owner);
    /// Call regularly. Starts one more upload if slow clients are holding up the queue.
    void relieve();
    qsizetype waiting() const { return m_waiting.size(); }

private:
    struct Upload
    {
        const void *owner;
        qint64 bytes;
        std::function<void()> start;
    };
    bool fits(qint64 bytes) const;
    void activate(const void *owner, qint64 bytes);
    void startNext();

    QList<Upload> m_waiting;
    QHash<const void *, qint64> m_active;
    qint64 m_activeBytes = 0;
    QElapsedTimer m_lastStart;
};

} // namespace csis::stateserver
