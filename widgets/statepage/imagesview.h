// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/seriesstatus.h"
#include "widgets/operations/resourceoperations.h"

#include <QAction>
#include <QShowEvent>
#include <QTreeWidget>
#include <QWidget>

namespace csis::shell {

/// The lineage of the images that the project bakes: each image's builds, and the instances that use them.
class ImagesView : public QWidget
{
    Q_OBJECT

public:
    ImagesView(Workspace *workspace, ResourceOperations *resources);

    QTreeWidget *tree() const { return m_tree; }

protected:
    void showEvent(QShowEvent *event) override;

private:
    void refresh();
    void fill(const QList<lifecycle::SeriesStatus> &series, const meta::MetaState &meta);
    void bake(const QStringList &arguments);
    QString currentData(int role) const;
    void refreshActions();

    Workspace *m_workspace;
    QTreeWidget *m_tree = new QTreeWidget;
    QAction *m_bakeAgain = nullptr;
    QAction *m_upgrade = nullptr;
};

} // namespace csis::shell
