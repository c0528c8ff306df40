// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"
#include "widgets/look/look.h"
#include "widgets/run/summarycard.h"

#include <QHash>
#include <QPushButton>
#include <QScrollArea>
#include <QWidget>

namespace csis::run {

look::Role actionRole(runreview::ReviewAction action);

/// The body of a review: blocks, the gate's result, the rows, notes and the plan details.
class ReviewCards : public QScrollArea
{
    Q_OBJECT
public:
    explicit ReviewCards(QWidget *parent = nullptr);
    void setReview(const runreview::Review &review, bool remediesEnabled);
    /// Shows only the items whose name or addresses contain `text`.
    void setFilter(const QString &text);
    /// Whether resources and root modules are shown. Below a summary, that takes a click.
    bool showsDetails() const;

Q_SIGNALS:
    void detailsToggled();
    void remedyChosen(const csis::runreview::Remedy &remedy);
    void overviewAsked();
    void logAsked(const QString &step);

private:
    void rebuild();
    QWidget *detailsToggle();
    void addNoteCard(QLayout *layout, const QString &title, look::Role role,
                     const QList<events::Note> &notes);
    void addNotes(QLayout *layout);
    void addDetails(QLayout *layout);
    QLayout *renew(QWidget *&section);
    QWidget *buttonsFor(const QList<runreview::Remedy> &remedies);
    QWidget *blockCard(const runreview::RunBlock &block);
    QWidget *itemCard(const runreview::ItemChanges &item);

    QWidget *driftCard() const;
    QWidget *gateCard();

    static constexpr qsizetype pageSize = 30;
    runreview::Review m_review;
    QWidget *m_above = new QWidget;
    SummaryCard *m_summary = new SummaryCard;
    QWidget *m_below = new QWidget;
    QPushButton *m_overview = new QPushButton(tr("Show in the Overview"));
    QPushButton *m_log = new QPushButton(tr("Show the log"));
    QHash<model::ItemRef, bool> m_expanded; ///< the user's choices
    QString m_filter;
    bool m_showsDetails = false;
    bool m_showsGateDetails = false;
    qsizetype m_limit = pageSize;
    bool m_remediesEnabled = false;
};

} // namespace csis::run
