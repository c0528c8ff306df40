// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"
#include "widgets/look/card.h"
#include "widgets/look/textblock.h"

#include <QTimer>

namespace csis::run {

/// The rows of a run, and who gains or loses access. A row keeps its widget, and is drawn again only if it
/// has changed.
class SummaryCard : public look::Card
{
    Q_OBJECT

public:
    SummaryCard();

    /// Shows `limit` routine rows at most. What cannot be undone or needs attention is never left out.
    void setReview(const runreview::Review &review, qsizetype limit, bool remediesEnabled);

Q_SIGNALS:
    void remedyChosen(const csis::runreview::Remedy &remedy);

private:
    struct ShownRow
    {
        QWidget *widget = nullptr;
        look::TextBlock *text = nullptr;
        QWidget *buttons = nullptr;
        runreview::ChangeRow row = {};
    };

    void showSomeRows();
    void showRow(ShownRow &shown, const runreview::ChangeRow &row);

    QVBoxLayout *m_list = new QVBoxLayout;
    look::TextBlock *m_footer = new look::TextBlock({});
    QString m_footerHtml;
    QList<runreview::ChangeRow> m_rows;
    QList<ShownRow> m_shown;
    QTimer m_more; ///< many rows take several turns of the event loop
};

/// A button for each remedy, in as many lines as they need. `isEnabled` can disable some.
QWidget *remedyButtons(const QList<runreview::Remedy> &remedies,
                       const std::function<void(const runreview::Remedy &)> &chosen,
                       const std::function<bool(const runreview::Remedy &)> &isEnabled = {});
/// Whether the remedy has to be chosen before the approval. Choosing it declines the waiting run.
bool precedesApproval(const runreview::Remedy &remedy);
/// Whether the run was blocked or cancelled, so that the rest of its changes will not happen.
bool isCalledOff(const runreview::Review &review);
/// A change of cost, with words for what has no amount.
QString costInWords(const cost::Difference &change);
/// Escapes a sentence from a run, in which backticks mark code.
QString withCodeSpans(const QString &text);

} // namespace csis::run
