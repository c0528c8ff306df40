// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/powerchange.h"

#include "workers/cloud/say.h"

#include <QDateTime>

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::cloud {
namespace {

constexpr auto longestPowerChange = 15min;

Result<live::Element> listedInstance(const AwsClient &client, const QString &instance)
{
    return describeInstances(client, {{u"InstanceId.1"_s, instance}}).transform([](const auto &found) {
        return found.value(0);
    });
}

} // namespace

PowerChange::PowerChange(AwsClient client, QString instance, Goal goal, Progress progress,
                         std::chrono::minutes capacityWait, std::function<void()> onNoCapacity)
    : m_client(std::move(client)), m_instance(std::move(instance)), m_goal(goal),
      m_progress(std::move(progress)), m_onNoCapacity(std::move(onNoCapacity)),
      m_capacityDeadline(capacityWait), m_deadline(capacityWait + longestPowerChange)
{
}

void PowerChange::completeAll(std::span<PowerChange> changes)
{
    if (changes.empty())
        return;
    std::ignore = waitUntil(changes.front().m_client, {}, [changes] {
        bool haveAllEnded = true;
        for (PowerChange &change : changes)
            haveAllEnded &= change.advance();
        return haveAllEnded;
    });
}

Result<void> PowerChange::result() const
{
    return m_result.value_or(failure(u"http.cancelled"_s, tr("cancelled")));
}

QString PowerChange::goalName() const
{
    return m_goal == Goal::Running ? u"running"_s : u"stopped"_s;
}

// Returns whether it has ended.
bool PowerChange::advance()
{
    if (m_result || !m_nextAttempt.hasExpired())
        return m_result.has_value();
    const Result<bool> isReached = observe();
    if (isReached.value_or(false))
        m_result.emplace();
    else if (!isReached && !waitsForCapacity(isReached.error()) &&
             (!isTransient(isReached.error()) || m_deadline.hasExpired()))
        m_result = std::unexpected(isReached.error());
    else if (m_deadline.hasExpired())
        m_result =
            failure(u"instance.timeout"_s,
                    (m_goal == Goal::Running
                         ? tr("Instance %1 did not start within 15 minutes. Check it in the AWS console.")
                         : tr("Instance %1 did not stop within 15 minutes. Stop it in the AWS console, then "
                              "run again."))
                        .arg(m_instance));
    return m_result.has_value();
}

bool PowerChange::waitsForCapacity(const Error &error)
{
    if (!error.code.endsWith("InsufficientInstanceCapacity"_L1) || m_capacityDeadline.hasExpired())
        return false;
    m_capacityPause = std::min(2 * m_capacityPause, 60s);
    m_nextAttempt.setRemainingTime(m_capacityPause);
    if (m_onNoCapacity)
        m_onNoCapacity();
    return true;
}

Result<bool> PowerChange::observe()
{
    const Result<live::Element> listed = listedInstance(m_client, m_instance);
    if (!listed)
        return std::unexpected(listed.error());
    const QString &state = (*listed)["instanceState"_L1]["name"_L1].text;
    if (state == "terminated"_L1 && m_goal == Goal::Stopped)
        return failure(u"instance.terminated"_s,
                       tr("instance %1 was terminated in the meantime").arg(m_instance));
    // EC2 also accepts a start that then fails, as when a volume's key cannot be used.
    const bool hasFallenBack = m_goal == Goal::Running && state == "stopped"_L1 && m_becomesVisible &&
                               (m_hasSeenPending || m_becomesVisible->hasExpired());
    if (state == "terminated"_L1 || hasFallenBack)
        return failure(u"instance.not-started"_s,
                       tr("Instance %1 did not start and is %2. AWS gives this reason: %3")
                           .arg(m_instance, state, (*listed)["stateReason"_L1]["message"_L1].text));
    m_hasSeenChange |= state != goalName();
    m_hasSeenPending |= m_becomesVisible && state == "pending"_L1;
    if (!m_becomesVisible || !m_hasSeenChange)
        return request(state);
    if (state != goalName() && std::exchange(m_shownState, state) != state)
        m_progress(tr("Instance %1 is %2").arg(m_instance, state));
    return state == goalName();
}

Result<bool> PowerChange::request(const QString &listedState)
{
    const Result<live::Element> answer =
        m_client.query({u"ec2"_s,
                        m_goal == Goal::Running ? u"StartInstances"_s : u"StopInstances"_s,
                        {{u"InstanceId.1"_s, m_instance}}});
    if (answer) {
        m_becomesVisible.emplace(1min);
        return (*answer)["instancesSet"_L1]["item"_L1]["previousState"_L1]["name"_L1].text == goalName();
    }
    // The opposite change has to end first.
    if (answer.error().code == "IncorrectInstanceState"_L1) {
        if (std::exchange(m_shownState, listedState) != listedState && listedState != goalName())
            m_progress(tr("Instance %1 is %2").arg(m_instance, listedState));
        m_hasSeenChange = false;
        return false;
    }
    // Somebody who may not send the request has only the list to go by.
    if (answer.error().code == "UnauthorizedOperation"_L1 && listedState == goalName())
        return true;
    return std::unexpected(answer.error());
}

Result<void> stopInstances(const AwsClient &client, const QStringList &instances, const Progress &progress)
{
    std::vector<PowerChange> changes;
    for (const QString &instance : instances)
        changes.emplace_back(client, instance, PowerChange::Goal::Stopped, progress);
    PowerChange::completeAll(changes);
    const Result<void> first = changes.empty() ? Result<void>() : changes.front().result();
    return !first && first.error().id == "instance.terminated"_L1 ? Result<void>() : first;
}

Result<bool> staysStopped(const AwsClient &client, const std::function<Result<bool>()> &isStopped)
{
    Result<bool> last;
    const auto hasStarted = [&] {
        last = isStopped();
        return last.transform(std::logical_not());
    };
    return waitUntil(client, {.limit = 10s, .firstPause = 1s}, hasStarted).and_then([&] { return last; });
}

Result<bool> hasJustStarted(const AwsClient &client, const QString &instance)
{
    return listedInstance(client, instance).transform([](const live::Element &listed) {
        const QString &state = listed["instanceState"_L1]["name"_L1].text;
        const QDateTime started = QDateTime::fromString(listed["launchTime"_L1].text, Qt::ISODate);
        return (state == "pending"_L1 || state == "running"_L1) && started.isValid() &&
               std::chrono::abs(QDateTime::currentDateTimeUtc() - started) < 3min;
    });
}

} // namespace csis::cloud
