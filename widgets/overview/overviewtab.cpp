// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/overviewtab.h"

#include "widgets/look/emptystate.h"
#include "widgets/overview/attentionview.h"
#include "widgets/overview/resourcedetails.h"
#include "widgets/overview/switchchecklist.h"
#include "widgets/overview/tiletexts.h"

#include <QBoxLayout>
#include <QScrollArea>
#include <QStackedLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {

OverviewTab::OverviewTab(Workspace *workspace, StatusSchedule *schedule, AttentionSource *attention,
                         MapPage *map)
    : m_workspace(workspace), m_schedule(schedule), m_map(map), m_list(new ResourceView(workspace)),
      m_details(new ResourceDetails(workspace, m_list, attention)), m_empty(new look::EmptyState),
      m_body(new QStackedLayout), m_listWithDetails(new QBoxLayout(QBoxLayout::LeftToRight, new QWidget)),
      m_entries(new QScrollArea)
{
    auto *column = new QVBoxLayout(this);
    for (QBoxLayout *one : std::array<QBoxLayout *, 2>{m_listWithDetails, column}) {
        one->setContentsMargins(0, 0, 0, 0);
        one->setSpacing(0);
    }
    auto *entries = new AttentionView;
    entries->setContentsMargins(look::spaceLarge, 0, look::spaceSmall, look::space);
    m_entries->setObjectName(u"attention"_s);
    m_entries->setWidget(entries);
    m_entries->setWidgetResizable(true);
    m_entries->setFrameShape(QFrame::NoFrame);
    m_entries->setFocusPolicy(Qt::NoFocus);
    m_entries->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_entries->hide();
    connect(attention, &AttentionSource::changed, this, [this, attention, entries] {
        entries->setEntries(attention->entries());
        m_entries->setVisible(!attention->entries().isEmpty());
        arrange();
    });
    entries->installEventFilter(this);
    connect(m_list, &ResourceView::heightChanged, this, &OverviewTab::arrange, Qt::QueuedConnection);
    m_listWithDetails->addWidget(m_list, 1);
    m_listWithDetails->addWidget(m_details);
    column->addWidget(makeTiles());
    column->addWidget(new SwitchChecklist(workspace));
    column->addWidget(m_entries);
    column->addLayout(m_body, 1);
    m_body->addWidget(m_empty);
    m_body->addWidget(m_listWithDetails->parentWidget());
    m_body->addWidget(m_map);

    // Moving through the list with the keys must not ask every instance on the way.
    m_selectionPause.setSingleShot(true);
    m_selectionPause.setInterval(std::chrono::milliseconds(400));
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (m_list->hasFocus())
            m_selectionPause.start();
    });
    connect(&m_selectionPause, &QTimer::timeout, this, [this] {
        if (const QList<overview::DeployedRow> selected = m_list->selectedItems();
            selected.size() == 1 && selected.first().isRunning())
            Q_EMIT m_workspace->live()->answersNeeded({selected.first().item.name});
    });
    connect(schedule, &StatusSchedule::activityChanged, this, &OverviewTab::refreshBody);
    for (const auto slot : {&OverviewTab::refreshTiles, &OverviewTab::refreshBody})
        connect(workspace->live(), &LiveStatus::summaryChanged, this, slot);
    refreshTiles();
    refreshBody();
}

QWidget *OverviewTab::makeTiles()
{
    auto *row = new QHBoxLayout(new QWidget);
    row->setContentsMargins(look::space, look::space, look::space, look::space);
    row->setSpacing(look::space);
    const auto add = [&](const QString &title, int share, const QString &action) {
        auto *tile = new Tile(title);
        row->addWidget(tile, share);
        connect(tile, &Tile::clicked, this, [this, action] { m_workspace->action(action)->trigger(); });
        return tile;
    };
    m_tiles = {add(tr("Running"), 3, u"view.state"_s), add(tr("This month"), 5, u"view.cost"_s),
               add(tr("People"), 4, u"view.people"_s), add(tr("Checked"), 7, u"state.refresh"_s)};
    return row->parentWidget();
}

void OverviewTab::showMap(bool showsMap)
{
    m_showsMap = showsMap;
    refreshBody();
}

void OverviewTab::refreshTiles()
{
    const overview::Summary &summary = *m_workspace->live()->summary();
    const TileTexts texts(summary);
    m_tiles[0]->setContent(texts.running());
    m_tiles[1]->setContent(texts.month());
    m_tiles[2]->setContent(texts.people());
    m_tiles[3]->setContent(texts.checked());
    m_tiles[0]->parentWidget()->setHidden(summary.rows.isEmpty());
}

void OverviewTab::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

bool OverviewTab::eventFilter(QObject * /*entries*/, QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest)
        arrange();
    return false;
}

// The details are beside the list where both have room, and below it otherwise.
void OverviewTab::arrange()
{
    constexpr int charactersOfDetails = 46;
    const QLayout *entries = m_entries->widget()->layout();
    m_entries->setFixedHeight(std::min(entries->hasHeightForWidth() ? entries->totalHeightForWidth(width())
                                                                    : entries->totalSizeHint().height(),
                                       height() * 2 / 5));
    const int narrowest = fontMetrics().averageCharWidth() * charactersOfDetails;
    const bool isBeside = width() - narrowest >= m_list->neededWidth();
    m_listWithDetails->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_details->setWide(!isBeside);
    m_list->setMaximumHeight(isBeside ? QWIDGETSIZE_MAX : m_list->neededHeight() + look::spaceSmall);
    if (isBeside)
        m_details->setMaximumSize(narrowest + ((width() - narrowest - m_list->neededWidth()) / 2),
                                  QWIDGETSIZE_MAX);
    else
        m_details->setMaximumSize(QWIDGETSIZE_MAX, QWIDGETSIZE_MAX);
    m_listWithDetails->setStretch(0, isBeside ? 1 : 3);
    m_listWithDetails->setStretch(1, 2);
}

void OverviewTab::refreshBody()
{
    const bool hadFocus =
        m_body->currentWidget()->isAncestorOf(window()->focusWidget()) || m_empty->hasFocus();
    QWidget *shown = m_showsMap                        ? static_cast<QWidget *>(m_map)
                     : m_list->model()->rowCount() > 0 ? m_listWithDetails->parentWidget()
                                                       : m_empty;
    if (shown == m_empty) {
        const bool offersCloud =
            m_workspace->target() == run::Target::Sandbox && m_workspace->isDeployedInCloud();
        if (m_schedule->isRunActive())
            m_empty->setContent(u"state"_s, tr("A run is active"),
                                tr("What it creates appears here when it has finished."));
        else if (!m_workspace->live()->summary()->facts.hasProject || m_schedule->isReading())
            m_empty->setContent(u"state"_s, tr("Reading the status…"), {});
        else if (offersCloud)
            m_empty->setContent(u"cloud"_s, tr("This project has been applied to AWS"),
                                tr("The selected target is the sandbox, which has nothing."),
                                {m_workspace->action(u"run.cloud"_s)});
        else
            m_empty->setContent(u"state"_s, tr("Nothing is deployed"),
                                tr("Instances and storages appear here after an apply to this target."));
    }
    setFocusProxy(shown == m_listWithDetails->parentWidget() ? m_list : shown);
    if (m_body->currentWidget() == shown)
        return;
    m_body->setCurrentWidget(shown);
    if (hadFocus)
        setFocus();
}

} // namespace csis::shell

#include "moc_overviewtab.cpp"
