// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/costchart.h"

#include "core/cost/costtext.h"
#include "core/overview/ledgertext.h"
#include "widgets/look/look.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <array>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// Red is left out, because it means trouble.
constexpr std::array costRoles{look::Role::Accent, look::Role::Warning, look::Role::Sandbox,
                               look::Role::Replace, look::Role::Ok};

QColor asForecast(QColor color)
{
    constexpr float opacity = 0.32F;
    color.setAlphaF(color.alphaF() * opacity);
    return color;
}

// 1, 2 or 5 times a power of ten, and at least a cent.
double gridStepFor(double highest)
{
    constexpr double cent = 0.01;
    const double least = std::max(highest / 5, cent);
    const double power = std::pow(10, std::floor(std::log10(least)));
    for (const double factor : {1, 2, 5}) {
        if (factor * power >= least)
            return factor * power;
    }
    return 10 * power;
}

QString axisAmount(double dollars, double step)
{
    const QString text = cost::CostText::money(dollars);
    return step >= 1 ? text.section(u'.', 0, 0) : text;
}

} // namespace

CostChart::CostChart()
{
    setAccessibleName(tr("Cost by day"));
    connect(&look::Look::instance(), &look::Look::changed, this, qOverload<>(&QWidget::update));
}

QColor CostChart::colorOf(int line)
{
    if (line >= 0 && std::cmp_less(line, costRoles.size()))
        return look::Look::instance().colour(costRoles.at(std::size_t(line)));
    QColor gray = look::Look::instance().colour(look::Role::Muted);
    gray.setAlphaF(0.7F);
    return gray;
}

void CostChart::setLedger(const overview::Ledger &ledger)
{
    m_ledger = ledger;
    setAccessibleDescription(overview::LedgerText::chart(ledger));
    arrange();
}

void CostChart::setRunningTotal(bool isRunningTotal)
{
    m_isRunningTotal = isRunningTotal;
    arrange();
}

void CostChart::setHighlighted(int line)
{
    m_highlighted = line;
    arrange();
}

QSize CostChart::sizeHint() const
{
    return {fontMetrics().averageCharWidth() * 90, fontMetrics().height() * 12};
}

QSize CostChart::minimumSizeHint() const
{
    return {fontMetrics().averageCharWidth() * 50, fontMetrics().height() * 9};
}

std::optional<double> CostChart::budget() const
{
    if (!m_ledger.month.isValid())
        return std::nullopt;
    return m_ledger.outlook.limit.transform(
        [this](double limit) { return m_isRunningTotal ? limit : limit / m_ledger.month.daysInMonth(); });
}

void CostChart::arrange()
{
    Bar bar;
    for (int line = 0; line < m_ledger.lines.size(); ++line) {
        if (m_highlighted < 0 ? std::cmp_less(line, costRoles.size()) : line == m_highlighted)
            bar.append(Segment{line});
    }
    bar.append(Segment());
    const Bar empty = bar;
    double highest = budget().value_or(0);
    m_bars.clear();
    for (int day = 0; day < m_ledger.month.daysInMonth(); ++day) {
        const QDate date = m_ledger.month.addDays(day);
        if (!m_isRunningTotal)
            bar = empty;
        double total = 0;
        for (int line = 0; line < m_ledger.lines.size(); ++line) {
            const auto own = std::ranges::find(bar, line, &Segment::line);
            Segment &segment = own == bar.end() ? bar.last() : *own;
            segment.spent += m_ledger.lines[line].spent.value(date);
            segment.expected += m_ledger.lines[line].expected.value(date);
        }
        for (Segment &segment : bar) {
            if (date > m_ledger.read.date()) // a total that reaches into the future is all forecast
                segment.expected += std::exchange(segment.spent, 0);
            total += segment.spent + segment.expected;
        }
        highest = std::max(highest, total);
        m_bars.append(bar);
    }
    m_step = gridStepFor(highest);
    m_steps = std::max(int(std::ceil(highest / m_step)), 1);
    update();
}

QRectF CostChart::plotArea() const
{
    const int line = fontMetrics().height();
    const int labels = fontMetrics().horizontalAdvance(axisAmount(m_step * m_steps, m_step));
    return QRectF(rect()).adjusted(labels + look::spaceSmall, line + look::space, 0, -line - look::spaceTiny);
}

QRectF CostChart::slotOf(qsizetype day) const
{
    const QRectF area = plotArea();
    const double width = area.width() / double(m_bars.size());
    return {area.left() + (double(day) * width), area.top(), width, area.height()};
}

double CostChart::yOf(double dollars) const
{
    const QRectF area = plotArea();
    return std::round(area.bottom() - (area.height() * dollars / (m_step * m_steps)));
}

void CostChart::paintAxes(QPainter &painter) const
{
    const look::Look &colors = look::Look::instance();
    const QRectF area = plotArea();
    const int line = fontMetrics().height();
    painter.setPen(colors.colour(look::Role::Muted));
    for (int step = 0; step <= m_steps; ++step) {
        const double y = yOf(step * m_step);
        painter.fillRect(QRectF(area.left(), y, area.width(), 1), colors.line());
        painter.drawText(QRectF(0, y - line, area.left() - look::spaceSmall, 2 * line),
                         Qt::AlignRight | Qt::AlignVCenter, axisAmount(step * m_step, m_step));
    }
    const int daysPerLabel =
        slotOf(0).width() > fontMetrics().horizontalAdvance(u"00"_s) + look::spaceTiny ? 1 : 3;
    const int today = m_ledger.isEarlierMonth ? 0 : m_ledger.read.date().day();
    for (int day = 1; day <= m_bars.size(); ++day) {
        if ((day - std::max(today, 1)) % daysPerLabel != 0)
            continue;
        painter.setFont(day == today ? look::Look::heading(font()) : font());
        painter.setPen(colors.colour(day == today ? look::Role::Text : look::Role::Muted));
        const QRectF slot = slotOf(day - 1);
        painter.drawText(
            QRectF(slot.left() - line, area.bottom() + look::spaceTiny, slot.width() + (2 * line), line),
            Qt::AlignCenter, QString::number(day));
    }
    painter.setFont(font());
}

void CostChart::paintBars(QPainter &painter) const
{
    for (qsizetype day = 0; day < m_bars.size(); ++day) {
        const QRectF slot = slotOf(day);
        const double gap = std::max(std::round(slot.width() / 8), 1.0);
        const double left = std::round(slot.left()) + gap;
        const double right = std::round(slot.right()) - gap;
        double below = 0;
        for (const auto part : {&Segment::spent, &Segment::expected}) {
            for (const Segment &segment : m_bars[day]) {
                // A highlighted line that has no color of its own must still differ from the others.
                const QColor color =
                    colorOf(std::cmp_greater_equal(segment.line, costRoles.size()) ? 0 : segment.line);
                QRectF area(QPointF(left, yOf(below + segment.*part)), QPointF(right, yOf(below)));
                // A seam tells the items apart without their colors.
                if (below > 0 && area.height() > 2)
                    area.setBottom(area.bottom() - 1);
                painter.fillRect(area, part == &Segment::spent ? color : asForecast(color));
                below += segment.*part;
            }
        }
    }
}

void CostChart::paintBudget(QPainter &painter) const
{
    const std::optional<double> limit = budget();
    if (!limit)
        return;
    painter.setPen(QPen(look::Look::instance().colour(look::Role::Text), 2, Qt::DashLine, Qt::FlatCap));
    painter.drawLine(QLineF(plotArea().left(), yOf(*limit), plotArea().right(), yOf(*limit)));
}

void CostChart::paintLegend(QPainter &painter) const
{
    const look::Look &colors = look::Look::instance();
    const int line = fontMetrics().height();
    int right = width();
    // Returns where the sample of the entry goes.
    const auto addEntry = [&](const QString &text, int sampleWidth) {
        right -= fontMetrics().horizontalAdvance(text);
        painter.setPen(colors.colour(look::Role::Muted));
        painter.drawText(right, fontMetrics().ascent(), text);
        const QRect sample(right - look::spaceTiny - sampleWidth, (line - look::space) / 2, sampleWidth,
                           look::space);
        right = sample.left() - look::spaceLarge;
        return sample;
    };
    if (const std::optional<double> limit = budget()) {
        const QRect sample = addEntry(
            (m_isRunningTotal ? tr("Budget: %1") : tr("Budget: %1 a day")).arg(cost::CostText::money(*limit)),
            2 * look::space);
        painter.setPen(QPen(colors.colour(look::Role::Text), 2, Qt::DashLine, Qt::FlatCap));
        painter.drawLine(sample.left(), line / 2, sample.right(), line / 2);
    }
    if (m_ledger.outlook.forecast) {
        painter.fillRect(addEntry(tr("Forecast"), look::space), asForecast(colors.colour(look::Role::Muted)));
        painter.fillRect(addEntry(tr("So far"), look::space), colors.colour(look::Role::Muted));
    }
}

void CostChart::paintEvent(QPaintEvent * /*event*/)
{
    if (m_bars.isEmpty())
        return;
    QPainter painter(this);
    paintAxes(painter);
    paintBars(painter);
    paintBudget(painter);
    paintLegend(painter);
}

QString CostChart::toolTipOf(qsizetype day) const
{
    const QDate date = m_ledger.month.addDays(day);
    QString rows;
    const auto addRow = [&rows](const QString &label, double dollars) {
        rows += u"<tr><td>%1&nbsp;&nbsp;</td><td align=right>%2</td></tr>"_s.arg(
            label.toHtmlEscaped(), cost::CostText::money(dollars));
    };
    double total = 0;
    bool hasForecast = false;
    for (const Segment &segment : m_bars[day]) {
        const double dollars = segment.spent + segment.expected;
        total += dollars;
        hasForecast |= segment.expected > 0;
        if (dollars > 0)
            addRow(segment.line < 0 ? tr("Everything else")
                                    : overview::LedgerText::title(m_ledger.lines[segment.line]),
                   dollars);
    }
    addRow(hasForecast ? tr("Total, with the forecast") : tr("Total"), total);
    const QString heading = overview::LedgerText::day(date);
    return u"<b>%1</b><table>%2</table>"_s.arg(m_isRunningTotal ? tr("Up to %1").arg(heading) : heading,
                                               rows);
}

bool CostChart::event(QEvent *event)
{
    const auto *help = event->type() == QEvent::ToolTip ? dynamic_cast<const QHelpEvent *>(event) : nullptr;
    for (qsizetype day = 0; help && day < m_bars.size(); ++day) {
        if (slotOf(day).contains(help->pos())) {
            QToolTip::showText(help->globalPos(), toolTipOf(day), this, slotOf(day).toRect());
            return true;
        }
    }
    return QWidget::event(event);
}

} // namespace csis::shell

#include "moc_costchart.cpp"
