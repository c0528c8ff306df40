// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/map/mapview.h"

#include "widgets/map/mappainter.h"

#include <QApplication>
#include <QFrame>
#include <QPainter>
#include <QRectF>
#include <QScrollBar>
#include <QSize>
#include <QSizeF>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::map {

MapView::MapView(QWidget *parent) : QAbstractScrollArea(parent)
{
    setFrameShape(QFrame::NoFrame);
    setAccessibleName(tr("Map of instances and storage"));
    viewport()->setMouseTracking(true);
    horizontalScrollBar()->setSingleStep(24);
    verticalScrollBar()->setSingleStep(24);
}

void MapView::setGraph(const desk::MapGraph &graph)
{
    const auto same = std::ranges::find(graph.nodes, selectedItem(), &desk::MapNode::item);
    m_selected = same == graph.nodes.end() ? -1 : same - graph.nodes.begin();
    m_graph = graph;
    updateScrollBars();
}

double MapView::scale() const
{
    if (m_zoom || m_graph.size.isEmpty())
        return m_zoom.value_or(1);
    constexpr int margin = 48;
    return std::clamp(
        std::min((width() - margin) / m_graph.size.width(), (height() - margin) / m_graph.size.height()), 0.7,
        1.25);
}

QTransform MapView::transform() const
{
    const QSizeF spare = (QSizeF(viewport()->size()) - m_graph.size * scale()).expandedTo({0, 0}) / 2;
    return QTransform::fromTranslate(spare.width() - horizontalScrollBar()->value(),
                                     spare.height() - verticalScrollBar()->value())
        .scale(scale(), scale());
}

void MapView::zoomBy(double factor)
{
    const QPointF centre = QRectF(viewport()->rect()).center();
    const QPointF anchor = transform().inverted().map(centre);
    m_zoom = std::clamp(scale() * factor, 0.1, 3.0);
    updateScrollBars();
    scrollBy(transform().map(anchor) - centre);
}

void MapView::zoomToFit()
{
    m_zoom.reset();
    updateScrollBars();
}

void MapView::scrollBy(const QPointF &distance)
{
    horizontalScrollBar()->setValue(horizontalScrollBar()->value() + qRound(distance.x()));
    verticalScrollBar()->setValue(verticalScrollBar()->value() + qRound(distance.y()));
}

void MapView::updateScrollBars()
{
    const QSize hidden = (m_graph.size * scale()).toSize() - viewport()->size();
    horizontalScrollBar()->setRange(0, hidden.width());
    horizontalScrollBar()->setPageStep(viewport()->width());
    verticalScrollBar()->setRange(0, hidden.height());
    verticalScrollBar()->setPageStep(viewport()->height());
    viewport()->update();
}

qsizetype MapView::nodeAt(const QPointF &position) const
{
    const QPointF point = transform().inverted().map(position);
    const auto node = std::ranges::find_if(m_graph.nodes,
                                           [&](const desk::MapNode &one) { return one.box.contains(point); });
    return node == m_graph.nodes.end() ? -1 : node - m_graph.nodes.begin();
}

bool MapView::isItem(qsizetype node, QLatin1StringView kind) const
{
    return node >= 0 && m_graph.nodes[node].item.kind == kind && m_graph.nodes[node].group.isEmpty();
}

QString MapView::describe(qsizetype node) const
{
    if (node < 0)
        return {};
    const desk::MapNode &one = m_graph.nodes[node];
    QStringList lines{one.title + u": "_s + statusText(one), one.cost};
    lines.removeAll(QString());
    return (lines + one.notes).join(u'\n');
}

void MapView::select(qsizetype node)
{
    m_selected = node;
    setAccessibleDescription(describe(node));
    viewport()->update();
}

void MapView::activate()
{
    if (m_selected < 0)
        return;
    const desk::MapNode node = m_graph.nodes.value(m_selected);
    if (node.group.isEmpty())
        Q_EMIT itemActivated(node.item);
    else
        Q_EMIT groupActivated(node.group);
}

void MapView::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(viewport());
    painter.setTransform(transform());
    paintMap(painter, m_graph, m_selected);
    if (!m_pointer || !m_dragging || !isItem(m_selected, "storages"_L1))
        return;
    if (const qsizetype target = nodeAt(*m_pointer); isItem(target, "instances"_L1))
        paintNode(painter, m_graph.nodes[target], true);
    desk::MapNode dragged = m_graph.nodes[m_selected];
    dragged.box.moveTopLeft(transform().inverted().map(*m_pointer));
    painter.setOpacity(0.8);
    paintNode(painter, dragged, true);
}

void MapView::resizeEvent(QResizeEvent * /*event*/)
{
    updateScrollBars();
}

void MapView::mousePressEvent(QMouseEvent *event)
{
    select(nodeAt(event->position()));
    m_dragging = false;
    if (event->button() == Qt::LeftButton)
        m_pointer = event->position();
}

void MapView::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_pointer) {
        const qsizetype node = nodeAt(event->position());
        viewport()->setCursor(node < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
        viewport()->setToolTip(node < 0 ? QString()
                                        : Qt::convertFromPlainText(describe(node), Qt::WhiteSpaceNormal));
        return;
    }
    const QPointF moved = event->position() - *m_pointer;
    if (!m_dragging && moved.manhattanLength() < QApplication::startDragDistance())
        return;
    m_dragging = true;
    m_pointer = event->position();
    if (!isItem(m_selected, "storages"_L1))
        scrollBy(-moved);
    viewport()->setCursor(Qt::ClosedHandCursor);
    viewport()->update();
}

void MapView::mouseReleaseEvent(QMouseEvent *event)
{
    if (!std::exchange(m_pointer, std::nullopt))
        return;
    viewport()->unsetCursor();
    viewport()->update();
    const qsizetype target = nodeAt(event->position());
    if (!m_dragging)
        activate();
    else if (isItem(m_selected, "storages"_L1) && isItem(target, "instances"_L1))
        Q_EMIT attachAsked(selectedItem().name, m_graph.nodes[target].item.name);
}

void MapView::wheelEvent(QWheelEvent *event)
{
    if (event->modifiers().testFlag(Qt::ControlModifier))
        zoomBy(event->angleDelta().y() > 0 ? 1.1 : 1 / 1.1);
    else
        QAbstractScrollArea::wheelEvent(event);
}

void MapView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool next = key == Qt::Key_Down || key == Qt::Key_Right;
    const qsizetype count = m_graph.nodes.size();
    if (count > 0 && (next || key == Qt::Key_Up || key == Qt::Key_Left)) {
        select(next ? (m_selected + 1) % count : (std::max<qsizetype>(m_selected, 0) + count - 1) % count);
        scrollBy(transform().map(m_graph.nodes[m_selected].box.center()) - viewport()->rect().center());
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        activate();
    } else if (key == Qt::Key_Escape) {
        m_pointer.reset();
        select(-1);
    } else {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void MapView::contextMenuEvent(QContextMenuEvent *event)
{
    Q_EMIT menuAsked(selectedItem(), event->globalPos());
}

} // namespace csis::map

#include "moc_mapview.cpp"
