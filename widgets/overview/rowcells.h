// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/look/look.h"
#include "widgets/workspace/livestatus.h"

#include <QCoreApplication>
#include <QIcon>

namespace csis::shell {

/// What the Overview shows in each column of an instance or a storage.
class RowCells
{
    Q_DECLARE_TR_FUNCTIONS(csis::shell::RowCells)

public:
    enum Column { Name, Status, Use, People, Cost, Buttons, ColumnCount };

    /// Two lines.
    struct Cell
    {
        QString text;
        QString detail = {};
        look::Role detailRole = look::Role::Muted;
    };

    RowCells(const overview::Summary &summary, const LiveStatus &live, const overview::DeployedRow &row)
        : m_summary(summary), m_live(live), m_row(row)
    {
    }

    static QString heading(int column);
    Cell cell(int column) const;
    /// It is green only if the item works, was checked, and needs no attention.
    QIcon icon() const;
    /// The result of a command, a problem, or what an apply would do. Only `detail` and its role are set.
    Cell note() const;

private:
    Cell status() const;
    Cell use() const;
    Cell people() const;
    Cell cost() const;

    const overview::Summary &m_summary;
    const LiveStatus &m_live;
    const overview::DeployedRow &m_row;
};

} // namespace csis::shell
