// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/volumemoves.h"

#include "core/aws/addresses.h"
#include "core/meta/resources.h"
#include "core/model/singlefile.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::aws {

QList<VolumeMove> volumeMoves(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QMultiHash<QString, QString> holders;
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        for (const meta::LaunchMount &mount : launch.mounts) {
            if (launch.launched && mount.type == "ebs"_L1)
                holders.insert(mount.storage, name);
        }
    }
    QList<VolumeMove> moves;
    for (const model::Instance &instance : configuration.instances) {
        for (const model::StorageMapping &mapping : instance.storages) {
            if (holders.contains(mapping.storage) && !holders.contains(mapping.storage, instance.name))
                moves.append({mapping.storage, holders.value(mapping.storage), instance.name});
        }
    }
    return moves;
}

bool isRestoredInPlace(const model::Storage &storage, const meta::MetaState &meta)
{
    if (!storage.replacesVolume.startsWith("vol-"_L1) || storage.snapshotId.isEmpty() ||
        storage.state != "active"_L1)
        return false;
    const meta::ResourceRecord record = meta::Resources(meta).find(storage.kind, storage.name);
    return record.id == storage.replacesVolume && !record.retained &&
           meta.storageState.value(storage.name).state == "active"_L1;
}

bool changesZone(const model::Storage &storage, const meta::MetaState &meta)
{
    if (storage.availabilityZone.isEmpty() || !isRestoredInPlace(storage, meta))
        return false;
    const QString applied =
        meta::Resources(meta).find(storage.kind, storage.name).settings.value(u"availability_zone"_s);
    return !model::regionOfZone(applied).isEmpty() && applied != storage.availabilityZone;
}

void addRestoreInPlace(terraform::GatedRoot &gated, const Scope &scope, const Place &place,
                       const model::ItemRef &storage)
{
    const terraform::SourceList why{{storage, u"replaces_volume"_s}, {storage, u"snapshot_id"_s}};
    const bool moves = changesZone(*scope.configuration.storage(storage.name), scope.meta);
    const QString reason =
        (moves ? u"storage %1 moves to another zone"_s : u"storage %1 is restored from a snapshot"_s)
            .arg(storage.name);
    gated.replacements.append({moduleAddress(storage) + u".aws_ebs_volume.this"_s, reason, why});
    for (const auto &[instance, launch] : scope.meta.launchParams.asKeyValueRange()) {
        const auto mount = std::ranges::find(launch.mounts, storage.name, &meta::LaunchMount::storage);
        if (launch.launched && mount != launch.mounts.end() && !moves) // that instance never starts again
            gated.beforeApply.append({unmountStep(scope, place, instance, *mount, reason), why});
    }
    gated.effects.append({terraform::EffectKind::Detach, storage.name, why});
    gated.effects.append({terraform::EffectKind::FinalSnapshot, storage.name, why});
}

bool updatesMountsAtBoot(const config::Configuration &configuration, const meta::MetaState &meta,
                         const QString &instance)
{
    const meta::InstanceContents contents = meta::Resources(meta).find(instancesKind, instance).contents;
    return configuration.settings.config.liveUpdates && contents.hasReconciler && contents.fetchesAccounts;
}

bool couldMistakeAtBoot(const config::Configuration &configuration, const model::Storage &storage,
                        const meta::MetaState &meta, const QString &instance)
{
    const QList<meta::LaunchMount> mounts = meta.launchParams.value(instance).mounts;
    const auto isCopy = [&](const meta::LaunchMount &mount) {
        const model::Storage *other = configuration.storage(mount.storage);
        return other && !other->snapshotId.isEmpty() && other->replacesVolume.isEmpty();
    };
    // A volume that took the place of its original can only be mistaken for another copy.
    return !storage.snapshotId.isEmpty() &&
           !std::ranges::contains(mounts, storage.name, &meta::LaunchMount::storage) &&
           (storage.replacesVolume.isEmpty() || std::ranges::any_of(mounts, isCopy));
}

terraform::Step unmountStep(const Scope &scope, const Place &place, const QString &instance,
                            const meta::LaunchMount &mount, const QString &reason)
{
    const QString &project = scope.configuration.root;
    terraform::Step step = terraform::systemStep(
        terraform::StepKind::Unmount, u"unmount %1 on %2"_s.arg(mount.storage, instance), project,
        scope.overlays,
        {u"unmount"_s, u"storage"_s, u"--instance"_s, instance, u"--storage"_s, mount.storage,
         u"--mount-point"_s, mount.mountPoint, u"--workdir"_s, project + u'/' + place.folder},
        QCoreApplication::translate("csis::aws", "The storage is unmounted before it is detached: %1.")
            .arg(reason));
    step.item = instance;
    step.storage = mount.storage;
    return step;
}

} // namespace csis::aws
