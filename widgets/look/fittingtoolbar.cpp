// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/fittingtoolbar.h"

#include <QLayout>

namespace csis::look {

FittingToolBar::FittingToolBar(const QString &title) : QToolBar(title)
{
    setMovable(false);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIconSize({16, 16});
}

void FittingToolBar::fit()
{
    // A button of low priority shows only its icon.
    const auto isTooWide = [this] {
        layout()->invalidate();
        return sizeHint().width() > width();
    };
    for (QAction *action : std::as_const(m_shortenable))
        action->setPriority(QAction::NormalPriority);
    for (QAction *action : std::as_const(m_shortenable)) {
        if (!isTooWide())
            break;
        action->setPriority(QAction::LowPriority);
    }
}

void FittingToolBar::resizeEvent(QResizeEvent *event)
{
    fit();
    QToolBar::resizeEvent(event);
}

} // namespace csis::look

#include "moc_fittingtoolbar.cpp"
