// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"
#include "core/rules/verdict.h"

#include <optional>

namespace csis::shell {

/// An instance or a storage that exists according to the meta-state.
struct DeployedRow
{
    model::ItemRef item;
    QString type;  ///< "instance", "ebs", "efs" or "s3"
    QString size;  ///< the instance type or volume size that was last applied
    QString state; ///< as AWS reported it; empty if it was not read
    QString id;
    QString address;
    QStringList pending;
    std::optional<QList<operations::SnapshotStatus>>
        snapshots; ///< complete ones, newest first; unset if unknown
    bool archived = false;
    meta::InstanceReport report;
    QString stopReason;

    bool isInstance() const { return type == QLatin1StringView("instance"); }
    bool isVolume() const { return type == QLatin1StringView("ebs"); }
};

/// Instances first, each kind by name.
QList<DeployedRow> deployedRows(const meta::MetaState &meta, const operations::DeploymentStatus &status);

} // namespace csis::shell
