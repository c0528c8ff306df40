// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/machinesession.h"

#include "workers/cloud/requests.h"
#include "workers/cloud/say.h"


#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

Result<live::Invocation> awaitCommand(const AwsClient &client, const QString &machine, const QString &command, int seconds)
{
    const Wait wait{std::chrono::seconds(qint64(seconds) + live::deliverySeconds),
                    Error{u"machine.timeout"_s, tr("the command on %1 did not end within %2 s").arg(machine).arg(seconds)}};
    Result<live::Invocation> answer;
    return waitUntil(client, wait, [&]() -> Result<bool> {
        answer = client.call(u"ssm"_s, u"AmazonSSM.GetCommandInvocation"_s, live::invocationBody(command, machine)).and_then(live::readInvocation);
        // Systems Manager can give either answer for a command that it has just accepted.
        if (!answer && (answer.error().code == "InvocationDoesNotExist"_L1 || answer.error().code == "InvalidPluginName"_L1))
            return false;
        return answer.transform(&live::Invocation::isOver);
    }).and_then([&] { return answer; });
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

Result<live::Machine> machineNamed(const AwsClient &client, const QString &name, const QString &recorded)
{
    const Result<QList<live::Machine>> all = client.machinesNamed(recorded.isEmpty() ? name : QString());
    return all ? machineAmong(*all, name, recorded) : std::unexpected(all.error());
}

QDateTime commandDeadline(int seconds)
{
    return QDateTime::currentDateTimeUtc().addSecs(qint64(seconds) + live::deliverySeconds);
}

Result<live::Invocation> runOnMachine(const AwsClient &client, const QString &machine, const QString &script, int seconds,
                                      const QString &comment)
{
    const Result<QByteArray> sent = client.call(u"ssm"_s, u"AmazonSSM.SendCommand"_s, live::sendCommandBody(machine, script, seconds, comment));
    if (!sent && sent.error().code == "InvalidInstanceId"_L1)
        return failure(u"machine.unreachable"_s, tr("no agent of Systems Manager answers for %1").arg(machine));
    const Result<QString> command = sent ? live::readCommandId(*sent) : std::unexpected(sent.error());
    if (!command)
        return std::unexpected(command.error());

    Result<live::Invocation> answer = awaitCommand(client, machine, *command, seconds);
    if (answer)
        return answer;
    // An agent that reconnects would otherwise run a command that was reported as failed.
    if (const auto cancelled = client.stoppedBy({}).call(u"ssm"_s, u"AmazonSSM.CancelCommand"_s, live::cancelCommandBody(*command)); !cancelled)
        answer.error().message =
            tr("%1. Command %2 may still run, because cancelling it failed: %3").arg(answer.error().message, *command, cancelled.error().message);
    return answer;
}

} // namespace csis::cloud
