// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"

#include <QThreadPool>
#include <QTimer>

#include <functional>
#include <stop_token>

namespace csis::live {

/// Validates the inactive overlays in its own thread once the edits pause, so that no keystroke waits for
/// them.
class OverlayCheck
{
public:
    using Receiver = std::function<void(const QList<Diagnostic> &problems)>;

    OverlayCheck();
    ~OverlayCheck();
    Q_DISABLE_COPY_MOVE(OverlayCheck)

    /// Checks the text of `verdict`, and cancels the earlier request. `receiver` is called in this thread.
    void request(const rules::Verdict &verdict, Clock::Instant started, const Receiver &receiver);
    /// The problems to show with `now` until it has been checked: those of `before` that can still apply.
    static QList<Diagnostic> carriedOver(const rules::Verdict &before, const rules::Verdict &now);

private:
    QTimer m_pause;
    std::function<void()> m_work;
    std::stop_source m_stop;
    QThreadPool m_pool;
};

} // namespace csis::live
