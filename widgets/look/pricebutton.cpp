// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/pricebutton.h"

#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QLabel>
#include <QMenu>
#include <QWidgetAction>

using namespace Qt::StringLiterals;

namespace csis::look {

PriceButton::PriceButton(QWidget *parent) : QToolButton(parent)
{
    setAutoRaise(true);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIcon(look::icon(u"chevron-down"_s, Role::Muted));
    setToolTip(tr("Show how this price is made up"));
    setPrice({});
    connect(this, &QToolButton::clicked, this, &PriceButton::showBreakdown);
}

void PriceButton::setPrice(const Price &price)
{
    m_breakdown = price.breakdown.join(u'\n');
    setText(price.amount);
    setAccessibleName(tr("Estimated cost: %1").arg(price.amount));
    setAccessibleDescription(m_breakdown);
    setVisible(!price.amount.isEmpty());
}

void PriceButton::showBreakdown()
{
    auto *label = new QLabel(m_breakdown);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setMargin(space);
    label->setFixedWidth(72 * fontMetrics().averageCharWidth());
    label->setFixedHeight(label->heightForWidth(label->width()));
    auto *popup = new QMenu(this);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setAccessibleName(accessibleName());
    popup->setAccessibleDescription(m_breakdown);
    auto *content = new QWidgetAction(popup);
    content->setDefaultWidget(label);
    popup->addAction(content);
    const int room = window()->width() - mapTo(window(), QPoint()).x();
    popup->popup(mapToGlobal(QPoint(std::min(0, room - popup->sizeHint().width()), height())));
}

} // namespace csis::look
