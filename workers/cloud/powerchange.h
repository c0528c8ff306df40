// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/requests.h"

#include <QDeadlineTimer>

#include <span>

namespace csis::cloud {

/// The start or the clean shutdown of one instance. EC2's lists can lag behind, so the request is always
/// sent, and a listed state counts only once a change has been seen or EC2's answer confirms it.
class PowerChange
{
public:
    enum class Goal { Running, Stopped };

    /// `onNoCapacity` is called before each further attempt at a start, for which there is `capacityWait`.
    PowerChange(AwsClient client, QString instance, Goal goal, Progress progress,
                std::chrono::minutes capacityWait = {}, std::function<void()> onNoCapacity = {});

    /// Sends all requests, and then waits up to 15 minutes for all. One failure does not affect the others.
    static void completeAll(std::span<PowerChange> changes);

    /// Errors: "instance.terminated", "instance.not-started", "instance.timeout" and those of AwsClient.
    Result<void> result() const;

private:
    bool advance();
    Result<bool> observe();
    Result<bool> request(const QString &listedState);
    bool waitsForCapacity(const Error &error);
    QString goalName() const;

    AwsClient m_client;
    QString m_instance;
    Goal m_goal;
    Progress m_progress;
    std::function<void()> m_onNoCapacity;
    QDeadlineTimer m_capacityDeadline;
    QDeadlineTimer m_deadline;
    QDeadlineTimer m_nextAttempt;
    std::chrono::seconds m_capacityPause{1};
    std::optional<QDeadlineTimer> m_becomesVisible; ///< set once EC2 has accepted the request
    bool m_hasSeenChange = false;
    bool m_hasSeenPending = false;
    QString m_shownState;
    std::optional<Result<void>> m_result;
};

/// Stops these instances together. One that is terminated counts as stopped. Returns the result of the first.
Result<void> stopInstances(const AwsClient &client, const QStringList &instances, const Progress &progress);

/// EC2 can still list an instance as stopped just after its start. This repeats `isStopped` for at least ten
/// seconds, and returns false as soon as that does.
Result<bool> staysStopped(const AwsClient &client, const std::function<Result<bool>()> &isStopped);

/// Whether the instance started so recently that its SSM agent may not have registered yet.
Result<bool> hasJustStarted(const AwsClient &client, const QString &instance);

} // namespace csis::cloud
