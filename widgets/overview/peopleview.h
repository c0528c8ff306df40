// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/peoplemodel.h"

#include <QTreeView>

namespace csis::shell {

/// The table of people. Its selection follows the people when the rows are sorted, filtered or refreshed.
class PeopleView : public QTreeView
{
    Q_OBJECT

public:
    explicit PeopleView(PeopleModel *model);

    /// In the order of the table. A person who is filtered out is not selected.
    QList<overview::PersonRow> selectedPeople() const;
    void select(const QStringList &names);
    /// Call when the cells have changed.
    void fitColumns();

Q_SIGNALS:
    /// Not emitted while a selection is being restored.
    void selected();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;

private:
    void shareWidth();
    void rememberSelection();
    void restoreSelection();
    QItemSelection rowsOf(const QStringList &names) const;

    PeopleModel *m_model;
    QList<int> m_widths;    ///< that the columns need
    QStringList m_selected; ///< these three are kept over a reset of the model
    QString m_current;
    int m_position = 0;
    bool m_isRestoring = false;
};

} // namespace csis::shell
