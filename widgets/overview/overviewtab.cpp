// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/overviewtab.h"

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "widgets/look/emptystate.h"
#include "widgets/overview/attentionview.h"
#include "widgets/overview/resourcedetails.h"
#include "widgets/overview/switchchecklist.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedLayout>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {

OverviewTab::OverviewTab(Workspace *workspace, StatusSchedule *schedule, const AttentionSource *attention,
                         MapPage *map)
    : m_workspace(workspace), m_schedule(schedule), m_map(map), m_list(new ResourceView(workspace)),
      m_empty(new look::EmptyState), m_body(new QStackedLayout), m_listWithDetails(new QWidget),
      m_totals(new QLabel), m_readTime(new QLabel), m_progress(new QProgressBar), m_refresh(new QPushButton),
      m_listButton(new QToolButton), m_mapButton(new QToolButton)
{
    auto *rows = new QVBoxLayout(m_listWithDetails);
    auto *column = new QVBoxLayout(this);
    for (QVBoxLayout *one : {rows, column}) {
        one->setContentsMargins(0, 0, 0, 0);
        one->setSpacing(0);
    }
    rows->addWidget(m_list, 1);
    rows->addWidget(new ResourceDetails(workspace, m_list));
    column->addLayout(makeHeader());
    column->addWidget(new SwitchChecklist(workspace));
    column->addWidget(new AttentionView(workspace, attention));
    column->addLayout(m_body, 1);
    m_body->addWidget(m_empty);
    m_body->addWidget(m_listWithDetails);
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
    for (const auto slot : {&OverviewTab::refreshHeader, &OverviewTab::refreshBody}) {
        connect(schedule, &StatusSchedule::activityChanged, this, slot);
        connect(workspace->live(), &LiveStatus::summaryChanged, this, slot);
    }
    showMap(false);
}

QLayout *OverviewTab::makeHeader()
{
    constexpr int progressWidth = 60;
    QFont large = look::Look::heading(font());
    large.setPointSizeF(large.pointSizeF() * 1.15);
    m_totals->setFont(large);
    m_readTime->setForegroundRole(QPalette::PlaceholderText);
    auto *texts = new QVBoxLayout;
    texts->setSpacing(0);
    for (QLabel *label : {m_totals, m_readTime}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        texts->addWidget(label);
    }
    m_totals->setToolTip(
        tr("These are estimates for the instances and EBS volumes, without data transfer or discounts."));
    m_progress->setRange(0, 0);
    m_progress->setFixedWidth(progressWidth);
    m_progress->setAccessibleName(tr("Reading the status…"));
    connect(m_refresh, &QPushButton::clicked, this,
            [this] { m_progress->isHidden() ? m_schedule->refresh() : m_schedule->cancel(); });
    auto *row = new QHBoxLayout;
    row->setContentsMargins(look::spaceLarge, look::spaceSmall, look::space, look::spaceSmall);
    row->setSpacing(look::spaceTiny);
    row->addLayout(texts, 1);
    row->addWidget(m_progress);
    row->addWidget(m_refresh);
    row->addSpacing(look::spaceSmall);
    for (const auto &[button, text] :
         {std::pair(m_listButton, tr("List")), std::pair(m_mapButton, tr("Map"))}) {
        button->setText(text);
        button->setCheckable(true);
        row->addWidget(button);
        connect(button, &QToolButton::clicked, this,
                [this, isMap = button == m_mapButton] { showMap(isMap); });
    }
    return row;
}

void OverviewTab::showMap(bool showsMap)
{
    m_mapButton->setChecked(showsMap);
    m_listButton->setChecked(!showsMap);
    refreshBody();
}

void OverviewTab::refreshHeader()
{
    using overview::OverviewText;
    const overview::Summary &summary = *m_workspace->live()->summary();
    const overview::Facts &facts = summary.facts;
    const bool isBusy = m_schedule->isReading() || m_schedule->isCheckingDrift();
    m_progress->setVisible(isBusy);
    m_refresh->setText(isBusy ? tr("Cancel") : tr("Refresh"));
    m_refresh->setEnabled(!m_schedule->isRunActive());
    m_totals->setText(summary.rows.isEmpty() ? QString() : OverviewText::totals(summary));
    m_totals->setForegroundRole(summary.isChecked() ? QPalette::WindowText : QPalette::PlaceholderText);
    QStringList notes;
    if (facts.status.read.isValid())
        notes << (facts.isStale ? tr("This is how it was %1.") : tr("Read %1."))
                     .arg(OverviewText::when(facts.status.read, facts.now));
    else if (!summary.rows.isEmpty())
        notes << (m_schedule->isReading() ? tr("Reading the status…") : tr("The status has not been read."));
    constexpr int secondsOfFreshUsage = 30 * 60;
    if (facts.usage.read.isValid() && facts.usage.read.secsTo(facts.status.read) > secondsOfFreshUsage)
        notes << tr("The cost so far was read %1.").arg(OverviewText::when(facts.usage.read, facts.now));
    if (m_schedule->isCheckingDrift())
        notes << tr("Checking for drift…");
    else if (facts.drift && facts.drift->drift.isEmpty() && facts.drift->unavailable.isEmpty())
        notes << tr("The check %1 found no drift.").arg(OverviewText::when(facts.drift->time, facts.now));
    if (facts.isSandbox && !summary.rows.isEmpty())
        notes << tr("The sandbox is simulated, and costs nothing.");
    if (facts.usage.accountSpent)
        notes << tr("AWS reports %1 this month for the whole account.")
                     .arg(cost::CostText::money(*facts.usage.accountSpent));
    m_readTime->setText(notes.join(u' '));
}

void OverviewTab::refreshBody()
{
    const bool hadFocus =
        m_body->currentWidget()->isAncestorOf(window()->focusWidget()) || m_empty->hasFocus();
    QWidget *shown = m_mapButton->isChecked()          ? static_cast<QWidget *>(m_map)
                     : m_list->model()->rowCount() > 0 ? m_listWithDetails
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
    setFocusProxy(shown == m_listWithDetails ? m_list : shown);
    if (m_body->currentWidget() == shown)
        return;
    m_body->setCurrentWidget(shown);
    if (hadFocus)
        setFocus();
}

} // namespace csis::shell

#include "moc_overviewtab.cpp"
