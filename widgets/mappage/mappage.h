// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/rules/verdict.h"
#include "widgets/look/emptystate.h"
#include "widgets/map/mapview.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/operations/resourceoperations.h"
#include "widgets/workspace/workspace.h"

#include <QAction>
#include <QSet>
#include <QShowEvent>
#include <QStackedLayout>
#include <QWidget>

namespace csis::shell {

/// The map of the Overview. It requests a new diagram only while it is visible.
class MapPage : public QWidget
{
    Q_OBJECT
public:
    MapPage(Workspace *workspace, ItemOperations *items, ResourceOperations *resources);
    map::MapView *view() const { return m_view; }
    /// Adds the pending changes and drift that the latest plan found.
    void setPlanMarks(const QList<desk::MapMark> &marks);
    /// The response to layoutAsked().
    void setGraph(const Result<desk::MapGraph> &graph);
Q_SIGNALS:
    void layoutAsked(const csis::rules::VerdictPtr &verdict, const QList<csis::desk::MapMark> &marks,
                     const QSet<QString> &expanded);

protected:
    void showEvent(QShowEvent *event) override;

private:
    QList<QAction *> makeActions();
    void refresh();

    Workspace *m_workspace;
    map::MapView *m_view;
    look::EmptyState *m_empty;
    QStackedLayout *m_stack;
    QAction *m_retry;
    QList<desk::MapMark> m_planMarks;
    QSet<QString> m_expanded;
};

} // namespace csis::shell
