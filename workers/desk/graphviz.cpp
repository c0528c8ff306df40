// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/graphviz.h"

#include "core/desk/maplayout.h"
#include "workers/process/bundle.h"
#include "workers/process/command.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::desk {

Result<MapGraph> layOutMap(const MapGraph &graph, const std::stop_token &stop)
{
    constexpr int timeoutMs = 30'000;
    if (graph.nodes.isEmpty())
        return graph;
    const auto result = process::capture(
        {process::bundledProgram(u"dot"_s), {u"-Tjson0"_s}, QDir::rootPath()}, timeoutMs, stop, toDot(graph));
    if (!result && result.error().id == "process.not-found"_L1)
        return failure(
            u"map.no-graphviz"_s,
            QCoreApplication::translate(
                "csis::desk", "The map needs Graphviz. Install the graphviz package, then try again."));
    if (!result)
        return std::unexpected(result.error());
    if (result->out.isEmpty())
        return failure(u"map.layout"_s, QCoreApplication::translate("csis::desk", "Graphviz failed: %1")
                                            .arg(QString::fromUtf8(result->err)));
    return applyLayout(graph, result->out);
}

} // namespace csis::desk
