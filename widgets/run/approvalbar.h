// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"
#include "widgets/look/typedconfirmation.h"

#include <QFrame>
#include <QLabel>
#include <QLineEdit>
#include <QMap>
#include <QPushButton>
#include <QWidget>

namespace csis::run {

/// Asks whether to apply the reviewed plans. If they destroy data, the user must type the affected names
/// first.
class ApprovalBar : public QFrame
{
    Q_OBJECT
public:
    explicit ApprovalBar(QWidget *parent = nullptr);
    /// An outdated plan can only be declined or made again.
    void ask(const runreview::Review &review, bool isOutdated = false);
    /// Shows Apply disabled, while the plans are made.
    void awaitGate();
    void dismiss();
    QPushButton *applyButton() const { return m_apply; }
    QLineEdit *confirmation() const { return m_confirmation->input(); }
Q_SIGNALS:
    /// `shown` is the review that the question was about.
    void approved(const csis::runreview::Review &shown);
    void declined();
    void planAgainAsked();

private:
    void updateApplyButton();

    QLabel *m_question;
    look::TypedConfirmation *m_confirmation;
    QPushButton *m_cancel;
    QPushButton *m_apply;
    QPushButton *m_planAgain = new QPushButton(tr("Plan again"));
    runreview::Review m_shown;
};

} // namespace csis::run
