// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/usagechart.h"

#include "core/overview/overviewtext.h"
#include "widgets/look/look.h"

#include <QLocale>
#include <QPainter>

#include <algorithm>

namespace csis::shell {

UsageChart::UsageChart()
{
    setAccessibleName(tr("Running hours and CPU"));
}

void UsageChart::setRow(const overview::DeployedRow &row, const QDateTime &now)
{
    m_use = row.usage.value_or(overview::ItemUsage()).hourly.value_or(overview::HourlyUse());
    m_now = now;
    setAccessibleDescription(overview::OverviewText::use(row));
    setToolTip(accessibleDescription());
    update();
}

void UsageChart::paintBars(QPainter &painter, const QRect &area, const overview::HourlyUse &use,
                           const QDateTime &now)
{
    constexpr int hours = overview::observedDays * 24;
    const int hoursPerBar = (hours / std::max(area.width(), 1)) + 1;
    const int bars = (hours + hoursPerBar - 1) / hoursPerBar;
    const QColor strong = look::Look::instance().colour(look::Role::Accent);
    QColor pale = strong;
    pale.setAlphaF(0.25F);
    painter.fillRect(area.left(), area.bottom(), area.width(), 1, look::Look::instance().line());
    const qint64 first = overview::hourOf(now) - hours + 1;
    for (int bar = 0; bar < bars; ++bar) {
        int minutes = 0;
        double cpu = 0;
        const qint64 start = first + (qint64(bar) * hoursPerBar);
        for (auto hour = use.lowerBound(start); hour != use.cend() && hour.key() < start + hoursPerBar;
             ++hour) {
            minutes += hour->minutes;
            cpu = std::max(cpu, hour->cpu);
        }
        if (minutes == 0)
            continue;
        const int left = area.left() + (bar * area.width() / bars);
        const int width = area.left() + ((bar + 1) * area.width() / bars) - left;
        const auto fill = [&](double share, const QColor &color) {
            const int height = std::max(qRound(share * area.height()), 1);
            painter.fillRect(left, area.bottom() + 1 - height, width, height, color);
        };
        fill(double(minutes) / (overview::minutesPerHour * hoursPerBar), pale);
        fill(cpu / 100, strong);
    }
}

void UsageChart::paintEvent(QPaintEvent * /*event*/)
{
    constexpr int daysPerLabel = 7;
    QPainter painter(this);
    const int line = fontMetrics().height();
    const QRect area = rect().adjusted(0, line + look::spaceTiny, 0, -line);
    paintBars(painter, area, m_use, m_now);
    painter.setPen(look::Look::instance().colour(look::Role::Muted));
    painter.drawText(
        rect(), Qt::AlignTop | Qt::AlignLeft,
        fontMetrics().elidedText(tr("Hours running (pale) and CPU, 30 days"), Qt::ElideRight, width()));
    const QDateTime start = m_now.addDays(-overview::observedDays);
    for (int day = 1; day + (daysPerLabel / 2) < overview::observedDays; day += daysPerLabel) {
        const QDate date = start.toLocalTime().date().addDays(day);
        const int x = int(start.secsTo(date.startOfDay()) * width() / start.secsTo(m_now));
        painter.drawLine(x, area.bottom(), x, area.bottom() + look::spaceTiny);
        painter.drawText(rect().adjusted(x + look::spaceTiny, 0, 0, 0), Qt::AlignBottom | Qt::AlignLeft,
                         QLocale().toString(date, u"d MMM"));
    }
}

} // namespace csis::shell

#include "moc_usagechart.cpp"
