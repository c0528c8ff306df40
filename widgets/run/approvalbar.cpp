// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/approvalbar.h"

#include "core/desk/reviewtext.h"
#include "widgets/look/card.h"
#include "widgets/look/look.h"

#include <QHBoxLayout>
#include <QPalette>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::run {

ApprovalBar::ApprovalBar(QWidget *parent)
    : QFrame(parent), m_question(new QLabel), m_warning(new QLabel), m_confirmation(new QLineEdit),
      m_cancel(new QPushButton(tr("Cancel"))), m_apply(new QPushButton(tr("Apply")))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    auto *texts = new QVBoxLayout;
    for (QLabel *label : {m_question, m_warning}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        texts->addWidget(label);
    }
    m_warning->setFont(look::Look::heading(font()));
    m_warning->setBuddy(m_confirmation);
    m_confirmation->setAccessibleName(tr("Names of the items whose data is destroyed"));
    m_confirmation->setMinimumWidth(180);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(look::spaceLarge, look::space, look::spaceLarge, look::space);
    layout->setSpacing(look::spaceSmall);
    layout->addLayout(texts, 1);
    layout->addWidget(m_confirmation);
    layout->addWidget(m_cancel);
    layout->addWidget(m_apply);
    layout->addWidget(m_planAgain);
    connect(m_planAgain, &QPushButton::clicked, this, [this] {
        dismiss();
        Q_EMIT planAgainAsked();
    });
    connect(m_confirmation, &QLineEdit::textChanged, this, &ApprovalBar::updateApplyButton);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        dismiss();
        Q_EMIT declined();
    });
    connect(m_apply, &QPushButton::clicked, this, [this] {
        const QMap<QString, QString> plans = m_plans;
        dismiss();
        Q_EMIT approved(plans);
    });
    hide();
}

void ApprovalBar::ask(const desk::Review &review, bool isOutdated)
{
    const bool isNew = review.approvable != m_plans;
    m_plans = review.approvable;
    m_names = review.namesToConfirm();
    m_loading = review.loading;
    const QString roots = m_plans.keys().join(u", "_s);
    m_question->setText(
        review.sandbox
            ? tr("Apply the changes in %1 to the sandbox?").arg(roots)
            : tr("Apply the changes in %1 to AWS (%2)?").arg(roots, desk::ReviewText::account(review)));
    const bool destroys = std::ranges::any_of(review.items, [this](const desk::ItemChanges &item) {
        return item.destroysData && m_plans.contains(item.root);
    });
    m_warning->setText((destroys ? tr("This destroys data. To confirm, type: %1")
                                 : tr("This widens access. To confirm, type: %1"))
                           .arg(m_names.join(u' ')));
    if (isOutdated)
        m_question->setText(tr("This plan is out of date and cannot be applied."));
    m_warning->setVisible(!m_names.isEmpty() && !isOutdated);
    m_confirmation->setVisible(!m_names.isEmpty() && !isOutdated);
    m_apply->setVisible(!isOutdated);
    m_planAgain->setVisible(isOutdated);
    look::emphasize(m_apply, m_names.isEmpty() ? look::Role::Accent : look::Role::Destroy);
    show();
    if (isNew) {
        m_confirmation->clear();
        // A stray key press must never approve a plan.
        if (isVisible())
            (m_names.isEmpty() || isOutdated ? static_cast<QWidget *>(m_cancel) : m_confirmation)->setFocus();
    }
    updateApplyButton();
}

void ApprovalBar::dismiss()
{
    m_plans.clear();
    hide();
}

void ApprovalBar::updateApplyButton()
{
    const QStringList typed = m_confirmation->text().replace(u',', u' ').split(u' ', Qt::SkipEmptyParts);
    m_apply->setEnabled(!m_loading && std::ranges::all_of(m_names, [&](const QString &name) {
        return typed.contains(name);
    }));
}

} // namespace csis::run

#include "moc_approvalbar.cpp"
