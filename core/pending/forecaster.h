// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/estimate.h"
#include "core/pending/pendingchanges.h"

// The pending changes as a run reports them.
namespace csis::pending {

/// The ephemeral instances that an apply of `roots` launches. They are no pending changes, because they are
/// gone again afterward.
QList<Pending> ephemeralLaunches(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const QStringList &roots);

/// Those of `roots`, with their prices and with the main settings of each new item.
events::Forecast forecastOf(const PendingChanges &pending, const config::Configuration &configuration,
                            const meta::MetaState &meta, const QStringList &roots,
                            const cost::PriceBook &prices, const cost::Reported &reported = {});

/// How far an apply got.
struct ApplyProgress
{
    QStringList roots;                         ///< those that it applied completely, or found unchanged
    QHash<QString, QStringList> refusals = {}; ///< what the gate advises, by module call
    QHash<QString, Error> failures = {};       ///< why its apply failed, likewise
    bool hasFailed = false;
    bool isBlocked = false; ///< the same apply would end the same way
};

/// All of them after an apply, each with a reason and a next step.
events::Remaining remainingOf(const PendingChanges &pending, const meta::MetaState &meta,
                              const ApplyProgress &progress);

} // namespace csis::pending
