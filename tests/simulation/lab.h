// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/review/texts.h"
#include "tests/simulation/account.h"

// Questions about the simulated account, by the names in the YAML.
namespace csis::test {

inline QString instanceId(const char *name)
{
    return SimulatedAccount()
        .named(QStringLiteral("aws_instance"), QString::fromUtf8(name))
        .value(u"id")
        .toString();
}

inline QJsonObject volumeOf(const char *storage)
{
    return SimulatedAccount().named(QStringLiteral("aws_ebs_volume"), QString::fromUtf8(storage));
}

/// The IDs of the instances to which a storage is attached.
inline QString holderOf(const char *storage)
{
    QString ids;
    for (const QJsonObject &one : SimulatedAccount().all(QStringLiteral("aws_volume_attachment"))) {
        if (one[u"volume_id"] == volumeOf(storage).value(u"id"))
            ids += one[u"instance_id"].toString();
    }
    return ids;
}

inline QStringList namesLeftBy(const SimulatedRun &run)
{
    QStringList names;
    for (const events::PendingItem &item : run.review.remaining.value_or(events::Remaining()).items)
        names.append(item.name);
    return names;
}

} // namespace csis::test
