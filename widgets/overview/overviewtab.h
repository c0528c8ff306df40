// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/mappage/mappage.h"
#include "widgets/overview/attentionsource.h"
#include "widgets/overview/resourceview.h"
#include "widgets/overview/statusschedule.h"

#include <array>

class QBoxLayout;
class QScrollArea;

namespace csis::shell {

class ResourceDetails;
class Tile;

/// The first tab of the Overview: four tiles, what needs attention, and the resources as a list or a map.
class OverviewTab : public QWidget
{
    Q_OBJECT

public:
    OverviewTab(Workspace *workspace, StatusSchedule *schedule, AttentionSource *attention, MapPage *map);

    ResourceView *list() const { return m_list; }
    bool showsMap() const { return m_showsMap; }
    void showMap(bool showsMap);

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *entries, QEvent *event) override;

private:
    QWidget *makeTiles();
    void refreshTiles();
    void refreshBody();
    void arrange();

    Workspace *m_workspace;
    StatusSchedule *m_schedule;
    MapPage *m_map;
    ResourceView *m_list;
    ResourceDetails *m_details;
    look::EmptyState *m_empty;
    QStackedLayout *m_body;
    QBoxLayout *m_listWithDetails;
    QScrollArea *m_entries;
    std::array<Tile *, 4> m_tiles = {};
    QTimer m_selectionPause;
    bool m_showsMap = false;
};

} // namespace csis::shell
