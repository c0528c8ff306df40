// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/upkeepreport.h"

#include <QHash>

using namespace Qt::StringLiterals;

namespace csis::meta {

QString UpkeepReport::Idle::state() const
{
    if (!hold.isEmpty())
        return tr("held until %1").arg(hold);
    if (!error.isEmpty())
        return tr("kept running, because a check fails: %1").arg(error);
    const QHash<QString, QString> work{{u"terminal"_s, tr("someone is typing")},
                                       {u"notebook"_s, tr("a notebook is in use")},
                                       {u"files"_s, tr("a user's program writes files")},
                                       {u"cpu"_s, tr("the CPU is busy")},
                                       {u"gpu"_s, tr("a GPU is busy")},
                                       {u"disk"_s, tr("a disk is busy")},
                                       {u"network"_s, tr("the network is busy")},
                                       {u"maintenance"_s, tr("it is being updated")}};
    return work.value(busy, minutes > 0 ? tr("idle for %1 min").arg(minutes) : tr("on"));
}

QStringList UpkeepReport::lines() const
{
    QStringList lines;
    if (idle)
        lines.append(tr("Idle stop: %1").arg(idle->state()));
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
