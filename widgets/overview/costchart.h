// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/ledger.h"

#include <QWidget>

namespace csis::shell {

/// A bar for each day of a month, stacked by item, with the forecast in paler colors and the budget as a
/// line.
class CostChart : public QWidget
{
    Q_OBJECT

public:
    CostChart();

    void setLedger(const overview::Ledger &ledger);
    /// Each bar then shows the cost from the first of the month to its day.
    void setRunningTotal(bool isRunningTotal);
    /// Draws this line of the ledger at the bottom, and the others in gray. -1 for none.
    void setHighlighted(int line);
    /// The most expensive lines have a color each, and the others share one.
    static QColor colorOf(int line);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    bool event(QEvent *event) override;

private:
    /// A part of a bar.
    struct Segment
    {
        int line = -1; ///< -1 for all that have no color of their own
        double spent = 0;
        double expected = 0;
    };
    using Bar = QList<Segment>;

    void arrange();
    std::optional<double> budget() const;
    QRectF plotArea() const;
    QRectF slotOf(qsizetype day) const;
    double yOf(double dollars) const;
    QString toolTipOf(qsizetype day) const;
    void paintAxes(QPainter &painter) const;
    void paintBars(QPainter &painter) const;
    void paintBudget(QPainter &painter) const;
    void paintLegend(QPainter &painter) const;

    overview::Ledger m_ledger;
    QList<Bar> m_bars;
    double m_step = 1; ///< between two lines of the grid, in US dollars
    int m_steps = 1;
    int m_highlighted = -1;
    bool m_isRunningTotal = false;
};

} // namespace csis::shell
