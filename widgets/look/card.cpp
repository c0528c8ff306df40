// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/card.h"

#include "widgets/look/icons.h"

#include <QPainter>
#include <QPainterPath>
#include <QPalette>
#include <QRectF>
#include <QSize>
#include <QSizePolicy>

using namespace Qt::StringLiterals;

namespace csis::look {

Card::Card(const QString &iconName, const QString &title, Role role, QWidget *parent)
    : QFrame(parent), m_role(role), m_body(new QVBoxLayout(this)), m_header(new QHBoxLayout)
{
    setAccessibleName(title);
    auto *symbol = new QLabel;
    const auto paintSymbol = [=, this] {
        symbol->setPixmap(look::icon(iconName, role).pixmap(QSize(16, 16), devicePixelRatioF()));
    };
    paintSymbol();
    connect(&Look::instance(), &Look::changed, this, paintSymbol);
    auto *heading = new QLabel(title);
    heading->setTextFormat(Qt::PlainText);
    heading->setWordWrap(true);
    heading->setFont(Look::heading(font()));
    m_header->addWidget(symbol);
    m_header->addWidget(heading, 1);
    m_body->setContentsMargins(spaceLarge, spaceSmall, space, spaceSmall);
    m_body->setSpacing(spaceSmall);
    m_body->addLayout(m_header);
}

void Card::paintEvent(QPaintEvent * /*event*/)
{
    const Look &theme = Look::instance();
    QPainterPath outline;
    outline.addRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillPath(outline,
                     m_role == Role::Error ? theme.softGround(m_role) : palette().color(QPalette::Base));
    painter.strokePath(outline, theme.line());
    painter.setClipRect(0, 0, 4, height());
    painter.fillPath(outline, theme.colour(m_role));
}

QLabel *makeBadge(const QString &text, Role role)
{
    auto *badge = new QLabel(text);
    badge->setTextFormat(Qt::PlainText);
    badge->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    badge->setStyleSheet(
        u"QLabel{color:%1;background:%2;border:1px solid %1;border-radius:9px;padding:2px 5px}"_s.arg(
            Look::instance().colour(role).name(), Look::instance().softGround(role).name()));
    return badge;
}

void emphasize(QPushButton *button, Role role)
{
    const Look &theme = Look::instance();
    button->setStyleSheet(
        u"QPushButton{background:%1;color:%2;border:2px solid %1;border-radius:4px;padding:4px "
        u"16px;font-weight:600}"
        "QPushButton:focus,QPushButton:hover{border-color:%3}QPushButton:disabled{background:%4;border-color:%4;color:%5}"_s
            .arg(theme.colour(role).name(), ground(Ground::Base, theme.scheme()).name(),
                 theme.colour(Role::Text).name(), theme.line().name(), theme.colour(Role::Muted).name()));
}

} // namespace csis::look

#include "moc_card.cpp"
