// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/upkeepreport.h"

#include <QHash>

using namespace Qt::StringLiterals;

namespace csis::meta {
namespace {

QString idleState(const UpkeepReport::Idle &idle)
{
    if (!idle.hold.isEmpty())
        return UpkeepReport::tr("held until %1").arg(idle.hold);
    if (!idle.error.isEmpty())
        return UpkeepReport::tr("kept running, because a check fails: %1").arg(idle.error);
    const QHash<QString, QString> work{{u"terminal"_s, UpkeepReport::tr("someone is typing")},
                                       {u"cpu"_s, UpkeepReport::tr("the CPU is busy")},
                                       {u"gpu"_s, UpkeepReport::tr("a GPU is busy")},
                                       {u"disk"_s, UpkeepReport::tr("a disk is busy")},
                                       {u"network"_s, UpkeepReport::tr("the network is busy")},
                                       {u"maintenance"_s, UpkeepReport::tr("it is being updated")}};
    return work.value(idle.busy, idle.minutes > 0 ? UpkeepReport::tr("idle for %1 min").arg(idle.minutes)
                                                  : UpkeepReport::tr("on"));
}

} // namespace

QStringList UpkeepReport::lines() const
{
    QStringList lines;
    if (idle)
        lines.append(tr("Idle stop: %1").arg(idleState(*idle)));
    if (!updates)
        return lines;
    lines.append(updates->time.isEmpty() ? tr("Security updates: none has finished yet")
                                         : tr("Security updates: last run at %1").arg(updates->time));
    if (!updates->error.isEmpty())
        lines.append(tr("Security updates: the last attempt failed: %1").arg(updates->error));
    if (updates->needsReboot)
        lines.append(tr("Security updates: some take effect only after a reboot"));
    return lines;
}

UpkeepReport UpkeepReport::decode(const yaml::Record &record)
{
    UpkeepReport report;
    if (const yaml::Record &idle = record[u"idle"_s]; idle.isMap())
        report.idle = {int(idle[u"minutes"_s].integer()), int(idle[u"idle"_s].integer()),
                       idle[u"busy"_s].text(), idle[u"hold"_s].text(), idle[u"error"_s].text()};
    if (const yaml::Record &updates = record[u"updates"_s]; updates.isMap())
        report.updates = {updates[u"time"_s].text(), updates[u"error"_s].text(),
                          updates[u"reboot"_s].boolean()};
    return report;
}

void UpkeepReport::addTo(QJsonObject &report) const
{
    if (idle)
        report.insert("idle"_L1, QJsonObject{{u"minutes"_s, idle->limit},
                                             {u"idle"_s, idle->minutes},
                                             {u"busy"_s, idle->busy},
                                             {u"hold"_s, idle->hold},
                                             {u"error"_s, idle->error}});
    if (updates)
        report.insert("updates"_L1, QJsonObject{{u"time"_s, updates->time},
                                                {u"error"_s, updates->error},
                                                {u"reboot"_s, updates->needsReboot}});
}

} // namespace csis::meta
