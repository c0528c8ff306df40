// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/userimport.h"

#include <QAbstractTableModel>

namespace csis::shell {

/// The ticks that differ from the default, by RowResult::id. They outlast edits of the other rows.
struct ImportTicks
{
    QSet<QString> excluded;
    QSet<QString> restored;
    QSet<QString> removed;
};

/// The rows of a list of people and the users who are not on it. Those that need a decision come first.
class ImportModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { LoginColumn, RowColumn, ResultColumn, DetailsColumn, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void setImport(const people::UserImport &import);
    const ImportTicks &ticks() const { return m_ticks; }
    /// Changes the tick of `current`, and gives it to those of `others` where it has the same meaning.
    void toggle(const QModelIndex &current, const QModelIndexList &others);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

Q_SIGNALS:
    void ticksChanged();

private:
    bool isTicked(const people::RowResult &row) const;
    void setTicked(const people::RowResult &row, bool isOn);
    void announceRows();
    static QString textOf(const people::RowResult &row, int column);

    QList<people::RowResult> m_rows;
    ImportTicks m_ticks;
};

} // namespace csis::shell
