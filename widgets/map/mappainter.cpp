// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/map/mappainter.h"

#include "widgets/look/icons.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFontMetricsF>
#include <QIcon>
#include <QPainterPath>
#include <QPen>
#include <QPixmap>
#include <QPointF>
#include <QRectF>
#include <QSizeF>
#include <QSvgGenerator>

using namespace Qt::StringLiterals;

namespace csis::map {

namespace {

struct MapLabels
{
    Q_DECLARE_TR_FUNCTIONS(csis::map::MapPainter)
};

// Text is sized in pixels because the boxes are, whatever the resolution of the device.
void drawLabel(QPainter &painter, const QRectF &box, const QString &text, look::Role role,
               bool heading = false, Qt::Alignment alignment = Qt::AlignLeft)
{
    QFont font = painter.font();
    font.setPixelSize(heading ? 13 : 11);
    font.setWeight(heading ? QFont::DemiBold : QFont::Normal);
    painter.setFont(font);
    painter.setPen(look::Look::instance().colour(role));
    painter.drawText(box, int(alignment | Qt::AlignVCenter),
                     QFontMetricsF(font).elidedText(text, Qt::ElideMiddle, box.width()));
}

void paintMount(QPainter &painter, const desk::MapGraph &graph, const desk::MapMount &mount, bool selected)
{
    const look::Look &theme = look::Look::instance();
    const look::Role role = selected ? look::Role::Accent : look::Role::Muted;
    const auto [left, right] = std::ranges::minmax(graph.nodes[mount.instance].box,
                                                   graph.nodes[mount.storage].box, {}, &QRectF::left);
    const QLineF line(left.right(), left.center().y(), right.left(), right.center().y());
    QPainterPath path(line.p1());
    path.cubicTo({line.center().x(), line.y1()}, {line.center().x(), line.y2()}, line.p2());
    painter.strokePath(
        path, QPen(theme.colour(role), selected ? 2 : 1.2, mount.pending ? Qt::DashLine : Qt::SolidLine));
    if (mount.label.isEmpty())
        return;
    const QRectF label(line.center() - QPointF(46, 10), QSizeF(92, 20));
    painter.setPen(theme.line());
    painter.setBrush(look::ground(look::Ground::Base, theme.scheme()));
    painter.drawRoundedRect(label, 10, 10);
    drawLabel(painter, label.adjusted(3, 0, -3, 0), mount.label, role, false, Qt::AlignHCenter);
}

} // namespace

QString statusText(desk::MapStatus status)
{
    using enum desk::MapStatus;
    switch (status) {
    case Deployed:
        return MapLabels::tr("Deployed");
    case Inactive:
        return MapLabels::tr("Not active");
    case New:
        return MapLabels::tr("Will be created");
    case Changed:
        return MapLabels::tr("Will be updated");
    case Warning:
        return MapLabels::tr("Has warnings");
    case Differs:
        return MapLabels::tr("Not in effect");
    case Drifted:
        return MapLabels::tr("Drifted");
    case Replaced:
        return MapLabels::tr("Needs replacement");
    case Removed:
        return MapLabels::tr("Will be removed");
    case Error:
        return MapLabels::tr("Has errors");
    }
    return {};
}

QString statusText(const desk::MapNode &node)
{
    if (node.liveStatus.isEmpty())
        return statusText(node.status);
    return node.status == desk::MapStatus::Deployed ? node.liveStatus
                                                    : node.liveStatus + u" · "_s + statusText(node.status);
}

look::Role statusRole(desk::MapStatus status)
{
    using enum desk::MapStatus;
    switch (status) {
    case Deployed:
    case Inactive:
        break;
    case New:
        return look::Role::Create;
    case Changed:
    case Warning:
    case Differs:
        return look::Role::Change;
    case Drifted:
        return look::Role::Info;
    case Replaced:
        return look::Role::Replace;
    case Removed:
    case Error:
        return look::Role::Error;
    }
    return look::Role::Muted;
}

void paintNode(QPainter &painter, const desk::MapNode &node, bool selected)
{
    const look::Look &theme = look::Look::instance();
    const look::Role role = statusRole(node.status);
    painter.setPen(QPen(theme.colour(selected ? look::Role::Accent : role), selected ? 2.5 : 1));
    painter.setBrush(role == look::Role::Muted ? look::ground(look::Ground::Base, theme.scheme())
                                               : theme.softGround(role));
    if (!node.group.isEmpty())
        painter.drawRoundedRect(node.box.translated(4, 4), 8, 8);
    painter.drawRoundedRect(node.box, 8, 8);
    QIcon symbol = look::icon(u"storage-"_s + node.type, role);
    if (symbol.isNull())
        symbol = look::icon(look::kindIcon(node.item.kind), role);
    const QPixmap pixmap = symbol.pixmap(64);
    painter.drawPixmap(QRectF(node.box.left() + 12, node.box.center().y() - 13, 26, 26), pixmap,
                       pixmap.rect());
    const QRectF line(node.box.left() + 48, node.box.top() + 9, node.box.width() - 56, 18);
    drawLabel(painter, line, node.title, look::Role::Text, true);
    drawLabel(painter, line.translated(0, 19), node.detail, look::Role::Muted);
    drawLabel(painter, line.translated(0, 36), statusText(node), role);
    drawLabel(painter, line.translated(0, 53), node.cost, look::Role::Muted);
}

void paintMap(QPainter &painter, const desk::MapGraph &graph, qsizetype selected)
{
    const look::Look &theme = look::Look::instance();
    painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
    for (const auto &[title, box] : graph.zones.asKeyValueRange()) {
        painter.setPen(theme.line());
        painter.setBrush(look::ground(look::Ground::Window, theme.scheme()));
        painter.drawRoundedRect(box, 12, 12);
        drawLabel(painter, QRectF(box.left() + 16, box.top() + 10, box.width() - 32, 20), title,
                  look::Role::Muted, true);
    }
    for (const desk::MapMount &mount : graph.mounts)
        paintMount(painter, graph, mount, selected == mount.instance || selected == mount.storage);
    for (qsizetype i = 0; i < graph.nodes.size(); ++i)
        paintNode(painter, graph.nodes[i], i == selected);
}

QByteArray toSvg(const desk::MapGraph &graph, const QFont &font)
{
    QBuffer buffer;
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setTitle(MapLabels::tr("Instances and storage"));
    generator.setSize(graph.size.toSize());
    generator.setViewBox(QRectF({}, graph.size));
    QPainter painter(&generator);
    painter.setFont(font);
    painter.fillRect(generator.viewBoxF(), look::ground(look::Ground::Base, look::Look::instance().scheme()));
    paintMap(painter, graph, -1);
    painter.end();
    return buffer.data();
}

} // namespace csis::map
