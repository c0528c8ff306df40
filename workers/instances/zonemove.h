// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/deployedproject.h"
#include "workers/instances/power.h"

namespace csis::runs {

/// What `move` is asked to do.
struct MoveRequest
{
    const DeployedProject &project;
    QString instance;
    QString zone; ///< if empty, the answer lists the zones that offer the instance's type
    std::function<bool(const QString &question)> approves;
    cloud::Progress progress;
};

/// Stops the instance, takes snapshots of its volumes, and requests their restore and its replacement in that
/// zone, which the next apply carries out. The zone that it is in takes such a request back.
CommandAnswer requestMove(const MoveRequest &request);

/// Error "side-effect.unsafe" if a volume of this builder is to move from a snapshot that lacks its latest
/// data.
Result<void> requireUnusedSinceMove(const cloud::AwsClient &client, const LoadedTree &tree,
                                    const QString &builder);

} // namespace csis::runs
