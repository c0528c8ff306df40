// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/live/resources.h"
#include "core/meta/records.h"
#include "core/operations/parts.h"
#include "core/operations/untracked.h"

namespace csis::operations {

/// One thing that a runtime's account is asked for.
struct Wanted {
    QString name;
    QString owner;    ///< the builder whose root it belongs to
    QString runtime;
    QString type;     ///< "ebs", "efs", "s3" of storages
    QString lookup;   ///< what it is called there: the tag Name, the bucket
    QString id;       ///< an id that is known already: of a machine, of an adopted file system
    bool archived = false; ///< its snapshot is meant

    friend bool operator==(const Wanted &, const Wanted &) = default;
};

/// What a state query asks for.
struct Questions {
    QList<Wanted> storages;  ///< declared ones and those that are recorded
    QList<Wanted> instances; ///< launched ones
    QStringList runtimes;    ///< whose images count
};
Questions questionsOf(const config::Configuration &configuration, const meta::MetaState &meta);

/// What the accounts answered. An error says why there is no answer, which is no absence.
struct Reality {
    QMap<QString, Result<QList<live::OwnImage>>> images; ///< by runtime
    QMap<QString, Result<std::optional<live::Resource>>> storages;
    QMap<QString, Result<std::optional<live::Machine>>> instances;
    bool asked = true; ///< false: nobody was asked, and only the records are compared with each other
    Result<QList<Untracked>> untracked = {};
    Result<QList<Untracked>> unrecorded = {}; ///< also under names that no entry has
    QMap<QString, QString> newestSnapshots = {}; ///< of the volumes that are missing, by storage
    QList<RootParts> roots = {};
};

} // namespace csis::operations
