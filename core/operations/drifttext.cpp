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
    if (drift.kind == "builder"_L1)
        return tr("Drift of what the instances share: %1").arg(drift.detail);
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

QStringList DriftText::inStatus(const DeploymentStatus &status)
{
    QStringList lines;
    for (const ResizedItem &one : status.resized)
        lines.append(one.text());
    for (const Drift &drift : status.drift) {
        if (std::ranges::none_of(status.resized, [&](const ResizedItem &one) {
                return one.item == model::ItemRef{drift.kind + u's', drift.name} &&
                       one.key() == drift.setting;
            }))
            lines.append(sentence(drift));
    }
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
        lines.append(report.notCompared.isEmpty() ? tr("The check found no drift.")
                                                  : tr("The check found no drift in what it could compare."));
    for (const QString &note : hasNotes ? report.notes : QStringList())
        lines.append(tr("Note: %1").arg(note));
    if (!report.notCompared.isEmpty())
        lines.append(tr("Not checked: %1.").arg(report.notCompared.join(u"; "_s)));
    if (!hasNotes)
        return {withoutCodeMarks(lines.join(u'\n'))};
    return lines;
}

} // namespace csis::operations
