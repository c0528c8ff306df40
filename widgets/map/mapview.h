// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/mapgraph.h"

#include <QAbstractScrollArea>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPaintEvent>
#include <QPoint>
#include <QPointF>
#include <QResizeEvent>
#include <QTransform>
#include <QWheelEvent>
#include <QWidget>

#include <optional>

namespace csis::map {

/// Shows a map and turns mouse and keyboard input into requests.
class MapView : public QAbstractScrollArea
{
    Q_OBJECT
public:
    explicit MapView(QWidget *parent = nullptr);
    void setGraph(const desk::MapGraph &graph);
    const desk::MapGraph &graph() const { return m_graph; }
    model::ItemRef selectedItem() const { return m_graph.nodes.value(m_selected).item; }
    /// Maps graph coordinates to the viewport.
    QTransform transform() const;
    void zoomBy(double factor);
    void zoomToFit();
Q_SIGNALS:
    void itemActivated(const csis::model::ItemRef &item);
    void groupActivated(const QString &group);
    void attachAsked(const QString &storage, const QString &instance);
    void menuAsked(const csis::model::ItemRef &item, const QPoint &globalPosition);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    double scale() const;
    qsizetype nodeAt(const QPointF &position) const;
    bool isItem(qsizetype node, QLatin1StringView kind) const;
    QString describe(qsizetype node) const;
    void select(qsizetype node);
    void activate();
    void scrollBy(const QPointF &distance);
    void updateScrollBars();

    desk::MapGraph m_graph;
    std::optional<double> m_zoom; ///< unset: fit the viewport
    qsizetype m_selected = -1;
    std::optional<QPointF> m_pointer; ///< set while the left button is down
    bool m_dragging = false;
};

} // namespace csis::map
