// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/pinning.h"

namespace csis::operations {

struct Release {
    QString image;
    QString build;   ///< empty: the newest of the image
    QString model;   ///< who it is for; empty: what the image's `release:` says, else "default"
    QString note;
    QString runtime; ///< of an image that is baked on several
};

/// Records that a build of an image may be stood on. Errors: "release.unknown" (no such image), "release.refused" with the reason.
Result<RecordChange> release(const config::Configuration &configuration, const meta::MetaState &meta, const Release &release, const QString &run);

/// The models for which a build is the current release. Each runtime has its own current release of an image.
QStringList releasedModels(const meta::MetaState &meta, const QString &build);

} // namespace csis::operations
