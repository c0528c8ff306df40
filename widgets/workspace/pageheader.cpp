// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/pageheader.h"

#include "widgets/look/look.h"

#include <QFont>
#include <QHBoxLayout>
#include <QPalette>
#include <QToolButton>

namespace csis::shell {

PageHeader::PageHeader(const QString &title, const QList<QAction *> &actions) : m_subtitle(new QLabel)
{
    auto *heading = new QLabel(title);
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * 1.3);
    heading->setFont(large);
    m_subtitle->setTextFormat(Qt::PlainText);
    m_subtitle->setWordWrap(true);
    m_subtitle->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(look::spaceLarge, look::spaceSmall, look::space, look::spaceSmall);
    layout->addWidget(heading);
    layout->addSpacing(look::spaceSmall);
    layout->addWidget(m_subtitle, 1);
    for (QAction *action : actions) {
        auto *button = new QToolButton;
        action->setIconText(action->text().remove(u'&'));
        button->setDefaultAction(action);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        layout->addWidget(button);
    }
}

} // namespace csis::shell

#include "moc_pageheader.cpp"
