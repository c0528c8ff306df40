// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/overviewtab.h"
#include "widgets/statepage/imagesview.h"
#include "widgets/statepage/stateview.h"

#include <QTabWidget>

namespace csis::shell {

class CostTab;
class OverviewCorner;
class PeopleTab;

/// The Overview page: what is deployed in the selected target, with tabs for its cost, its people, its
/// meta-state and its images.
class OverviewPage : public QTabWidget
{
    Q_OBJECT

public:
    OverviewPage(Workspace *workspace, ItemOperations *items, ResourceOperations *resources);

    StatusSchedule *schedule() const { return m_schedule; }
    const AttentionSource *attention() const { return m_attention; }
    ResourceView *list() const { return m_tab->list(); }
    MapPage *map() const { return m_map; }
    CostTab *cost() const { return m_cost; }
    PeopleTab *people() const { return m_people; }
    ImagesView *images() const { return m_images; }
    StateView *metaState() const { return m_metaState; }
    model::ItemRef currentItem() const;

    /// Goes to the first tab.
    void showResources(bool asMap);
    void setRunActive(bool active);
    void connectTo(const QString &instance);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void addActions();
    void showTab(QWidget *tab);
    void refreshCorner();

    Workspace *m_workspace;
    StatusSchedule *m_schedule;
    AttentionSource *m_attention;
    MapPage *m_map;
    OverviewTab *m_tab;
    CostTab *m_cost;
    PeopleTab *m_people;
    ImagesView *m_images;
    StateView *m_metaState;
    OverviewCorner *m_corner = nullptr;
};

} // namespace csis::shell
