// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/builder.h"
#include "core/model/removalpolicy.h"
#include "core/model/schedule.h"

namespace csis::model {

/// `instance_builders` of `type: tofu`.
struct TofuInstanceBuilder : Builder {
    QList<RequiredPlugin> requiredPlugins;
};

struct StorageMapping {
    QString storage; ///< canonical storage name
    QString type;    ///< canonical storage builder
    QString mountPoint = QStringLiteral("/mnt/storage");
    int minSize = 100;
    QString description;
    Tags tags;
    yaml::Node node;
};

struct Instance : Item, RemovalPolicy {
    QString image;   ///< canonical
    QString type;    ///< canonical instance builder
    QString runtime; ///< canonical
    QString machineType; ///< empty: the runtime's default
    std::optional<int> rootVolumeSize;
    QList<StorageMapping> storages; ///< one a storage; a later mapping of the same storage has replaced the earlier
    QString availabilityZone;
    bool ephemeral = false;
    QString onFailure;
    QString teardownAfter;
    QString imagePolicy = QStringLiteral("pinned");
    QString userdata;
    std::optional<Schedule> schedule;
};

const schema::Kind &tofuInstanceBuilderKind();
const schema::Kind &instanceKind();
const schema::Kind &storageMappingKind();

} // namespace csis::model
