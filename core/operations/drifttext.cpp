// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/drifttext.h"

#include "core/base/remedies.h"
#include "core/rules/missingitem.h"

using namespace Qt::StringLiterals;

namespace csis::operations {

QString DriftText::sentence(const Drift &drift)
{
    if (drift.kind == "account"_L1)
        return tr("Drift of the account: %1").arg(drift.detail);
    const QString advice = rules::missingItemMessage({drift.kind + u's', drift.name}, drift.snapshot);
    if (advice.isEmpty() || drift.drift != "missing"_L1)
        return tr("Drift of %1 %2: %3").arg(drift.kind, drift.name, drift.detail);
    if (drift.hard)
        return advice;
    return (drift.kind == "instance"_L1 ? tr("Instance '%1' was not found in this account and region.")
                                        : tr("Storage '%1' was not found in this account and region."))
        .arg(drift.name);
}

QStringList DriftText::duringRun(const StateReport &report)
{
    QStringList lines;
    for (const Drift &drift : report.drift) {
        if (!drift.hard && !report.unrecorded.contains(drift.detail))
            lines.append(sentence(drift));
    }
    for (const QString &reason : report.unavailable)
        lines.append(tr("Not checked for drift: %1").arg(reason));
    return lines;
}

QStringList DriftText::whole(const StateReport &report, bool hasNotes)
{
    QStringList lines = duringRun(report) + report.unrecorded;
    for (const Drift &drift : report.drift) {
        if (drift.hard)
            lines.append(sentence(drift));
    }
    if (lines.isEmpty())
        lines.append(tr("The check found no drift."));
    if (!hasNotes)
        return {withoutCodeMarks(lines.join(u'\n')), tr("Only a review compares the rest, such as security "
                                                        "groups, schedules, policies and encrypted values.")};
    for (const QString &note : report.notes)
        lines.append(tr("Note: %1").arg(note));
    if (!report.notCompared.isEmpty())
        lines.append(tr("Only a plan compares %1.").arg(report.notCompared.join(u"; "_s)));
    return lines;
}

} // namespace csis::operations
