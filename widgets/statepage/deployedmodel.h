// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/statepage/deployedrows.h"
#include "widgets/workspace/livestatus.h"
#include "widgets/workspace/views.h"

#include <QAbstractTableModel>
#include <QDateTime>
#include <QModelIndex>
#include <QVariant>

namespace csis::shell {

/// The table of what is deployed.
class DeployedModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Name, Type, Status, Disk, Schedule, LastBackup, Cost, NextStep, ColumnCount };

    DeployedModel(const LiveStatus *live, QObject *parent) : QAbstractTableModel(parent), m_live(live) {}

    /// `views` supplies pending edits and costs, and may be null. The selection is kept unless rows are added
    /// or removed.
    void setRows(const QList<DeployedRow> &rows, const ViewsPtr &views);
    const QList<DeployedRow> &rows() const { return m_rows; }
    QString text(const DeployedRow &row, int column) const;
    static QString timeText(const QDateTime &time);

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_rows.size());
    }
    int columnCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString statusText(const DeployedRow &row) const;
    QIcon statusIcon(const DeployedRow &row) const;
    QString nextStep(const DeployedRow &row) const;

    QList<DeployedRow> m_rows;
    ViewsPtr m_views;
    const LiveStatus *m_live;
};

} // namespace csis::shell
