// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/storagestatus.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "workers/instances/snapshots.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using operations::StorageStatus;

StorageStatus storageRow(const operations::Wanted &wanted, const live::Resource &found, const QString &region)
{
    StorageStatus row{wanted.name, wanted.archived ? u"archived"_s : found.state, found.id, {}, {}, false};
    if (wanted.type == "s3"_L1)
        row.address = u"s3://"_s + row.id;
    else if (wanted.type == "efs"_L1)
        row.address = u"%1.efs.%2.amazonaws.com%3"_s.arg(row.id, region,
                                                         region.startsWith("cn-"_L1) ? u".cn"_s : QString());
    return row;
}

Result<void> addSnapshotRows(QMap<QString, StorageStatus> &rows, const QStringList &volumes, AwsView &aws)
{
    return listSnapshots(aws).transform([&](const QList<StorageSnapshot> &found) {
        for (const QString &name : volumes)
            rows[name].snapshotsKnown = true;
        for (const auto &[storage, snapshot, instance, builder] : found) {
            if (volumes.contains(storage))
                rows[storage].snapshots.append(
                    {snapshot.id, QDateTime::fromString(snapshot.settings.value(u"started"_s), Qt::ISODate),
                     snapshot.state == "completed"_L1, snapshot.tags.value(u"Name"_s)});
        }
    });
}

} // namespace

void addStorageStatus(operations::DeploymentStatus &status, AwsView &aws, const operations::Reality &reality)
{
    const LoadedTree &tree = aws.tree();
    const auto report = [&](const QString &problem) { status.problems.append(u"status: "_s + problem); };
    QMap<QString, StorageStatus> rows;
    QStringList volumes; // those whose account could be asked
    for (const operations::Wanted &wanted :
         operations::questionsOf(*tree.configuration, tree.meta).storages) {
        if (!reality.storages.contains(wanted.name))
            continue;
        StorageStatus &row = *rows.insert(wanted.name, {wanted.name, u"unknown"_s, wanted.id, {}, {}, false});
        const Result<cloud::AccountView *> account = aws.account(wanted.owner);
        const Result<std::optional<live::Resource>> found = reality.storages[wanted.name];
        if (account && wanted.type == "ebs"_L1)
            volumes.append(wanted.name);
        if (!found) {
            status.needsSignIn |= lacksCredentials(found.error());
            report(account ? tr("Cannot read storage '%1': %2").arg(wanted.name, found.error().message)
                           : found.error().message);
        } else if (*found) {
            row = storageRow(wanted, **found, aws.runtimeOf(wanted.owner)->region);
        } else {
            row.state = u"missing"_s;
            report(tr("Storage '%1' was applied but does not exist. If another checkout removed it, pull or "
                      "run `%2`.")
                       .arg(wanted.name, mention(Remedies::sync())));
        }
    }
    if (const Result<void> listed = volumes.isEmpty() ? Result<void>() : addSnapshotRows(rows, volumes, aws);
        !listed)
        report(tr("Cannot list the snapshots: %1").arg(listed.error().message));
    for (const model::ItemRef &item : lifecycle::deployedItems(tree.meta)) {
        const QString builder = lifecycle::recordedRoot(tree.meta, item);
        if (item.kind != aws::storagesKind || rows.contains(item.name) ||
            tree.configuration->builder(config::BuilderClass::Storage, builder))
            continue;
        const QString id = aws::resourceId(tree.meta, item).section(u'@', 0, 0);
        rows.insert(item.name, {item.name, u"unknown"_s, id, {}, {}, false});
        report(tr("Storage '%1' cannot be checked, because its builder '%2' is no longer declared.")
                   .arg(item.name, builder));
    }
    status.storages = rows.values();
}

} // namespace csis::runs
