// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QApplication>
#include <QDeadlineTimer>

#include <utility>

namespace csis::run {

/// Decides what a click on Stop means. Stopping twice forces a run to end, which can lose state.
class StopClicks
{
public:
    enum class Meaning { PartOfDoubleClick, Stop, Force };

    Meaning click()
    {
        if (!m_doubleClick.hasExpired())
            return Meaning::PartOfDoubleClick;
        m_doubleClick.setRemainingTime(QApplication::doubleClickInterval());
        return std::exchange(m_isStopping, true) ? Meaning::Force : Meaning::Stop;
    }

    bool isStopping() const { return m_isStopping; }

private:
    QDeadlineTimer m_doubleClick;
    bool m_isStopping = false;
};

} // namespace csis::run
