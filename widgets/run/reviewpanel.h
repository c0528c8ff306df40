// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/messagebar.h"
#include "widgets/run/approvalbar.h"
#include "widgets/run/reviewcards.h"
#include "widgets/run/targetstrip.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedLayout>
#include <QWidget>

namespace csis::run {

/// The review of one run: its result, target and totals, the changes, and the request for approval.
class ReviewPanel : public QWidget
{
    Q_OBJECT
public:
    /// `planAndApply` is offered when there is no run yet, and after a run that only planned.
    explicit ReviewPanel(QAction *planAndApply, QWidget *parent = nullptr);
    void setReview(const runreview::Review &review, bool remediesEnabled);
    /// Shows a progress bar while `active`. A total of zero means unknown. During an apply, the bar counts
    /// resources instead.
    void setProgress(bool active, int done, int total);
    /// Explains why the review is out of date. Empty if it is current.
    void setNotice(const QString &text);
    /// A sentence that follows the cost of the next review.
    void setCostNote(const QString &text) { m_costNote = text; }
    const runreview::Review &review() const { return m_review; }
    ReviewCards *cards() const { return m_cards; }
    ApprovalBar *approval() const { return m_approval; }
Q_SIGNALS:
    void saveAsked(const QString &name, const QByteArray &bytes);

private:
    QLayout *makeHeader(QAction *planAndApply);

    void showFilter();
    void showHeadline();
    void showProgress();

    runreview::Review m_review;
    QString m_costNote;
    std::pair<int, int> m_steps; ///< done and total
    QStackedLayout *m_stack;
    QLabel *m_headline;
    QHBoxLayout *m_totals;
    QLabel *m_summary;
    QLabel *m_cost = new QLabel;
    TargetStrip *m_target;
    QPushButton *m_planAgain;
    QLineEdit *m_filter = new QLineEdit;
    QProgressBar *m_progress;
    look::MessageBar *m_notice;
    ReviewCards *m_cards;
    ApprovalBar *m_approval;
};

} // namespace csis::run
