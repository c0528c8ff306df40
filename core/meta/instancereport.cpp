// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/instancereport.h"
#include "core/meta/fields.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace csis::meta {

QString InstanceReport::summary() const
{
    if (!confirmed || isUserdataRunning())
        return tr("unconfirmed");
    return simulated ? tr("simulated") : hasUserdataFailed() ? tr("userdata failed") : tr("confirmed");
}

QStringList InstanceReport::lines() const
{
    if (time.isEmpty())
        return {tr("Unconfirmed: the instance has not reported yet. Verify it to get a report.")};
    QStringList lines{tr("Report of %1: %2").arg(time, summary())};
    for (const QString &problem : problems)
        lines.append(tr("Problem: %1").arg(problem));
    for (const QString &notice : notices)
        lines.append(tr("Note: %1").arg(notice));
    const QHash<QString, QString> states{
        {u"waiting"_s, tr("userdata: waits for the accounts, packages and mounts")},
        {u"running"_s, tr("userdata: still running")},
        {u"interrupted"_s, tr("userdata: interrupted, and not run again")}};
    if (!userdata.isEmpty())
        lines.append(states.value(userdata, tr("userdata: exit code %1").arg(userdata)));
    for (const auto &[name, disk] : disks.asKeyValueRange())
        lines.append(tr("Disk %1: %2 of %3 used")
                         .arg(name, QLocale::c().formattedDataSize(disk.used, 1),
                              QLocale::c().formattedDataSize(disk.total, 1)));
    return lines + upkeep.lines();
}

InstanceReport InstanceReport::fromJson(const QJsonObject &json)
{
    return decode<InstanceReport>(
        yaml::readRecord(QJsonDocument(json).toJson(QJsonDocument::Compact)).value_or(yaml::Record()));
}

QJsonObject InstanceReport::toJson() const
{
    return jsonOf(encode(*this)).toObject();
}

} // namespace csis::meta
