// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/stopreason.h"

#include <QDateTime>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::operations {

StopReason StopReason::of(const live::Machine &machine)
{
    if (!machine.state.startsWith("stop"_L1))
        return {};
    if (machine.stateReason == "Client.InstanceInitiatedShutdown"_L1)
        return {u"shutdown"_s};
    if (machine.stateReason == "Client.UserInitiatedShutdown"_L1)
        return {u"request"_s};
    return {machine.stateReason.startsWith("Server."_L1) ? u"aws"_s : QString()};
}

StopReason StopReason::of(const live::Machine &machine, const QString &console)
{
    constexpr auto marker = "csis-idle-stop: "_L1;
    const StopReason reason = of(machine);
    const qsizetype at = console.lastIndexOf(marker);
    if (reason.kind != "shutdown"_L1 || at < 0)
        return reason;
    const QJsonDocument record =
        QJsonDocument::fromJson(console.sliced(at + marker.size()).section(u'\n', 0, 0).toUtf8());
    const QDateTime time = QDateTime::fromString(record["time"_L1].toString(), Qt::ISODate);
    if (!time.isValid() || time < QDateTime::fromString(machine.started, Qt::ISODate))
        return reason;
    return {u"idle"_s, time.toUTC().toString(Qt::ISODate), record["minutes"_L1].toInt()};
}

QString StopReason::text() const
{
    if (kind == "idle"_L1)
        return tr("It stopped itself at %1, after %2 idle minutes.").arg(time).arg(idleMinutes);
    if (kind == "shutdown"_L1)
        return tr("It was shut down from inside.");
    if (kind == "failed-change"_L1)
        return tr("An apply failed to change its type, which stops an instance first.");
    if (kind == "request"_L1)
        return tr("A person or a schedule stopped it.");
    return kind == "aws"_L1 ? tr("AWS stopped it.") : QString();
}

QJsonObject StopReason::toJson() const
{
    return {{u"kind"_s, kind}, {u"time"_s, time}, {u"idle_minutes"_s, idleMinutes}};
}

StopReason StopReason::fromJson(const QJsonObject &json)
{
    return {json["kind"_L1].toString(), json["time"_L1].toString(), json["idle_minutes"_L1].toInt()};
}

} // namespace csis::operations
