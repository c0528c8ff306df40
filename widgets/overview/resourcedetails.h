// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/itemfacts.h"
#include "widgets/overview/resourceview.h"

#include <QScrollArea>

class QBoxLayout;
class QGridLayout;
class QLabel;

namespace csis::shell {

class AttentionSource;
class AttentionView;
class UsageChart;

/// The selected row, or else the first, as labelled facts and a chart. For several rows, it offers what
/// applies to them.
class ResourceDetails : public QScrollArea
{
    Q_OBJECT

public:
    ResourceDetails(Workspace *workspace, ResourceView *view, AttentionSource *attention);

    /// Below the list, the chart is beside the facts.
    void setWide(bool isWide);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void showItem(const overview::DeployedRow &row);
    void showFacts(const QList<overview::ItemFact> &facts);

    Workspace *m_workspace;
    ResourceView *m_view;
    AttentionSource *m_attention;
    QLabel *m_title;
    AttentionView *m_entries;
    UsageChart *m_chart;
    QBoxLayout *m_body;
    QGridLayout *m_grid;
    QList<std::pair<QLabel *, QLabel *>> m_facts;
    ButtonRow *m_buttons;
};

} // namespace csis::shell
