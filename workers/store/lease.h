// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/store/recordstore.h"

#include <QDateTime>

#include <functional>
#include <mutex>
#include <thread>

namespace csis::stateless {

/// The exclusive right to apply one estate or root module. It is renewed in the background, released on
/// destruction, and expires if the process dies.
class Lease
{
public:
    static constexpr std::chrono::minutes defaultDuration{5};

    /// A lease that was acquired with the same `token` is taken over. By default, the token is a new one.
    Lease(std::shared_ptr<RecordStore> store, const QString &estate,
          std::chrono::milliseconds duration = defaultDuration, const QString &token = {});
    ~Lease();
    Q_DISABLE_COPY_MOVE(Lease)

    /// `lost` is called from another thread if the lease cannot be kept. Errors: "stateless.lease", those of
    /// the store.
    Result<void> acquire(const std::function<void()> &lost);
    /// Whether acquire() would succeed. It writes a lease that has expired already.
    Result<void> probe() { return write(-m_duration, true); }
    /// Extends the lease. Errors: "stateless.lease" if another run has taken it over, those of the store.
    Result<void> renew();
    /// Whether acquire() found that somebody with another token had held the lease last.
    bool followsAnotherHolder() const { return m_followsAnotherHolder; }
    /// If this fails, the lease expires.
    Result<void> release();

private:
    Result<void> write(std::chrono::milliseconds validFor, bool isAcquiring);
    Result<void> replace(const RecordStore::Value &stored, std::chrono::milliseconds validFor,
                         bool isAcquiring);
    void keepAlive(const std::stop_token &stop, const std::function<void()> &lost);

    std::shared_ptr<RecordStore> m_store;
    QString m_key;
    QString m_token;
    std::chrono::milliseconds m_duration;
    bool m_followsAnotherHolder = false;
    std::mutex m_writing;
    std::jthread m_renewal;
};

} // namespace csis::stateless
