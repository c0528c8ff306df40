// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/desk/mapgraph.h"

namespace csis::desk {

/// The graph in Graphviz's DOT language. It contains only sizes and indexes, never text from the project.
QByteArray toDot(const MapGraph &graph);

/// Copies the geometry from the output of `dot -Tjson0` into the graph.
Result<MapGraph> applyLayout(MapGraph graph, const QByteArray &json);

} // namespace csis::desk
