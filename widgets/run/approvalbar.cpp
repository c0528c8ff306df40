// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/approvalbar.h"

#include "core/runreview/reviewtext.h"
#include "widgets/look/card.h"
#include "widgets/look/look.h"

#include <QHBoxLayout>
#include <QPalette>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::run {

ApprovalBar::ApprovalBar(QWidget *parent)
    : QFrame(parent), m_question(new QLabel), m_confirmation(new look::TypedConfirmation(this)),
      m_cancel(new QPushButton(tr("Cancel"))), m_apply(new QPushButton(tr("Apply")))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    auto *texts = new QVBoxLayout;
    m_question->setTextFormat(Qt::PlainText);
    m_question->setWordWrap(true);
    texts->addWidget(m_question);
    texts->addWidget(m_confirmation);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(look::spaceLarge, look::space, look::spaceLarge, look::space);
    layout->setSpacing(look::spaceSmall);
    layout->addLayout(texts, 1);
    layout->addWidget(m_cancel, 0, Qt::AlignBottom);
    layout->addWidget(m_apply, 0, Qt::AlignBottom);
    layout->addWidget(m_planAgain);
    connect(m_planAgain, &QPushButton::clicked, this, [this] {
        dismiss();
        Q_EMIT planAgainAsked();
    });
    connect(confirmation(), &QLineEdit::textChanged, this, &ApprovalBar::updateApplyButton);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        dismiss();
        Q_EMIT declined();
    });
    connect(m_apply, &QPushButton::clicked, this, [this] {
        const runreview::Review shown = m_shown;
        dismiss();
        Q_EMIT approved(shown);
    });
    hide();
}

void ApprovalBar::ask(const runreview::Review &review, bool isOutdated)
{
    const bool isNew = review.approvable != m_shown.approvable ||
                       review.nameQuestion.has_value() != m_shown.nameQuestion.has_value();
    m_shown = review;
    const QStringList names = review.namesToConfirm();
    const QString roots = review.kind == events::RunKind::Project && review.expected
                              ? tr("this project")
                              : review.approvable.keys().join(u", "_s);
    m_question->setText(
        review.sandbox
            ? tr("Apply the changes in %1 to the sandbox?").arg(roots)
            : tr("Apply the changes in %1 to AWS (%2)?").arg(roots, runreview::ReviewText::account(review)));
    const bool destroys =
        std::ranges::any_of(review.items,
                            [this](const runreview::ItemChanges &item) {
                                return item.destroysData && m_shown.approvable.contains(item.root);
                            }) ||
        (review.expected && std::ranges::any_of(*review.expected, &events::PendingItem::isDeleted));
    if (review.kind == events::RunKind::Bootstrap)
        m_question->setText(
            review.sandbox
                ? tr("Apply these changes to the sandbox?")
                : tr("Apply these changes to AWS (%1)?").arg(runreview::ReviewText::account(review)));
    else if (review.asksToRevoke())
        m_question->setText(review.nameQuestion->prompt);
    else if (review.nameQuestion)
        m_question->setText(review.sandbox ? tr("Delete everything that is listed above from the sandbox?")
                                           : tr("Delete everything that is listed above from AWS (%1)?")
                                                 .arg(runreview::ReviewText::account(review)));
    else if (review.expected && !review.expected->isEmpty())
        m_question->setText(m_question->text() + u' ' +
                            tr("Studio asks again if a later plan goes beyond this summary."));
    m_apply->setText(review.asksToRevoke() ? tr("Revoke access")
                     : review.nameQuestion ? tr("Delete everything")
                                           : tr("Apply"));
    const bool onlyArchives = !review.nameQuestion && std::ranges::all_of(names, [&](const QString &name) {
        return review.archives(name);
    });
    m_confirmation->ask(destroys && onlyArchives ? tr("A snapshot keeps the data, and the volume is deleted.")
                        : destroys || review.nameQuestion ? tr("This destroys data.")
                                                          : tr("This widens access."),
                        isOutdated ? QStringList() : names);
    if (isOutdated)
        m_question->setText(tr("This plan is out of date and cannot be applied."));
    m_cancel->show();
    m_apply->setVisible(!isOutdated);
    m_planAgain->setVisible(isOutdated);
    look::emphasize(m_apply, names.isEmpty() ? look::Role::Accent : look::Role::Destroy);
    show();
    if (isNew) {
        confirmation()->clear();
        // A stray key press must never approve a plan.
        if (isVisible())
            (names.isEmpty() || isOutdated ? static_cast<QWidget *>(m_cancel) : m_confirmation)->setFocus();
    }
    updateApplyButton();
}

void ApprovalBar::awaitGate()
{
    m_shown = {.loading = true};
    m_question->setText(tr("You can apply once the gate has passed."));
    m_confirmation->ask({}, {});
    m_apply->setText(tr("Apply"));
    m_apply->show();
    m_planAgain->hide();
    m_cancel->hide();
    updateApplyButton();
    if (isHidden())
        look::emphasize(m_apply, look::Role::Accent);
    show();
}

void ApprovalBar::dismiss()
{
    m_shown = {};
    hide();
}

void ApprovalBar::updateApplyButton()
{
    m_apply->setEnabled(!m_shown.loading && m_confirmation->isConfirmed());
}

} // namespace csis::run

#include "moc_approvalbar.cpp"
