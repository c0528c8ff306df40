// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/ssm.h"

#include "core/live/say.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::live {

bool Invocation::isOver() const
{
    return status != "Pending"_L1 && status != "InProgress"_L1 && status != "Delayed"_L1 && status != "Cancelling"_L1;
}

QByteArray sendCommandBody(const QString &machine, const QString &script, int seconds, const QString &comment)
{
    constexpr int longestComment = 100;
    const QJsonObject parameters{{u"commands"_s, QJsonArray{script}}, {u"executionTimeout"_s, QJsonArray{QString::number(seconds)}}};
    const QJsonObject body{{u"DocumentName"_s, u"AWS-RunShellScript"_s},
                           {u"InstanceIds"_s, QJsonArray{machine}},
                           {u"Comment"_s, comment.left(longestComment)},
                           {u"TimeoutSeconds"_s, deliverySeconds},
                           {u"Parameters"_s, parameters}};
    return QJsonDocument(body).toJson(QJsonDocument::Compact);
}

Result<QString> readCommandId(const QByteArray &json)
{
    const QString id = QJsonDocument::fromJson(json)["Command"_L1]["CommandId"_L1].toString();
    if (id.isEmpty())
        return failure(u"aws.answer"_s, tr("the response has no command ID"));
    return id;
}

QByteArray cancelCommandBody(const QString &command)
{
    return QJsonDocument(QJsonObject{{u"CommandId"_s, command}}).toJson(QJsonDocument::Compact);
}

QByteArray invocationBody(const QString &command, const QString &machine)
{
    return QJsonDocument(QJsonObject{{u"CommandId"_s, command}, {u"InstanceId"_s, machine}}).toJson(QJsonDocument::Compact);
}

Result<Invocation> readInvocation(const QByteArray &json)
{
    const QJsonObject answer = QJsonDocument::fromJson(json).object();
    const QString status = answer["Status"_L1].toString();
    if (status.isEmpty())
        return failure(u"aws.answer"_s, tr("the response has no command status"));
    return Invocation{status, answer["ResponseCode"_L1].toInt(-1), answer["StandardOutputContent"_L1].toString(),
                      answer["StandardErrorContent"_L1].toString()};
}

} // namespace csis::live
