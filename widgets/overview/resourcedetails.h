// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/resourceview.h"

#include <QWidget>

class QTextBrowser;

namespace csis::shell {

class UsageChart;

/// Describes the selected row, with its chart. For several rows, it offers what applies to them.
class ResourceDetails : public QWidget
{
    Q_OBJECT

public:
    ResourceDetails(Workspace *workspace, ResourceView *view);

private:
    void refresh();
    QStringList describe(const overview::DeployedRow &row) const;
    QStringList describeInstance(const overview::DeployedRow &row) const;

    Workspace *m_workspace;
    ResourceView *m_view;
    QTextBrowser *m_text;
    UsageChart *m_chart;
    ButtonRow *m_buttons;
};

} // namespace csis::shell
