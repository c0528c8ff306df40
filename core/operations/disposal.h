// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/resources.h"
#include "core/operations/pinning.h"

namespace csis::operations {

/// Which recorded builds are to go.
struct Disposal {
    QStringList builds;     ///< by their ids
    QString runtime;        ///< of `all` and `retention`: of this one alone
    bool all = false;       ///< every build that nothing stands on
    bool retention = false; ///< those beyond what images and runtimes keep
};

/// A build that goes, and where its image lies.
struct Disposable {
    QString build;
    QString series;
    QString runtime;

    friend bool operator==(const Disposable &, const Disposable &) = default;
};

struct DisposalPlan {
    QList<Disposable> builds;
    QStringList notes; ///< what would go by its age and stays, and why
};

/// Why builds must be kept, by build, as a clause: "instance i-1 runs it".
using BuildUses = QMap<QString, QString>;

/// What an account and its region have that may use a build.
struct ImageUsers {
    QList<live::OwnImage> images;
    QList<live::Machine> machines;
    QStringList shared; ///< the AMIs that other accounts may launch
    QMap<QString, QString> templates = {}; ///< by AMI, a launch template with a version that names it
};

/// The uses that only AWS knows of, which include those of other checkouts.
BuildUses usesInAccount(const model::GlobalSettings &settings, const meta::MetaState &meta, const ImageUsers &users);
/// The uses in the records that a backend holds; `files` is lifecycle::SharedRecords::files.
BuildUses usesInBackend(const yaml::Record &files, const QString &builder);

/// Whether any image or runtime limits the number of builds.
bool declaresRetention(const config::Configuration &configuration);

/// Selects the builds to delete, children first. It keeps each build that an instance or an image is pinned to, that an instance was
/// launched from, that is released, or that is in `uses`. Errors: "dispose.refused" when one that was named must be kept.
Result<DisposalPlan> planDisposal(const config::Configuration &configuration, const meta::MetaState &meta, const Disposal &disposal,
                                  const BuildUses &uses = {});

/// The records without these builds; image pins at them go too.
RecordChange withoutBuilds(const meta::MetaState &meta, const QStringList &builds, const QString &run);

} // namespace csis::operations
