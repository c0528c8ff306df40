// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/lifecycle/emission.h"
#include "core/lifecycle/generations.h"

#include <QMap>

namespace csis::lifecycle {

/// The record files that something changed, by their name below meta-state/.
using RecordFiles = QMap<QString, QByteArray>;

/// What a run knows once it has applied a root.
struct AppliedRun {
    Occasion occasion;
    QMap<QString, meta::LaunchParameters> launchParams; ///< as declared when the run generated
    std::optional<RootState> state;                     ///< nothing when it could not be asked
    bool complete = true;                               ///< every step of the root was done, not only the apply
    bool partial = false;                               ///< the apply failed or was killed: only what `state` shows counts
    QString account{};                                  ///< as STS reported it
    QMap<QString, QString> launchScripts{};             ///< by ID, of the instances whose contents are not recorded yet
    bool isShutdown = false;                            ///< the run belongs to `destroy`
    QStringList emptyVolumes{};                         ///< the storages whose volumes the plan created from no snapshot
    QSet<model::ItemRef> finished{};                    ///< of a partial apply: the items for which all was done

    bool isPartialFor(const model::ItemRef &item) const { return partial && !finished.contains(item); }
    bool isCompleteFor(const model::ItemRef &item) const { return complete || finished.contains(item); }
};

struct Recorded {
    RecordFiles files;
    QStringList notes; ///< for people: what could not be recorded, and why
};

/// A change of a pin: what it led from and to, each a build, or nothing.
struct PinMove {
    QString kind; ///< "instance" or "image"
    QString name;
    QString op;   ///< "bind", "follow", "upgrade", …
    QString from{};
    QString to{};
};
/// Its entry in the history that pins.yaml keeps.
yaml::Record historyEntry(const PinMove &move, const QString &run);

/// What the record of a storage keeps beside its state: its builder, its type, its bucket, the name of its archive.
QMap<QString, QString> storageFacts(const config::Configuration &configuration, const model::Storage &storage);

/// Where the state that is asked for stands encrypted, it is recorded as that.
void sealState(meta::StorageRecord &record, const config::Configuration &configuration, const model::Storage &storage);

/// After a root was really applied: what its storages and instances have become, and its entry of applied.yaml. `meta`
/// is what stands recorded. Gives only the files whose content changes; nothing is recorded that was not applied.
Recorded recordApplied(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root,
                       const AppliedRun &run);

/// Why a root cannot be planned yet: the roots it reads that were never applied, or whose storages it mounts are not
/// active yet. Empty when it can.
QStringList unappliedProducers(const config::Configuration &configuration, const meta::MetaState &meta, const Root &root);

/// The storages of the builder `producer` that an instance mounts and whose creation or rename is not applied yet.
/// A `consumer` limits the instances to those of one builder.
QStringList unappliedMounts(const config::Configuration &configuration, const meta::MetaState &meta, const QString &producer, const QString &consumer = {});

} // namespace csis::lifecycle
