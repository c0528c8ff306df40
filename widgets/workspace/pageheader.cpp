// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/pageheader.h"

#include "widgets/look/fittingtoolbar.h"
#include "widgets/look/look.h"

#include <QFont>
#include <QHBoxLayout>
#include <QPalette>
#include <QToolButton>

namespace csis::shell {

namespace {

/// A toolbar without a background or a border.
class HeaderButtons : public look::FittingToolBar
{
public:
    using FittingToolBar::FittingToolBar;

protected:
    void paintEvent(QPaintEvent * /*event*/) override {}
};

} // namespace

PageHeader::PageHeader(const QString &title, const QList<QAction *> &actions) : m_subtitle(new QLabel)
{
    m_subtitle->setWordWrap(true);
    m_subtitle->setTextFormat(Qt::PlainText);
    m_subtitle->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(look::spaceLarge, look::spaceSmall, look::space, look::spaceSmall);
    layout->addWidget(m_subtitle, 1);
    auto *buttons = new HeaderButtons(title);
    auto *spacer = new QWidget;
    spacer->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    buttons->addWidget(spacer);
    for (QAction *action : actions) {
        action->setIconText(action->text().remove(u'&'));
        buttons->addAction(action);
        buttons->widgetForAction(action)->setFocusPolicy(Qt::TabFocus);
    }
    buttons->setShortenable({actions.rbegin(), actions.rend()});
    layout->addWidget(buttons, 2);
}

} // namespace csis::shell

#include "moc_pageheader.cpp"
