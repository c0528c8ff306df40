// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/statepage/deployedrows.h"

#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

template<class Status> void addStatus(DeployedRow &row, const Status &status)
{
    row.state = status.state;
    row.address = status.address;
    if (!status.id.isEmpty())
        row.id = status.id;
}

} // namespace

QList<DeployedRow> deployedRows(const meta::MetaState &meta, const operations::DeploymentStatus &status)
{
    QList<DeployedRow> rows;
    const meta::Resources resources(meta);
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        if (!launch.launched)
            continue;
        DeployedRow &row = rows.emplaceBack();
        row.item = {u"instances"_s, name};
        row.type = u"instance"_s;
        row.size = launch.machineType;
        row.id = meta::instanceId(meta, name);
        if (const meta::InstanceContents contents = resources.find(row.item.kind, name).contents;
            contents.instance == row.id)
            row.report = contents.report;
        const auto live = std::ranges::find(status.instances, name, &operations::InstanceStatus::name);
        if (live != status.instances.end()) {
            addStatus(row, *live);
            row.pending = live->pending;
            row.stopReason = live->stopReason.text();
            row.report.confirmed &= row.pending.isEmpty();
        }
    }

    for (const auto &[name, storage] : meta.storageState.asKeyValueRange()) {
        if (storage.state == "destroyed"_L1)
            continue;
        const meta::ResourceRecord record = resources.find(u"storages"_s, name);
        DeployedRow &row = rows.emplaceBack();
        row.item = {u"storages"_s, name};
        row.type = storage.facts.value(u"type"_s);
        row.id = record.id;
        row.archived = storage.state == "archived"_L1;
        if (const QString size = record.settings.value(u"size"_s); !size.isEmpty())
            row.size = size + u" GiB"_s;
        const auto live = std::ranges::find(status.storages, name, &operations::StorageStatus::name);
        if (live == status.storages.end())
            continue;
        addStatus(row, *live);
        if (live->snapshotsKnown) {
            row.snapshots = live->snapshots;
            row.snapshots->removeIf([](const operations::SnapshotStatus &one) { return !one.complete; });
        }
    }
    return rows;
}

} // namespace csis::shell
