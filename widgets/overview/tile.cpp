// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/tile.h"

#include "widgets/look/icons.h"

#include <QPainter>
#include <QTextDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {

Tile::Tile(const QString &title) : m_title(title)
{
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void Tile::setContent(const Content &content)
{
    if (std::exchange(m_content, content) == content)
        return;
    QStringList parts{content.value, content.detail, content.note};
    parts.removeAll(QString());
    const QString whole = u"%1: %2"_s.arg(m_title, parts.join(u", "_s));
    setText(QString(whole).replace(u'&', u"&&"_s));
    setToolTip(Qt::convertFromPlainText(whole, Qt::WhiteSpaceNormal));
    update();
}

QFont Tile::valueFont() const
{
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * 1.45);
    return large;
}

QSize Tile::sizeHint() const
{
    return {fontMetrics().averageCharWidth() * 28, (3 * fontMetrics().height()) +
                                                       QFontMetrics(valueFont()).height() +
                                                       (2 * look::spaceSmall) + look::spaceTiny};
}

QSize Tile::minimumSizeHint() const
{
    return {sizeHint().width() / 2, sizeHint().height()};
}

void Tile::paintEvent(QPaintEvent * /*event*/)
{
    using look::Role;
    constexpr int radius = 6;
    constexpr int iconSize = 18;
    constexpr int barHeight = 6;
    const look::Look &look = look::Look::instance();
    const Role role = m_content.role;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(look.colour(Role::Accent), 2)
                              : QPen(underMouse() ? look.colour(Role::Muted) : look.line()));
    painter.setBrush(role == Role::Error || role == Role::Warning ? look.softGround(role)
                                                                  : palette().color(QPalette::Base));
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);

    QRect area = rect().adjusted(look::space, look::spaceSmall, -look::space, 0);
    const auto write = [&](const QString &text, const QFont &with, Role color, int indent = 0) {
        painter.setFont(with);
        painter.setPen(look.colour(color));
        const QFontMetrics metrics(with);
        painter.drawText(area.adjusted(indent, 0, 0, 0), Qt::AlignTop,
                         metrics.elidedText(text, Qt::ElideRight, area.width() - indent));
        area.setTop(area.top() + metrics.height() + 1);
    };
    write(m_title, font(), Role::Muted);
    const bool hasIcon = !m_content.icon.isEmpty();
    if (hasIcon)
        look::icon(m_content.icon, role)
            .paint(&painter, area.left(), area.top(), iconSize, QFontMetrics(valueFont()).height());
    write(m_content.value, valueFont(), role, hasIcon ? iconSize + look::spaceSmall : 0);
    write(m_content.detail, font(), Role::Text);
    if (!m_content.share) {
        write(m_content.note, font(), Role::Muted);
        return;
    }
    QRectF bar(area.left(), area.top() + look::spaceTiny, area.width(), barHeight);
    painter.setPen(Qt::NoPen);
    painter.setBrush(look.line());
    painter.drawRoundedRect(bar, barHeight / 2.0, barHeight / 2.0);
    bar.setWidth(bar.width() * std::clamp(*m_content.share, 0.0, 1.0));
    painter.setBrush(look.colour(role == Role::Text ? Role::Accent : role));
    painter.drawRoundedRect(bar, barHeight / 2.0, barHeight / 2.0);
}

} // namespace csis::shell

#include "moc_tile.cpp"
