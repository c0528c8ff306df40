// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/lifecycle/recording.h"

namespace csis::operations {

/// A change of the records, and what to say of it.
struct RecordChange {
    lifecycle::RecordFiles files;
    QStringList lines;
};

struct Upgrade {
    QString kind; ///< "instance" or "image"
    QString name;
    QString to;      ///< a build; empty: the newest of the series
    QString runtime; ///< of an image that is baked on several
};

/// Moves one pin: that of an instance to another build of its image, which the next run replaces it with unless its machine is
/// of that build already, or that of an image to another build of its parent. Errors: "upgrade.refused" with the sentence.
Result<RecordChange> upgrade(const config::Configuration &configuration, const meta::MetaState &meta, const Upgrade &upgrade, const QString &run);

/// Whether an instance has its pin only because a run has generated it, and has not been launched since.
bool isPinnedByPlan(const meta::MetaState &meta, const QString &instance);
/// Moves those pins to the newest build of their image, as if the instances had not been planned yet.
RecordChange repinNewInstances(const config::Configuration &configuration, const meta::MetaState &meta, const QString &image,
                               const QString &runtime, const QString &run);

/// Drops the pin and the launch parameters of an instance that is no longer declared, and closes its generation. No files when
/// nothing is recorded of it. Errors: "forget.declared".
Result<RecordChange> forgetInstance(const config::Configuration &configuration, const meta::MetaState &meta, const QString &instance,
                                    const lifecycle::Occasion &occasion);

} // namespace csis::operations
