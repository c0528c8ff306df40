// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/overviewcorner.h"

#include "core/overview/overviewtext.h"
#include "widgets/look/icons.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace csis::shell {

OverviewCorner::OverviewCorner(Workspace *workspace, StatusSchedule *schedule)
    : m_workspace(workspace), m_schedule(schedule), m_readTime(new QLabel), m_progress(new QProgressBar)
{
    constexpr QSize progressSize(48, 6);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, look::space, 0);
    row->setSpacing(look::spaceTiny);
    const auto add = [row](const QString &text) {
        auto *button = new QToolButton;
        button->setText(text);
        button->setAutoRaise(true);
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        row->addWidget(button);
        return button;
    };
    m_progress->setRange(0, 0);
    m_progress->setFixedSize(progressSize);
    m_progress->setAccessibleName(tr("Reading the status…"));
    m_readTime->setForegroundRole(QPalette::PlaceholderText);
    row->addWidget(m_progress);
    m_cancel = add(tr("Stop reading"));
    m_cancel->setIcon(look::icon(u"close"_s, look::Role::Muted));
    m_cancel->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_cancel->setToolTip(m_cancel->text());
    row->addWidget(m_readTime);
    m_refresh = add(tr("Refresh"));
    m_refresh->setIcon(look::icon(u"refresh"_s));
    row->addSpacing(look::spaceSmall);
    m_list = add(tr("List"));
    m_map = add(tr("Map"));
    QToolButton *more = add(tr("More"));
    more->setPopupMode(QToolButton::InstantPopup);
    more->setMenu(new QMenu(more));
    for (const QString &id : {u"state.drift"_s, u"state.history"_s, u"state.sync"_s,
                              u"state.import-storage"_s, u"state.import"_s, u"sandbox.reset"_s})
        more->menu()->addAction(workspace->action(id));
    for (QToolButton *button : {m_list, m_map}) {
        button->setCheckable(true);
        connect(button, &QToolButton::clicked, this, [this, button] { Q_EMIT viewChosen(button == m_map); });
    }
    connect(m_cancel, &QToolButton::clicked, schedule, &StatusSchedule::cancel);
    connect(m_refresh, &QToolButton::clicked, schedule, &StatusSchedule::refresh);
    connect(schedule, &StatusSchedule::activityChanged, this, &OverviewCorner::refresh);
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &OverviewCorner::refresh);
    setShowsMap(false);
    refresh();
}

void OverviewCorner::setShowsMap(std::optional<bool> showsMap)
{
    m_list->setChecked(showsMap == false);
    m_map->setChecked(showsMap == true);
    m_list->setVisible(showsMap.has_value());
    m_map->setVisible(showsMap.has_value());
}

void OverviewCorner::refresh()
{
    const overview::Facts &facts = m_workspace->live()->summary()->facts;
    m_progress->setVisible(m_schedule->isBusy());
    m_cancel->setVisible(m_schedule->isBusy());
    m_refresh->setEnabled(!m_schedule->isRunActive());
    m_readTime->setText(facts.status.read.isValid()
                            ? (facts.isStale ? tr("As it was %1") : tr("Read %1"))
                                  .arg(overview::OverviewText::when(facts.status.read, facts.now))
                            : QString());
}

} // namespace csis::shell

#include "moc_overviewcorner.cpp"
