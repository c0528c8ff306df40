// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/backendclient.h"
#include "workers/store/recordstore.h"
#include "workers/team/bucketstate.h"

namespace csis::runs {

/// A store with a single value, which is a resource in a state. Keys are ignored. It uses `bucket` for as
/// long as that works, and OpenTofu otherwise.
class StateStore : public stateless::RecordStore
{
public:
    enum class Sharing { WithResources, Alone };
    using Connect = std::function<Result<BackendClient>(const std::stop_token &)>;

    /// `bucket` may be null. `connect` is called when OpenTofu is needed.
    StateStore(std::unique_ptr<BucketState> bucket, Connect connect, QLatin1StringView resource,
               Sharing sharing, int lockTimeoutSeconds);

    Result<Value> get(const QString &) override { return read({}); }
    std::optional<Value> lastWritten(const QString &key) const override;
    Result<bool> putIf(const QString &key, const QByteArray &bytes, const QString &version) override;

    /// S3 can deny for a while that a new object exists, so a state that is known to exist is read again.
    /// Error "state.absent" if it does not appear.
    Result<Value> read(const std::stop_token &stop);
    /// What the next read should find, beyond a state that this store has seen.
    enum class Expected {
        Anything,
        Probably, ///< a state; one that stays absent is no error
        Existing,
        Newer ///< than the last one that was read
    };
    void expect(Expected expected);
    /// The whole state, as last read.
    QByteArray state() const;
    /// Waits until nobody holds the state lock. The error names the holder.
    Result<void> waitForLock(const std::stop_token &stop);

private:
    Result<QByteArray> pull(const std::stop_token &stop);
    Result<QByteArray> pullExpected(const std::stop_token &stop);
    Result<void> push(const QByteArray &expected, const QByteArray &state);
    Result<Value> remember(const QByteArray &state);
    Result<BackendClient> client(const std::stop_token &stop);

    std::unique_ptr<BucketState> m_bucket;
    std::atomic<bool> m_usesBucket;
    Connect m_connect;
    std::optional<BackendClient> m_client;
    QLatin1StringView m_resource;
    Sharing m_sharing;
    int m_lockTimeoutSeconds;
    mutable std::mutex m_mutex;
    QByteArray m_state;
    QString m_version;
    std::optional<Value> m_written; ///< until the next read
    Expected m_expected = Expected::Anything;
};

/// Whether this is what a backend gives for a state that was never written.
bool isAbsentState(const QByteArray &json);

} // namespace csis::runs
