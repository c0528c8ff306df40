// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/buttonrow.h"

#include "widgets/look/icons.h"
#include "widgets/look/look.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QPainter>
#include <QPlainTextEdit>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

/// The style draws no frame, without which a text among other texts does not look like a button.
class OutlinedButton : public QToolButton
{
protected:
    void paintEvent(QPaintEvent *event) override
    {
        QToolButton::paintEvent(event);
        if (autoRaise() || hasFocus())
            return;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        QColor outline = look::Look::instance().colour(look::Role::Muted);
        outline.setAlphaF(0.5F);
        painter.setPen(outline);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), look::spaceTiny,
                                look::spaceTiny);
    }
};

} // namespace

ButtonRow::ButtonRow(QWidget *parent) : QWidget(parent)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, look::spaceTiny, 0);
    row->setSpacing(look::spaceTiny);
    row->addStretch(1);
}

void ButtonRow::setEntries(const QList<PaletteEntry> &entries, const QString &subject)
{
    m_entries = entries;
    while (m_buttons.size() < entries.size()) {
        auto *button = new OutlinedButton;
        button->setFocusPolicy(m_takesFocus ? Qt::TabFocus : Qt::NoFocus);
        layout()->addWidget(button);
        if (!m_buttons.isEmpty())
            setTabOrder(m_buttons.last(), button);
        // The entry is copied, because what it does can replace the entries.
        connect(button, &QToolButton::clicked, this,
                [this, position = m_buttons.size()] { m_entries.value(position).run(); });
        m_buttons.append(button);
    }
    for (qsizetype i = 0; i < m_buttons.size(); ++i) {
        QToolButton *button = m_buttons[i];
        const PaletteEntry entry = entries.value(i);
        const bool hasIcon = !entry.icon.isNull();
        button->setVisible(i < entries.size());
        button->setText(QString(entry.text).replace(u'&', u"&&"_s));
        button->setIcon(entry.icon);
        button->setToolButtonStyle(hasIcon ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextOnly);
        button->setAutoRaise(hasIcon);
        button->setToolTip(hasIcon ? entry.text : QString());
        button->setAccessibleName(subject.isEmpty() ? entry.text : u"%1: %2"_s.arg(subject, entry.text));
    }
}

void ButtonRow::setTakesFocus(bool takesFocus)
{
    m_takesFocus = takesFocus;
    for (QToolButton *button : std::as_const(m_buttons))
        button->setFocusPolicy(takesFocus ? Qt::TabFocus : Qt::NoFocus);
}

PaletteEntry ButtonRow::logEntry(QWidget *window, const QString &log)
{
    return {u"log"_s, tr("Show the log"), {}, look::icon(u"log"_s), [window, log] {
                auto *dialog = new QDialog(window);
                dialog->setAttribute(Qt::WA_DeleteOnClose);
                dialog->setWindowTitle(tr("Log"));
                auto *text = new QPlainTextEdit(log);
                text->setReadOnly(true);
                text->setTabChangesFocus(true);
                text->setFont(look::Look::fixedFont());
                text->setAccessibleName(tr("Log"));
                auto *close = new QDialogButtonBox(QDialogButtonBox::Close);
                connect(close, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
                auto *column = new QVBoxLayout(dialog);
                column->addWidget(text);
                column->addWidget(close);
                dialog->resize(window->size() * 0.6);
                dialog->open();
            }};
}

} // namespace csis::shell

#include "moc_buttonrow.cpp"
