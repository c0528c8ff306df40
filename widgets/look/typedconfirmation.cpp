// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/typedconfirmation.h"

#include "widgets/look/look.h"

#include <QHBoxLayout>

#include <algorithm>

namespace csis::look {

TypedConfirmation::TypedConfirmation(QWidget *parent) : QWidget(parent)
{
    m_label->setTextFormat(Qt::PlainText);
    m_label->setWordWrap(true);
    m_label->setFont(Look::heading(font()));
    m_input->setObjectName(QStringLiteral("confirmation"));
    m_input->setMinimumWidth(180);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_label, 1);
    row->addWidget(m_input);
    setFocusProxy(m_input);
    ask({}, {});
}

void TypedConfirmation::ask(const QString &danger, const QStringList &names)
{
    m_names = names;
    m_label->setText(tr("%1 To confirm, type: %2").arg(danger, names.join(u' ')));
    m_input->setAccessibleName(m_label->text());
    setVisible(!names.isEmpty());
}

bool TypedConfirmation::isConfirmed() const
{
    const auto asWords = [](QString text) -> QString {
        return u' ' + text.replace(u',', u' ').simplified() + u' ';
    };
    return std::ranges::all_of(
        m_names, [&](const QString &name) { return asWords(m_input->text()).contains(asWords(name)); });
}

} // namespace csis::look
