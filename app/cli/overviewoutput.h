// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/summary.h"
#include "workers/instances/deployedproject.h"

// What `status` and `cost` print of the overview.
namespace csis::cli {

overview::Summary summaryOf(const runs::DeployedProject &project, const operations::DeploymentStatus &status,
                            const overview::UsageReport &usage = {},
                            const std::optional<overview::DriftCheck> &drift = {});
/// The same after the checks that Studio's Overview makes: for drift, and of the cost.
overview::Summary checkedSummaryOf(const runs::DeployedProject &project,
                                   const operations::DeploymentStatus &status);

/// The next step of a switch from the Python program, under a heading. Empty if there is none.
QStringList switchLines(const QList<overview::SwitchStep> &steps);
QJsonArray switchJson(const QList<overview::SwitchStep> &steps);

QJsonArray attentionJson(const QList<overview::Attention> &entries);
/// Under a heading, each with the edit that resolves it. Empty without entries.
QStringList attentionLines(const QString &heading, const QList<overview::Attention> &entries);

} // namespace csis::cli
