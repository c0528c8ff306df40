// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/statestore.h"

#include "core/base/tofustate.h"
#include "core/gate/storedvalue.h"
#include "workers/runs/say.h"

#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::runs {

bool isAbsentState(const QByteArray &json)
{
    const Result<TofuState> state = readTofuState(json);
    return state && state->serial == 0 && state->resources.isEmpty() && state->outputs.isEmpty();
}

StateStore::StateStore(std::unique_ptr<BucketState> bucket, Connect connect, QLatin1StringView resource,
                       Sharing sharing, int lockTimeoutSeconds)
    : m_bucket(std::move(bucket)), m_usesBucket(m_bucket != nullptr), m_connect(std::move(connect)),
      m_resource(resource), m_sharing(sharing), m_lockTimeoutSeconds(lockTimeoutSeconds)
{
}

Result<BackendClient> StateStore::client(const std::stop_token &stop)
{
    const std::scoped_lock lock(m_mutex);
    if (m_client)
        return *m_client;
    return m_connect(stop).transform([this](const BackendClient &made) { return m_client.emplace(made); });
}

// OpenTofu knows more ways to sign in, and more formats of a state.
Result<QByteArray> StateStore::pull(const std::stop_token &stop)
{
    if (m_usesBucket) {
        Result<QByteArray> state = m_bucket->read(stop);
        const bool isFinal = state ? readTofuState(*state).has_value()
                                   : state.error().code == "AccessDenied"_L1 ||
                                         state.error().code == "NoSuchBucket"_L1 || stop.stop_requested();
        if (isFinal)
            return state;
        m_usesBucket = false;
    }
    return client(stop).and_then([&](const BackendClient &tool) { return tool.pull(stop); });
}

void StateStore::expect(Expected expected)
{
    const std::scoped_lock lock(m_mutex);
    m_expected = std::max(m_expected, expected);
}

Result<QByteArray> StateStore::pullExpected(const std::stop_token &stop)
{
    using namespace std::chrono_literals;
    std::unique_lock lock(m_mutex);
    const Expected expected = m_expected;
    const QByteArray known = m_state;
    lock.unlock();
    for (auto pause = 200ms;; pause *= 2) {
        Result<QByteArray> state = pull(stop);
        const bool isAbsent = state && isAbsentState(*state);
        const bool isLate =
            isAbsent ? expected != Expected::Anything : expected == Expected::Newer && state == known;
        if (!isLate || (expected == Expected::Probably && pause > 500ms)) {
            lock.lock();
            if (state)
                m_expected = isAbsent ? Expected::Anything : Expected::Existing;
            return state;
        }
        if (pause > 7s || !cloud::waitFor(pause, stop))
            return failure(u"state.absent"_s,
                           isAbsent
                               ? tr("the backend has no state, although this run has read or written one")
                               : tr("the backend still has the state from before the apply"));
    }
}

// OpenTofu waits for a lock, and names its holder.
Result<void> StateStore::push(const QByteArray &expected, const QByteArray &state)
{
    using enum BucketState::Write;
    const Result<BucketState::Write> written = m_usesBucket ? m_bucket->replace(expected, state) : Locked;
    if (written == Done)
        return remember(state).transform([this](const Value &value) {
            const std::scoped_lock lock(m_mutex);
            m_written = value;
        });
    if (written == Outdated)
        return failure(u"run.stale"_s, tr("another run wrote to the backend at the same time"));
    return client({}).and_then(
        [&](const BackendClient &tool) { return tool.push(state, m_lockTimeoutSeconds); });
}

Result<void> StateStore::waitForLock(const std::stop_token &stop)
{
    if (m_usesBucket && m_bucket->isLocked(stop) == false)
        return {};
    return client(stop).and_then(
        [&](const BackendClient &tool) { return tool.waitForLock(m_lockTimeoutSeconds, stop); });
}

Result<stateless::RecordStore::Value> StateStore::read(const std::stop_token &stop)
{
    return pullExpected(stop).and_then([this](const QByteArray &state) { return remember(state); });
}

std::optional<stateless::RecordStore::Value> StateStore::lastWritten(const QString &) const
{
    const std::scoped_lock lock(m_mutex);
    return m_written;
}

Result<stateless::RecordStore::Value> StateStore::remember(const QByteArray &state)
{
    const Result<gate::StoredValue> stored = gate::readStoredValue(state, m_resource);
    if (!stored)
        return std::unexpected(stored.error());
    if (m_sharing == Sharing::Alone && stored->hasOtherResources)
        return failure(u"state.command"_s, tr("its location holds a state with other resources"));
    const std::scoped_lock lock(m_mutex);
    m_state = state;
    m_written.reset();
    const bool isEmpty = stored->text.isEmpty() && !stored->hasOtherResources;
    m_version = isEmpty ? QString() : u"%1:%2"_s.arg(stored->lineage).arg(stored->serial);
    return Value{stored->text, m_version};
}

QByteArray StateStore::state() const
{
    const std::scoped_lock lock(m_mutex);
    return m_state;
}

Result<bool> StateStore::putIf(const QString &, const QByteArray &bytes, const QString &version)
{
    std::unique_lock lock(m_mutex);
    if (version != m_version)
        return false;
    const QByteArray expected = m_state;
    m_written.reset();
    lock.unlock();
    const Result<void> pushed =
        gate::withStoredValue(expected, m_resource, bytes, QUuid::createUuid().toString(QUuid::WithoutBraces))
            .and_then([&](const QByteArray &state) { return push(expected, state); });
    expect(pushed ? Expected::Existing : Expected::Probably);
    if (pushed)
        return true;
    // OpenTofu's exit code is the same for a conflict, a denied write and a lost response.
    const Result<Value> now = read({});
    if (now && now->version != version)
        return now->bytes == bytes;
    return std::unexpected(pushed.error());
}

} // namespace csis::runs
