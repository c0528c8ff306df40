// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/ledger.h"

#include <QTreeWidget>

namespace csis::shell {

/// A row for each line of a ledger, with its charges below it. It is also the legend of the chart.
class CostTable : public QTreeWidget
{
    Q_OBJECT

public:
    CostTable();

    /// Keeps the selection and what is expanded.
    void setLedger(const overview::Ledger &ledger);
    /// The position in the ledger, or -1.
    int selectedLine() const;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum Column { Item, Detail, Cost, Forecast };

    void addLine(const overview::LedgerLine &line);
    void paintSwatches();

    QList<model::ItemRef> m_items;
};

} // namespace csis::shell
