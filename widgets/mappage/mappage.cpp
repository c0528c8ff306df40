// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/mappage/mappage.h"

#include "core/cost/costtext.h"
#include "widgets/look/messagebar.h"
#include "widgets/map/mappainter.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/pageheader.h"

#include <QMenu>
#include <QPoint>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {

MapPage::MapPage(Workspace *workspace, ItemOperations *items, ResourceOperations *resources)
    : m_workspace(workspace), m_view(new map::MapView), m_empty(new look::EmptyState),
      m_stack(new QStackedLayout), m_retry(new QAction(tr("Try again"), this))
{
    auto *header = new PageHeader(tr("Map"), makeActions());
    const auto explain = [header, workspace] {
        const QString note = workspace->retentionNote();
        header->setSubtitle(
            note.isEmpty() ? tr("Click an item to edit it. Drag a storage onto an instance to attach it.")
                           : note);
    };
    connect(this, &MapPage::layoutAsked, header, explain);
    connect(workspace, &Workspace::typingEnded, header, explain);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addLayout(m_stack, 1);
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_view);
    setFocusProxy(m_view);

    connect(m_retry, &QAction::triggered, this, &MapPage::refresh);
    connect(workspace, &Workspace::verdictChanged, this, &MapPage::refresh);
    connect(workspace->live(), &LiveStatus::changed, this, &MapPage::refresh);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_expanded.clear();
        m_view->setGraph({});
        m_empty->setContent(u"graph"_s, tr("Drawing the map…"), {});
        m_stack->setCurrentWidget(m_empty);
    });
    connect(workspace->action(u"edit.rename"_s), &QAction::triggered, this, [this, items] {
        if (isVisible())
            items->startRename(m_view->selectedItem());
    });
    connect(m_view, &map::MapView::itemActivated, workspace, &Workspace::showItem);
    connect(m_view, &map::MapView::attachAsked, resources,
            [resources](const QString &storage, const QString &instance) {
                resources->attach(storage, instance);
            });
    connect(m_view, &map::MapView::groupActivated, this, [this](const QString &group) {
        m_expanded.insert(group);
        refresh();
    });
    connect(m_view, &map::MapView::menuAsked, this,
            [this, items](const model::ItemRef &item, const QPoint &position) {
                auto *menu = new QMenu(this);
                menu->setAttribute(Qt::WA_DeleteOnClose);
                addToMenu(menu, m_workspace->itemActions(item));
                if (menu->isEmpty())
                    addToMenu(menu, items->addEntries());
                menu->popup(position);
            });
}

QList<QAction *> MapPage::makeActions()
{
    Actions *actions = m_workspace->actions();
    const QList<QAction *> made{
        actions->add(u"map.zoom-out"_s, u"remove"_s, tr("Zoom out"), {}, [this] { m_view->zoomBy(0.8); }),
        actions->add(u"map.zoom-in"_s, u"add"_s, tr("Zoom in"), {}, [this] { m_view->zoomBy(1.25); }),
        actions->add(u"map.reset"_s, u"reset"_s, tr("Reset view"), {},
                     [this] {
                         m_expanded.clear();
                         m_view->zoomToFit();
                         refresh();
                     }),
        actions->add(u"map.export"_s, u"save"_s, tr("Export SVG…"), {}, [this] {
            if (isVisible() && m_stack->currentWidget() == m_view)
                Q_EMIT m_workspace->saveBytesAsked(u"map.svg"_s, map::toSvg(m_view->graph(), font()));
            else
                m_workspace->showMessage(look::MessageBar::Kind::Info,
                                         tr("Open the map before you export it."));
        })};
    return made;
}

void MapPage::setPlanMarks(const QList<desk::MapMark> &marks)
{
    if (std::exchange(m_planMarks, marks) != marks)
        refresh();
}

void MapPage::showEvent(QShowEvent * /*event*/)
{
    refresh();
}

void MapPage::refresh()
{
    if (isVisible() && m_workspace->verdict())
        Q_EMIT layoutAsked(m_workspace->verdict(), m_planMarks, m_expanded);
}

void MapPage::setGraph(const Result<desk::MapGraph> &graph)
{
    desk::MapGraph priced = graph.value_or(desk::MapGraph());
    for (desk::MapNode &node : priced.nodes) {
        if (const auto *found = m_workspace->views() ? m_workspace->views()->cost.find(node.item) : nullptr)
            node.cost = cost::CostText::amount(*found);
        const QString state = m_workspace->live()->stateOf(node.item);
        node.liveStatus =
            m_workspace->live()->text(node.item, state == "not-launched"_L1 ? QString() : state);
    }
    m_view->setGraph(priced);
    if (!graph)
        m_empty->setContent(u"warning"_s, tr("Cannot draw the map"), graph.error().message, {m_retry});
    else if (graph->nodes.isEmpty())
        m_empty->setContent(
            u"graph"_s, tr("No instances or storages"),
            tr("Add one on the Edit page, or fix the errors that prevent the project from loading."));
    m_stack->setCurrentIndex(m_view->graph().nodes.isEmpty() ? 0 : 1);
}

} // namespace csis::shell

#include "moc_mappage.cpp"
