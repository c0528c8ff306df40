// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/prices.h"

#include <QProcessEnvironment>

#include <stop_token>

namespace csis::cloud {

/// The prices of every region in the user's cache, whatever their age. Damaged files are ignored.
cost::PriceBook cachedPrices();

enum class PriceRefresh { IfOld, Always };

struct PriceUpdate
{
    cost::PriceBook prices; ///< a region that could not be fetched keeps its cached or the bundled prices
    QStringList problems;   ///< a sentence for each such region
};

/// Fetches the prices of each runtime's region from AWS's Price List, with the runtime's credentials, and
/// caches them. Prices are old after seven days. It blocks, so Studio must call it in a worker thread.
PriceUpdate updatePrices(const config::Configuration &configuration, const QProcessEnvironment &environment,
                         PriceRefresh refresh, const std::stop_token &stop = {});

} // namespace csis::cloud
