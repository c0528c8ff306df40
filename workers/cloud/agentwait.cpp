// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/agentwait.h"

#include "workers/cloud/instancecommand.h"
#include "workers/cloud/powerchange.h"
#include "workers/cloud/say.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

Result<bool> isAgentConnected(const AwsClient &client, const QString &instance)
{
    const QByteArray body = QJsonDocument(QJsonObject{{u"Target"_s, instance}}).toJson();
    return client.call(u"ssm"_s, u"AmazonSSM.GetConnectionStatus"_s, body)
        .transform([](const QByteArray &json) {
            return QJsonDocument::fromJson(json)["Status"_L1].toString().toLower() == "connected"_L1;
        });
}

Result<bool> doesAgentAnswer(const AwsClient &client, const QString &instance)
{
    constexpr int seconds = 30;
    const Result<live::Invocation> answer =
        runOnInstance(client, {.id = instance,
                               .script = [](const QDateTime &) { return u"true"_s; },
                               .seconds = seconds,
                               .comment = u"csis connect"_s,
                               .longestAgentWait = std::chrono::seconds(0)});
    if (!answer &&
        (answer.error().id == "machine.unreachable"_L1 || answer.error().id == "machine.timeout"_L1))
        return false;
    return answer.transform(&live::Invocation::isGood);
}

} // namespace

// An administrator's policy allows only the first of these two checks, and a member's only the second.
Result<void> awaitStartingAgent(const AwsClient &client, const QString &name, const QString &instance,
                                const std::function<void()> &onWait)
{
    if (!hasJustStarted(client, instance).value_or(false))
        return {};
    for (const auto check : {doesAgentAnswer, isAgentConnected}) {
        const Result<bool> isConnected = check(client, instance);
        if (!isConnected)
            continue;
        if (*isConnected)
            return {};
        onWait();
        const Wait wait{
            std::chrono::minutes(5),
            silentAgent(tr("%1 is running, but its SSM agent has not connected").arg(instance), name)};
        return waitUntil(client, wait, [&] { return check(client, instance); });
    }
    return {};
}

} // namespace csis::cloud
