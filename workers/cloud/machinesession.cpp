// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/machinesession.h"

#include "workers/cloud/say.h"

#include <QElapsedTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

// A command that was sent may not be known at once where its answer is asked for.
constexpr int unknownMs = 15000;
constexpr std::chrono::milliseconds firstPause{250};
constexpr std::chrono::milliseconds longestPause{3000};

Result<live::Invocation> awaitCommand(const AwsClient &client, const QString &machine, const QString &command, int seconds,
                                      const std::stop_token &stop)
{
    QElapsedTimer clock;
    clock.start();
    std::chrono::milliseconds pause = firstPause;
    while (clock.elapsed() < (qint64(seconds) + live::deliverySeconds) * 1000) {
        const Result<QByteArray> body =
            client.call(u"ssm"_s, u"AmazonSSM.GetCommandInvocation"_s, live::invocationBody(command, machine), stop);
        const bool unknown = !body && body.error().code == "InvocationDoesNotExist"_L1 && clock.elapsed() < unknownMs;
        if (!unknown) {
            const Result<live::Invocation> answer = body ? live::readInvocation(*body) : std::unexpected(body.error());
            if (!answer || answer->isOver())
                return answer;
        }
        if (!waitFor(pause, stop))
            return failure(u"http.cancelled"_s, tr("cancelled"));
        pause = std::min(pause * 2, longestPause);
    }
    return failure(u"machine.timeout"_s, tr("the command on %1 did not end within %2 s").arg(machine).arg(seconds));
}

} // namespace

Result<live::Machine> machineAmong(const QList<live::Machine> &all, const QString &name, const QString &recorded)
{
    QList<live::Machine> standing;
    QStringList ids;
    for (const live::Machine &one : all) {
        if (!one.stands() || (recorded.isEmpty() ? one.name() != name : one.id != recorded))
            continue;
        standing.append(one);
        ids.append(one.id);
    }
    if (standing.isEmpty() && !recorded.isEmpty())
        return failure(u"machine.absent"_s, tr("instance %1, recorded for '%2', does not exist in this account and region").arg(recorded, name));
    if (standing.isEmpty())
        return failure(u"machine.absent"_s, tr("the account has no instance named '%1'").arg(name));
    if (standing.size() > 1)
        return failure(u"machine.several"_s, tr("several instances are named '%1' (%2), and the records name none of them").arg(name, ids.join(u", "_s)));
    return standing.first();
}

Result<live::Machine> machineNamed(const AwsClient &client, const QString &name, const QString &recorded, const std::stop_token &stop)
{
    const Result<QList<live::Machine>> all = client.machinesNamed(recorded.isEmpty() ? name : QString(), stop);
    return all ? machineAmong(*all, name, recorded) : std::unexpected(all.error());
}

QDateTime commandDeadline(int seconds)
{
    return QDateTime::currentDateTimeUtc().addSecs(qint64(seconds) + live::deliverySeconds);
}

Result<live::Invocation> runOnMachine(const AwsClient &client, const QString &machine, const QString &script, int seconds,
                                      const QString &comment, const std::stop_token &stop)
{
    const Result<QByteArray> sent = client.call(u"ssm"_s, u"AmazonSSM.SendCommand"_s, live::sendCommandBody(machine, script, seconds, comment), stop);
    if (!sent && sent.error().code == "InvalidInstanceId"_L1)
        return failure(u"machine.unreachable"_s, tr("no agent of Systems Manager answers for %1").arg(machine));
    const Result<QString> command = sent ? live::readCommandId(*sent) : std::unexpected(sent.error());
    if (!command)
        return std::unexpected(command.error());

    Result<live::Invocation> answer = awaitCommand(client, machine, *command, seconds, stop);
    if (answer)
        return answer;
    // An agent that reconnects would otherwise run a command that was reported as failed.
    if (const auto cancelled = client.call(u"ssm"_s, u"AmazonSSM.CancelCommand"_s, live::cancelCommandBody(*command)); !cancelled)
        answer.error().message =
            tr("%1. Command %2 may still run, because cancelling it failed: %3").arg(answer.error().message, *command, cancelled.error().message);
    return answer;
}

} // namespace csis::cloud
