// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/resourcemodel.h"
#include "widgets/workspace/workspace.h"

#include <QTimer>
#include <QTreeView>

namespace csis::shell {

class ButtonRow;

/// The list of the Overview. Only the rows in view have buttons, and Tab reaches those of the current row.
class ResourceView : public QTreeView
{
    Q_OBJECT

public:
    explicit ResourceView(Workspace *workspace);

    const ResourceModel *resources() const { return m_model; }
    model::ItemRef currentItem() const;
    QList<overview::DeployedRow> selectedItems() const;
    QList<operations::BilledResource> selectedBilled() const;
    QStringList instancesInView() const;
    /// At this width, every column is shown without being cut.
    int neededWidth() const;
    /// The height at which it need not scroll.
    int neededHeight() const;
    /// Unfolds and selects the row with this key.
    void reveal(const QString &key);
    /// Null if the row is out of view.
    ButtonRow *buttonsOf(const QString &key) const { return m_buttons.value(key); }

Q_SIGNALS:
    /// The selection or the contents of the rows.
    void shownChanged();
    void heightChanged();

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void resizeEvent(QResizeEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;
    void updateGeometries() override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    int buttonsWidth() const;
    void refresh();
    void arrangeGroups();
    void placeButtons();
    QModelIndexList rowsInView() const;
    QList<PaletteEntry> buttonEntries(const QModelIndex &index);
    void showMenu(const QPoint &position);

    Workspace *m_workspace;
    ResourceModel *m_model;
    QHash<QString, bool> m_folds; ///< what the user has expanded or collapsed, by key
    QHash<QString, ButtonRow *> m_buttons;
    QList<ButtonRow *> m_spareButtons;
    QTimer m_placing;
    bool m_isArranging = false;
};

} // namespace csis::shell
