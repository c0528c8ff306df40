// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/resources.h"
#include "core/operations/release.h"

namespace csis::operations {

/// On a released AMI: the models that it is released for, separated by commas.
inline constexpr QLatin1StringView releaseTag{"csis_release"};
/// The run that recorded that release. A checkout without that run leaves both tags alone.
inline constexpr QLatin1StringView releaseRunTag{"csis_release_run"};

/// What the `release` lifecycle would record.
struct ReleasePlan
{
    QList<Release> releases;
    QStringList notes;       ///< why an image's newest build is not released
    meta::MetaState records; ///< with the releases recorded
};

/// Releases the newest build of each image that has `release`. A build that was released before is not
/// released again, so that a rollback by hand lasts. A non-empty `runtime` limits the builds.
ReleasePlan planReleases(const config::Configuration &configuration, const meta::MetaState &meta,
                         const QString &runtime, const QString &run);

/// New values for the two tags of an AMI. Without models, the tags are removed.
struct ReleaseTags
{
    QString build;
    QString series;
    QString runtime;
    QString models;
    QString run;
};

/// The runtimes that have a build whose tags `apply_release` allows to be changed.
QStringList taggedRuntimes(const config::Configuration &configuration, const meta::MetaState &meta);

/// What makes the tags of a runtime's AMIs match the current releases. Additions come first.
QList<ReleaseTags> planReleaseTags(const config::Configuration &configuration, const meta::MetaState &meta,
                                   const QString &runtime, const QList<live::OwnImage> &images);

} // namespace csis::operations
