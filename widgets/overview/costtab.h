// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/ledger.h"
#include "widgets/workspace/workspace.h"

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QLabel;
class QPushButton;
class QStackedLayout;

namespace csis::look {
class EmptyState;
}

namespace csis::shell {

class CostChart;
class CostFigures;
class CostTable;

/// What a month has cost, by day and by item. This month follows the workspace's summary. An earlier one is
/// read when the user chooses it.
class CostTab : public QWidget
{
    Q_OBJECT

public:
    explicit CostTab(Workspace *workspace);

    /// What is shown.
    const overview::Ledger &ledger() const { return m_ledger; }
    /// The answer to the latest monthAsked().
    void setReport(const Result<overview::UsageReport> &report);

Q_SIGNALS:
    /// `month` is its first day.
    void monthAsked(QDate month);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QLayout *makeHeader();
    QWidget *makeContent();
    QDate chosenMonth() const;
    void clear();
    void listMonths();
    void askForMonth();
    void refresh();
    void showLedger(const overview::Ledger &ledger, const overview::UsageReport &report);
    void showPlaceholder(const QString &problem);
    void exportCsv();

    Workspace *m_workspace;
    QComboBox *m_month;
    QComboBox *m_view;
    QPushButton *m_export;
    QAction *m_read;
    CostFigures *m_figures;
    CostChart *m_chart;
    CostTable *m_table;
    QLabel *m_problem;
    QLabel *m_basis;
    look::EmptyState *m_placeholder;
    QBoxLayout *m_chartAndTable;
    QStackedLayout *m_body;
    overview::Ledger m_ledger;
    QDate m_asked;                                         ///< invalid if no month was asked for
    std::optional<Result<overview::UsageReport>> m_report; ///< of that month, once it is there
    int m_generation = 0;                                  ///< of the ledger that is being worked out
};

} // namespace csis::shell
