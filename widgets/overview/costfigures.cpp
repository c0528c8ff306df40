// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/costfigures.h"

#include "widgets/look/look.h"

#include <QGridLayout>
#include <QLabel>

namespace csis::shell {

CostFigures::CostFigures() : m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(2 * look::spaceLarge);
    m_grid->setVerticalSpacing(0);
    m_grid->setAlignment(Qt::AlignLeft);
    connect(&look::Look::instance(), &look::Look::changed, this, &CostFigures::rebuild);
}

void CostFigures::setFigures(const QList<overview::LedgerText::Figure> &figures)
{
    m_figures = figures;
    rebuild();
}

void CostFigures::rebuild()
{
    constexpr double enlargement = 1.6;
    qDeleteAll(findChildren<QLabel *>());
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * enlargement);
    for (int column = 0; column < m_figures.size(); ++column) {
        const auto add = [&](int row, const QString &text, look::Role role) {
            auto *label = new QLabel(text);
            label->setTextFormat(Qt::PlainText);
            QPalette colors = label->palette();
            colors.setColor(QPalette::WindowText, look::Look::instance().colour(role));
            label->setPalette(colors);
            m_grid->addWidget(label, row, column);
            return label;
        };
        const overview::LedgerText::Figure &figure = m_figures[column];
        add(0, figure.label, look::Role::Muted);
        add(1, figure.amount, look::Role::Text)->setFont(large);
        add(2, figure.note, figure.isWarning ? look::Role::Warning : look::Role::Muted);
    }
}

} // namespace csis::shell
