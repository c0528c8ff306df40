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
                                       {u"notebook"_s, UpkeepReport::tr("a notebook is in use")},
                                       {u"files"_s, UpkeepReport::tr("a user's program writes files")},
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
    if (memory)
        lines.append(tr("Memory: it ran out at %1, and %2 was ended").arg(memory->time, memory->program));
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

} // namespace csis::meta
