// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/instancecommand.h"

#include "core/base/remedies.h"
#include "workers/cloud/powerchange.h"
#include "workers/cloud/say.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::cloud {
namespace {

Result<live::Invocation> awaitInvocation(const AwsClient &client, const InstanceCommand &command,
                                         const QString &commandId)
{
    const Wait wait{
        std::chrono::seconds(qint64(command.seconds) + live::deliverySeconds),
        Error{u"machine.timeout"_s,
              tr("the command on %1 did not end within %2 s").arg(command.id).arg(command.seconds)}};
    Result<live::Invocation> answer;
    const auto hasEnded = [&]() -> Result<bool> {
        answer = client
                     .call(u"ssm"_s, u"AmazonSSM.GetCommandInvocation"_s,
                           live::invocationBody(commandId, command.id))
                     .and_then(live::readInvocation);
        // Systems Manager can give either answer for a command that it has just accepted.
        if (!answer && (answer.error().code == "InvocationDoesNotExist"_L1 ||
                        answer.error().code == "InvalidPluginName"_L1))
            return false;
        return answer.transform(&live::Invocation::isOver);
    };
    return waitUntil(client, wait, hasEnded).and_then([&] { return answer; });
}

// A lost answer makes the connection send the command twice. Every script is safe to repeat.
Result<live::Invocation> sendAndAwait(const AwsClient &client, const InstanceCommand &command)
{
    const QDateTime deadline =
        QDateTime::currentDateTimeUtc().addSecs(qint64(command.seconds) + live::deliverySeconds);
    const Result<QByteArray> sent = client.call(
        u"ssm"_s, u"AmazonSSM.SendCommand"_s,
        live::sendCommandBody(command.id, command.script(deadline), command.seconds, command.comment));
    if (!sent && sent.error().code == "InvalidInstanceId"_L1)
        return std::unexpected(
            silentAgent(tr("no agent of Systems Manager answers for %1").arg(command.id), command.name));
    const Result<QString> commandId = sent.and_then(live::readCommandId);
    if (!commandId)
        return std::unexpected(commandId.error());
    Result<live::Invocation> answer = awaitInvocation(client, command, *commandId);
    if (answer)
        return answer;
    // An agent that reconnects would otherwise run a command that was reported as failed.
    if (const Result<QByteArray> cancelled = client.stoppedBy({}).call(u"ssm"_s, u"AmazonSSM.CancelCommand"_s,
                                                                       live::cancelCommandBody(*commandId));
        !cancelled)
        answer.error().message = tr("%1. Command %2 may still run, because cancelling it failed: %3")
                                     .arg(answer.error().message, *commandId, cancelled.error().message);
    return answer;
}

} // namespace

Result<live::Invocation> runOnInstance(const AwsClient &client, const InstanceCommand &command)
{
    Result<live::Invocation> answer;
    bool isStarting = false;
    const auto isSettled = [&] {
        answer = sendAndAwait(client, command);
        const bool wasStarting = std::exchange(
            isStarting, isUndelivered(answer) && hasJustStarted(client, command.id).value_or(false));
        if (isStarting && !wasStarting && command.progress)
            command.progress(
                tr("Instance %1 has just started. Waiting for its SSM agent.").arg(command.name));
        return !isStarting;
    };
    // Without a limit, hasJustStarted() ends the wait.
    const Wait wait{.limit = command.longestAgentWait.or_else(reportWaitLimit), .firstPause = 3s};
    if (const Result<void> waited = waitUntil(client, wait, isSettled); !waited)
        return std::unexpected(waited.error());
    if (!isStarting)
        return answer;
    return std::unexpected(Error{u"machine.unreachable"_s,
                                 tr("no agent of Systems Manager answers for %1 yet").arg(command.id),
                                 agentIsStarting});
}

bool isUndelivered(const Result<live::Invocation> &answer)
{
    return answer
               ? answer->exit < 0 && answer->out.isEmpty()
               : answer.error().id == "machine.unreachable"_L1 || answer.error().id == "machine.timeout"_L1;
}

// An agent whose first request was denied, or had no route, sleeps for up to an hour.
Error silentAgent(const QString &cause, const QString &name)
{
    const Remedy reboot = Remedies::reboot(name);
    return {u"machine.unreachable"_s,
            tr("%1 (it may be asleep after a failed attempt, and `%2` wakes it)").arg(cause, mention(reboot)),
            {},
            {{}, {reboot}}};
}

std::optional<std::chrono::seconds> reportWaitLimit()
{
    bool isSet = false;
    const std::chrono::seconds limit(qEnvironmentVariableIntValue("CSIS_REPORT_WAIT", &isSet));
    return isSet ? std::optional(limit) : std::nullopt;
}

} // namespace csis::cloud
