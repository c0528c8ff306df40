// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/restorecheck.h"

#include "core/aws/addresses.h"
#include "core/aws/volumemoves.h"
#include "core/meta/resources.h"
#include "workers/instances/snapshots.h"
#include "workers/instances/undelete.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<void> recordFinalSnapshot(Checkout &checkout, const QString &storage,
                                 const meta::SnapshotRecord &snapshot)
{
    return checkout.changeRecord(meta::file::resources, [&] {
        meta::Resources resources(checkout.meta());
        meta::ResourceRecord record = resources.find(aws::storagesKind, storage);
        record.snapshot = snapshot;
        resources.set(aws::storagesKind, storage, record);
        return resources.encode();
    });
}

} // namespace

StageResult prepareRestores(Checkout &checkout, QList<gate::GuardSanction> &allowed)
{
    for (const model::Storage &storage : checkout.emitted().storages) {
        const meta::ResourceRecord record = meta::Resources(checkout.meta()).find(storage.kind, storage.name);
        const QString module = aws::moduleAddress(storage.ref());
        if (storage.state != "active"_L1 || !record.id.startsWith("vol-"_L1) ||
            !checkout.request.covers(storage.ref()))
            continue;
        if (record.lost == record.id && !storage.snapshotId.isEmpty())
            allowed.append({module, u"recreate"_s, u"undelete restores it from a snapshot"_s});
        else if (aws::isRestoredInPlace(storage,
                                        checkout.meta())) // a failed attempt may have deleted the volume
            allowed.append({module, u"recreate"_s, u"it is restored from a snapshot"_s});
        if (checkout.meta().storageState.value(storage.name).state != "destroyed"_L1 || record.retained ||
            gate::isAllowed(allowed, module, u"recreate"_s))
            continue;
        const auto snapshots = process::aside([&] { return listSnapshots(checkout.tree(), storage.name); });
        if (!snapshots && record.snapshot.complete)
            continue;
        const Result<void> recorded = snapshots.and_then([&](const QList<StorageSnapshot> &all) {
            return recordFinalSnapshot(checkout, storage.name, finalSnapshotAmong(all, record));
        });
        if (!recorded)
            return checkout.session.report(
                failureWith({}, {tr("The final snapshot of %1 could not be looked up: %2")
                                     .arg(storage.name, recorded.error().message),
                                 {Remedy::runAgain(tr("Create it without the data"),
                                                   {u"--allow-change"_s, module + u"=recreate"_s})}})
                    .error());
    }
    return StageResult::Done;
}

StageResult restoreAllVolumes(Checkout &checkout, const lifecycle::RunOptions &options)
{
    QStringList names;
    for (const lifecycle::Block &block :
         lifecycle::reviewIntent(checkout.emitted(), checkout.meta(), options).blocks) {
        if (block.id == "snapshot"_L1 && checkout.request.covers(block.items.first()))
            names.append(block.items.first().name);
    }
    const QString prompt = tr("These volumes have a final snapshot: %1.\nType yes to restore them all, or "
                              "press Enter for other choices:")
                               .arg(names.join(u", "_s));
    if (names.isEmpty() || !(checkout.request.restoresVolumes ||
                             (checkout.request.asksForNames &&
                              checkout.session.askForName(u"restore-volumes"_s, prompt, u"yes"_s))))
        return StageResult::Done;
    for (const QString &name : std::as_const(names))
        checkout.session.note(
            Notice::RestoredFromSnapshot,
            tr("Storage '%1' is restored from snapshot %2, which is kept.")
                .arg(name, meta::Resources(checkout.meta()).find(aws::storagesKind, name).snapshot.id),
            {.item = {aws::storagesKind, name}});
    return checkout.session.require(checkout.changeRecord(
        meta::file::storageState, [&] { return withArchives(checkout.meta(), names, checkout.session.id); }));
}

} // namespace csis::runs
