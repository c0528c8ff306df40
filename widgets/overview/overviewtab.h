// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/mappage/mappage.h"
#include "widgets/overview/attentionsource.h"
#include "widgets/overview/resourceview.h"
#include "widgets/overview/statusschedule.h"

class QLabel;
class QProgressBar;
class QPushButton;
class QToolButton;

namespace csis::shell {

/// The first tab of the Overview: the totals, what needs attention, and the resources as a list or a map.
class OverviewTab : public QWidget
{
    Q_OBJECT

public:
    OverviewTab(Workspace *workspace, StatusSchedule *schedule, const AttentionSource *attention,
                MapPage *map);

    ResourceView *list() const { return m_list; }
    void showMap(bool showsMap);

private:
    QLayout *makeHeader();
    void refreshHeader();
    void refreshBody();

    Workspace *m_workspace;
    StatusSchedule *m_schedule;
    MapPage *m_map;
    ResourceView *m_list;
    look::EmptyState *m_empty;
    QStackedLayout *m_body;
    QWidget *m_listWithDetails;
    QLabel *m_totals;
    QLabel *m_readTime;
    QProgressBar *m_progress;
    QPushButton *m_refresh;
    QToolButton *m_listButton;
    QToolButton *m_mapButton;
    QTimer m_selectionPause;
};

} // namespace csis::shell
