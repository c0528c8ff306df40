// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/machinesession.h"

#include "workers/cloud/say.h"


#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cloud {

Result<live::Machine> machineAmong(const QList<live::Machine> &all, const QString &name, const QString &recorded)
{
    QList<live::Machine> standing;
    QStringList ids;
    for (const live::Machine &one : all) {
        if (!one.stands() || (recorded.isEmpty() ? one.name() != name : one.id != recorded))
            continue;
        standing.append(one);
        ids.append(one.id);
    }
    if (standing.isEmpty() && !recorded.isEmpty())
        return failure(u"machine.absent"_s, tr("instance %1, recorded for '%2', does not exist in this account and region").arg(recorded, name));
    if (standing.isEmpty())
        return failure(u"machine.absent"_s, tr("the account has no instance named '%1'").arg(name));
    if (standing.size() > 1)
        return failure(u"machine.several"_s, tr("several instances are named '%1' (%2), and the records name none of them").arg(name, ids.join(u", "_s)));
    return standing.first();
}

Result<live::Machine> machineNamed(const AwsClient &client, const QString &name, const QString &recorded)
{
    const Result<QList<live::Machine>> all = client.machinesNamed(recorded.isEmpty() ? name : QString());
    return all ? machineAmong(*all, name, recorded) : std::unexpected(all.error());
}

} // namespace csis::cloud
