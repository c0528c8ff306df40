// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/resourcedelegate.h"

#include "widgets/overview/resourcemodel.h"
#include "widgets/overview/usagechart.h"

#include <QPainter>

namespace csis::shell {
namespace {

void paintDiskBar(QPainter &painter, const QRect &line, int percent)
{
    constexpr int thickness = 5;
    constexpr int nearlyFull = 90;
    const look::Look &look = look::Look::instance();
    const QRect bar(line.left(), line.center().y() - (thickness / 2), line.width(), thickness);
    painter.fillRect(bar, look.line());
    painter.fillRect(bar.adjusted(0, 0, -bar.width() * (100 - percent) / 100, 0),
                     look.colour(percent >= nearlyFull ? look::Role::Warning : look::Role::Muted));
}

} // namespace

void ResourceDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    constexpr int iconSize = 16;
    const look::Look &look = look::Look::instance();
    const overview::DeployedRow *row = m_model->item(index);
    const RowCells::Cell cell = m_model->cell(index);
    const int margin = std::max((option.rect.height() / 2) - option.fontMetrics.height() - 1, 2);
    QRect area = option.rect.adjusted(look::spaceTiny, margin, -look::spaceSmall, -margin);
    if (const auto icon = index.data(Qt::DecorationRole).value<QIcon>(); !icon.isNull()) {
        icon.paint(painter, area.left(), area.center().y() - (iconSize / 2), iconSize, iconSize);
        area.setLeft(area.left() + iconSize + look::spaceSmall);
    }
    const QRect upper = area.adjusted(0, 0, 0, -area.height() / 2);
    const QRect lower = area.adjusted(0, area.height() / 2, 0, 0);
    const bool hasBar = row && !row->isInstance() && index.column() == RowCells::Use && row->percentUsed();
    if (hasBar)
        paintDiskBar(*painter, lower, row->percentUsed().value_or(0));
    if (row && index.column() == RowCells::Use && row->usage && row->usage->hourly && cell.text.isEmpty())
        UsageChart::paintBars(*painter, area.adjusted(0, look::spaceTiny, 0, -look::spaceTiny),
                              *row->usage->hourly, m_model->summary().facts.now);

    painter->save();
    const auto write = [&](const QRect &line, const QString &text, look::Role role) {
        painter->setPen(look.colour(role));
        painter->drawText(line, Qt::AlignLeft | Qt::AlignVCenter,
                          painter->fontMetrics().elidedText(text.simplified(), Qt::ElideRight, line.width()));
    };
    painter->setFont(option.font);
    write(cell.text.isEmpty() ? area : lower, cell.detail, cell.detailRole);
    if (index.column() == RowCells::Name && !index.parent().isValid())
        painter->setFont(look::Look::heading(option.font));
    write(cell.detail.isEmpty() && !hasBar ? area : upper, cell.text, look::Role::Text);
    painter->restore();
}

QSize ResourceDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int line = option.fontMetrics.height();
    // A few rows get more room, and many are dense.
    constexpr int few = 8;
    const int padding = m_model->rowCount({}) <= few ? look::space + 2 : look::spaceTiny + 2;
    return {0, (m_model->isGroup(index) ? line + 2 : 2 * line) + padding};
}

} // namespace csis::shell
