// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/overviewpage.h"

#include "widgets/overview/costtab.h"
#include "widgets/overview/overviewcorner.h"
#include "widgets/overview/peopletab.h"
#include "widgets/overview/rowcommands.h"
#include "widgets/statepage/applyhistorywindow.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace csis::shell {

OverviewPage::OverviewPage(Workspace *workspace, ItemOperations *items, ResourceOperations *resources)
    : m_workspace(workspace), m_schedule(new StatusSchedule(workspace, this)),
      m_attention(new AttentionSource(workspace, resources, this)),
      m_map(new MapPage(workspace, items, resources)),
      m_tab(new OverviewTab(workspace, m_schedule, m_attention, m_map)), m_cost(new CostTab(workspace)),
      m_people(new PeopleTab(workspace, items)), m_images(new ImagesView(workspace, resources)),
      m_metaState(new StateView)
{
    addActions();
    setDocumentMode(true);
    setAccessibleName(tr("Overview"));
    m_corner = new OverviewCorner(workspace, m_schedule);
    setCornerWidget(m_corner);
    addTab(m_tab, tr("Resources"));
    addTab(m_cost, tr("Cost"));
    addTab(m_people, tr("People"));
    addTab(m_metaState, tr("Meta-state"));
    const int imagesTab = addTab(m_images, tr("Images"));
    connect(workspace, &Workspace::verdictChanged, this, [this, imagesTab] {
        if (const auto project = m_workspace->configuration())
            setTabVisible(imagesTab, project->settings.config.bakeImages);
    });
    const auto showTarget = [this] {
        m_workspace->action(u"sandbox.reset"_s)->setVisible(m_workspace->target() == run::Target::Sandbox);
        setTabToolTip(indexOf(m_metaState),
                      tr("Recorded in %1meta-state/").arg(m_workspace->targetDirectory()));
    };
    showTarget();
    connect(workspace, &Workspace::targetChanged, this, showTarget);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_metaState->setState({});
        showResources(false);
    });
    workspace->refresher()->add(u"state"_s, m_metaState, [this] {
        if (m_workspace->verdict())
            m_metaState->setVerdict(m_workspace->verdict());
    });
    connect(this, &QTabWidget::currentChanged, workspace->refresher(), &Refresher::visibilityChanged);
    connect(this, &QTabWidget::currentChanged, this, &OverviewPage::refreshCorner);
    connect(m_corner, &OverviewCorner::viewChosen, this, &OverviewPage::showResources);
    connect(m_attention, &AttentionSource::itemAsked, this, [this](const model::ItemRef &item) {
        if (item.kind == "users"_L1) {
            showTab(m_people);
            return m_people->reveal(item.name);
        }
        showTab(m_tab);
        list()->reveal(ResourceModel::key(item));
    });
    connect(m_attention, &AttentionSource::peopleAsked, this,
            [this](const QStringList &names, const QString &reason) {
                showTab(m_people);
                m_people->showOnly(names, reason);
            });
    connect(m_metaState, &StateView::itemAsked, workspace, &Workspace::showItem);
    connect(m_metaState, &StateView::operationAsked, resources, &ResourceOperations::start);
}

void OverviewPage::addActions()
{
    const auto command = [this](const QString &id, const QString &icon, CommandRequest request,
                                bool isIrreversible = false) {
        request.isIrreversible = isIrreversible;
        m_workspace->actions()->add(id, icon,
                                    request.confirmation.isEmpty() ? request.title : request.title + u'…', {},
                                    [this, request] { Q_EMIT m_workspace->commandAsked(request); });
    };
    const auto inSandbox = [](CommandRequest request) {
        request.isAboutSandbox = true;
        return request;
    };
    command(u"sandbox.start"_s, u"sandbox"_s,
            inSandbox({tr("Start the sandbox"),
                       tr("Starts the AWS emulator with the resources that it had."),
                       {u"sandbox"_s, u"start"_s}}));
    command(u"state.sync"_s, u"refresh"_s,
            {tr("Update meta-state"),
             tr("Reads from the state backends what other checkouts and CI jobs have applied, and "
                "records it in the meta-state. No resource is changed."),
             {u"state"_s, u"sync"_s}});
    command(u"state.import"_s, u"add"_s,
            {tr("Import by tag"),
             tr("Adds this project's images and storages that exist in the account but are "
                "missing from the meta-state. No resource is changed."),
             {u"state"_s, u"import"_s},
             tr("Import")});
    command(u"sandbox.reset"_s, u"reset"_s,
            inSandbox({tr("Reset sandbox"),
                       tr("Deletes the sandbox's emulated resources, states and meta-state. Your "
                          "configuration and your AWS account are not affected."),
                       {u"sandbox"_s, u"reset"_s},
                       tr("Reset")}),
            true);
    command(
        u"sandbox.move-records"_s, u"sandbox"_s,
        inSandbox(
            {tr("Move old sandbox records"),
             tr("Earlier versions wrote the results of sandbox runs to the real meta-state. This moves them "
                "to the sandbox. Nothing is deleted."),
             {u"sandbox"_s, u"move-records"_s},
             tr("Move")}));
    m_workspace->actions()->add(u"state.refresh"_s, u"refresh"_s, tr("Refresh the Overview"), {},
                                [this] { m_schedule->refresh(); });
    m_workspace->actions()->add(u"state.drift"_s, u"compare"_s, tr("Check for drift"), {}, [this] {
        m_workspace->action(u"view.state"_s)->trigger();
        m_schedule->checkDrift(true);
    });
    m_workspace->actions()->add(u"view.cost"_s, {}, tr("Show the cost of this month"), {},
                                [this] { showTab(m_cost); });
    m_workspace->actions()->add(u"view.people"_s, u"user"_s, tr("Show the people"), {},
                                [this] { showTab(m_people); });
    m_workspace->actions()->add(u"state.history"_s, u"runs"_s, tr("History of applies…"), {},
                                [this] { ApplyHistoryWindow::showFor(m_workspace); });
    m_workspace->actions()->add(u"state.import-storage"_s, u"add"_s, tr("Import a storage…"), {}, [this] {
        if (const Result<CommandRequest> request = RowCommands(m_workspace, {}).importStorage())
            Q_EMIT m_workspace->commandAsked(*request);
        else
            m_workspace->showMessage(look::MessageBar::Kind::Info, request.error().message);
    });
}

void OverviewPage::showTab(QWidget *tab)
{
    m_workspace->action(u"view.state"_s)->trigger();
    setCurrentWidget(tab);
    tab->setFocus();
}

void OverviewPage::refreshCorner()
{
    m_corner->setShowsMap(currentWidget() == m_tab ? std::optional(m_tab->showsMap()) : std::nullopt);
}

model::ItemRef OverviewPage::currentItem() const
{
    if (m_map->isVisible())
        return m_map->view()->selectedItem();
    if (m_people->isVisible())
        return m_people->currentItem();
    return m_metaState->isVisible() ? m_metaState->currentItem() : list()->currentItem();
}

void OverviewPage::showResources(bool asMap)
{
    setCurrentWidget(m_tab);
    m_tab->showMap(asMap);
    refreshCorner();
    if (isVisible())
        m_tab->setFocus();
}

void OverviewPage::setRunActive(bool active)
{
    if (m_schedule->isRunActive() == active)
        return;
    m_schedule->setRunActive(active);
}

void OverviewPage::connectTo(const QString &instance)
{
    DeployedRow row;
    row.item = {u"instances"_s, instance};
    row.type = u"instance"_s;
    // The summary can be older than the run that created the instance.
    row.state = m_workspace->live()->stateOf(row.item);
    row.isDeployed = row.state != "not-launched"_L1 || !m_workspace->live()->isCurrent();
    if (const Result<CommandRequest> request = RowCommands(m_workspace, {row}).connect())
        Q_EMIT m_workspace->commandAsked(*request);
    else
        m_workspace->showMessage(look::MessageBar::Kind::Info, tr("%1 is not running now.").arg(instance),
                                 {m_workspace->action(u"view.state"_s)});
}

void OverviewPage::showEvent(QShowEvent *event)
{
    QTabWidget::showEvent(event);
    m_attention->setShowsBanner(false);
    m_schedule->readIfDue();
}

void OverviewPage::hideEvent(QHideEvent *event)
{
    QTabWidget::hideEvent(event);
    m_attention->setShowsBanner(true);
}

} // namespace csis::shell

#include "moc_overviewpage.cpp"
