// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/desk/mapgraph.h"

#include <stop_token>

namespace csis::desk {

/// Lays out a map with Graphviz's `dot`. Blocks until it finishes or `stop` is requested.
Result<MapGraph> layOutMap(const MapGraph &graph, const std::stop_token &stop);

} // namespace csis::desk
