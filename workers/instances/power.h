// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/resourceactions.h"
#include "workers/instances/deployedproject.h"

namespace csis::runs {

struct PowerRequest
{
    enum class Action { Start, Stop, Reboot };

    Action action = Action::Start;
    QStringList instances;
    bool dryRun = false;
    std::function<bool(const QString &question)> approves; ///< asked once, before the first stop or reboot
    cloud::Progress progress;
    std::chrono::minutes wait{0}; ///< for capacity
    bool isApproved = false;      ///< nobody is asked, and so neither are the instances who is logged in
};

/// Changes the instances together, and waits until EC2 reports each start or stop. A failure of one does not
/// keep the others from changing.
CommandAnswer changePower(const DeployedProject &project, const PowerRequest &request);

} // namespace csis::runs
