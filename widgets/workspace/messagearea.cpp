// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/messagearea.h"

#include <QVBoxLayout>

namespace csis::shell {

MessageArea::MessageArea(QWidget *parent) : QWidget(parent)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(1);
}

look::MessageBar *MessageArea::bar(Topic topic)
{
    if (!m_bars.contains(topic))
        layout()->addWidget(*m_bars.insert(topic, new look::MessageBar(this)));
    return m_bars[topic];
}

void MessageArea::clear()
{
    for (look::MessageBar *one : std::as_const(m_bars))
        one->dismiss();
}

QString MessageArea::text() const
{
    QStringList lines;
    for (const look::MessageBar *one : m_bars) {
        if (!one->isHidden())
            lines.append(one->text());
    }
    return lines.join(u'\n');
}

} // namespace csis::shell
