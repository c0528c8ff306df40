// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/place.h"

// The changes for which a volume has to leave its instance before a plan can be applied.
namespace csis::aws {

/// An EBS volume that is attached to one instance and declared for another.
struct VolumeMove
{
    QString storage;
    QString from;
    QString to;
};

QList<VolumeMove> volumeMoves(const config::Configuration &configuration, const meta::MetaState &meta);

/// Whether the storage's current volume is to be replaced by one from its `snapshot_id`.
bool isRestoredInPlace(const model::Storage &storage, const meta::MetaState &meta);
/// Whether that restore takes it to another zone, as `move` requests.
bool changesZone(const model::Storage &storage, const meta::MetaState &meta);

/// Adds the unmount, the detach, the snapshot and the replacement of that volume.
void addRestoreInPlace(terraform::GatedRoot &gated, const Scope &scope, const Place &place,
                       const model::ItemRef &storage);

/// Whether an instance learns at boot of the mounts that changed while it was stopped.
bool updatesMountsAtBoot(const config::Configuration &configuration, const meta::MetaState &meta,
                         const QString &instance);

/// Whether a stopped instance could take a restored volume for its original, whose UUID it has.
bool couldMistakeAtBoot(const config::Configuration &configuration, const model::Storage &storage,
                        const meta::MetaState &meta, const QString &instance);

/// The step that unmounts a storage and leaves its receipt in `place`.
terraform::Step unmountStep(const Scope &scope, const Place &place, const QString &instance,
                            const meta::LaunchMount &mount, const QString &reason);

} // namespace csis::aws
