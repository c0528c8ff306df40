// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/prices.h"
#include "core/events/forecast.h"
#include "core/lifecycle/removals.h"

namespace csis::operations {

/// Compares the instances and storages of `roots` with meta-state, whose declared moves must be recorded.
/// Encrypted values are concealed.
events::Forecast forecastChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                                 const QStringList &roots, const QList<lifecycle::RemovalDecision> &removals,
                                 const cost::PriceBook &prices);

} // namespace csis::operations
