// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/mapgraph.h"
#include "widgets/look/look.h"

#include <QFont>
#include <QPainter>

namespace csis::map {

QString statusText(desk::MapStatus status);
/// With the live status, if that was read.
QString statusText(const desk::MapNode &node);
look::Role statusRole(desk::MapStatus status);

/// Draws a graph that has been laid out, in its own coordinates. `selected` is a node index or -1.
void paintMap(QPainter &painter, const desk::MapGraph &graph, qsizetype selected);
void paintNode(QPainter &painter, const desk::MapNode &node, bool selected);
QByteArray toSvg(const desk::MapGraph &graph, const QFont &font);

} // namespace csis::map
