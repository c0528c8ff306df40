// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/statusschedule.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QToolButton;

namespace csis::shell {

/// Beside the tabs of the Overview: when it was read, Refresh, the choice of list or map, and the rarer
/// commands.
class OverviewCorner : public QWidget
{
    Q_OBJECT

public:
    OverviewCorner(Workspace *workspace, StatusSchedule *schedule);

    /// Nothing hides the choice.
    void setShowsMap(std::optional<bool> showsMap);

Q_SIGNALS:
    void viewChosen(bool isMap);

private:
    void refresh();

    Workspace *m_workspace;
    StatusSchedule *m_schedule;
    QLabel *m_readTime;
    QProgressBar *m_progress;
    QToolButton *m_cancel;
    QToolButton *m_refresh;
    QToolButton *m_list;
    QToolButton *m_map;
};

} // namespace csis::shell
