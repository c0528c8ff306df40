// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/messagearea.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

namespace csis::shell {

MessageArea::MessageArea(QWidget *parent)
    : QWidget(parent), m_column(new QVBoxLayout), m_more(new QToolButton)
{
    m_column->setSpacing(1);
    m_more->setAccessibleName(tr("Show all messages"));
    m_more->setCheckable(true);
    m_more->setAutoRaise(true);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addLayout(m_column, 1);
    row->addWidget(m_more, 0, Qt::AlignTop);
    m_more->hide();
    connect(m_more, &QToolButton::toggled, this, &MessageArea::arrange);
}

// A bar's own visibility says whether it has a message, so a holder takes it out of view.
look::MessageBar *MessageArea::bar(Topic topic)
{
    if (m_bars.contains(topic))
        return m_bars[topic];
    auto *holder = new QWidget(this);
    auto *made = *m_bars.insert(topic, new look::MessageBar(holder));
    (new QVBoxLayout(holder))->addWidget(made);
    holder->layout()->setContentsMargins(0, 0, 0, 0);
    holder->hide();
    m_column->addWidget(holder);
    m_order.append(made);
    made->installEventFilter(this);
    connect(made, &look::MessageBar::shown, this, [this, made] {
        m_order.move(m_order.indexOf(made), 0);
        arrange();
    });
    return made;
}

bool MessageArea::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::HideToParent)
        arrange();
    return false;
}

void MessageArea::arrange()
{
    // These two arrive by themselves, and must not cover a question.
    const auto rank = [this](const look::MessageBar *one) {
        return std::pair(one != m_bars.value(Topic::Environment) && one != m_bars.value(Topic::Attention),
                         one->kind());
    };
    QList<look::MessageBar *> ranked = m_order;
    std::ranges::stable_sort(ranked, std::greater(), rank);
    int count = 0;
    for (const look::MessageBar *one : std::as_const(ranked))
        one->parentWidget()->setVisible(
            !one->isHidden() && (one == m_bars.value(Topic::Reply) || ++count == 1 || m_more->isChecked()));
    m_more->setText(tr("%n more", nullptr, count - 1));
    m_more->setVisible(count > 1);
    if (count <= 1)
        m_more->setChecked(false);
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

#include "moc_messagearea.cpp"

#include <algorithm>
