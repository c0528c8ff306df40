// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/resourceactions.h"
#include "workers/runs/machines.h"

namespace csis::runs {

struct InstanceStatus
{
    QString name;
    QString state; ///< EC2's, or "not-launched", "missing" or "unknown"
    QString id;
    QString hostname;
    QStringList pending = {}; ///< as far as meta-state knows
};

struct StatusReport
{
    QList<InstanceStatus> instances;
    QStringList problems; ///< why an instance is missing or unknown
};

/// The state of the named instances, or of all that are declared or recorded.
StatusReport instanceStatus(const LoadedTree &tree, const QStringList &names);

struct PowerRequest
{
    enum class Action { Start, Stop };

    TreeOptions tree;
    Action action = Action::Start;
    QString instance;
    bool dryRun = false;
    std::function<bool(const QString &question)> approves; ///< asked before a stop
    cloud::Progress progress;
};

/// Starts or stops an instance, and waits until EC2 reports the new state.
CommandAnswer changePower(const PowerRequest &request);

} // namespace csis::runs
