// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTableView>
#include <QTimer>

namespace csis::shell {

/// Sizes a table's columns to their contents, and gives the rest to the last one. Where that leaves too
/// little, the widest columns wrap, so that the last one stays in view.
class ColumnFitter : public QObject
{
public:
    /// The table must have its model, and owns the fitter.
    ColumnFitter(QTableView *table, int lastWidth);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fit();
    int naturalWidth(int column) const;

    QTableView *m_table;
    int m_lastWidth;
    QTimer m_soon;
};

} // namespace csis::shell
