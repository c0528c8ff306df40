// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/statelessoptions.h"

#include <QTreeWidget>

namespace csis::stateless {

/// Decisions with a check box each. Checking one unchecks those that conflict with it.
class DecisionList : public QTreeWidget
{
    Q_OBJECT
public:
    struct Row
    {
        desk::Decision decision;
        QStringList cells;
    };

    DecisionList(const QString &name, const QStringList &headers);

    /// Replaces the unchecked rows. Checked rows stay, so that everything in effect is visible.
    void offer(const QList<Row> &rows);
    void addChecked(const Row &row);
    /// Removes what holds for one apply only. An ignored resource must be ignored in every plan.
    void removeApplied();
    QList<desk::Decision> checked() const;

Q_SIGNALS:
    void edited();

private:
    QTreeWidgetItem *addRow(const Row &row);
    void uncheckConflicts(const QTreeWidgetItem *item);
};

} // namespace csis::stateless
