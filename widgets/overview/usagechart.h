// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/deployedrows.h"

#include <QWidget>

namespace csis::shell {

/// An instance's last days: a pale bar for the time that it ran, and a strong one for its CPU.
class UsageChart : public QWidget
{
    Q_OBJECT

public:
    UsageChart();

    /// The row must have hourly metrics.
    void setRow(const overview::DeployedRow &row, const QDateTime &now);
    /// Draws only the bars. Where the hours do not fit, a bar has several.
    static void paintBars(QPainter &painter, const QRect &area, const overview::HourlyUse &use,
                          const QDateTime &now);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    overview::HourlyUse m_use;
    QDateTime m_now;
};

} // namespace csis::shell
