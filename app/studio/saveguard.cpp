// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/saveguard.h"

namespace csis::studio {

SaveGuard::SaveGuard(live::Session *session) : m_session(session)
{
    using live::Session;
    const auto drop = [this] { m_waiting.clear(); };
    connect(session, &Session::conflict, this, drop);
    connect(session, &Session::saveFailed, this, drop);
    connect(session, &Session::folderMissing, this, drop);
    connect(session, &Session::closed, this, drop);
    // Queued, so that the window has learned of the save before the work goes on.
    connect(session, &Session::saved, this, &SaveGuard::continueIfSaved, Qt::QueuedConnection);
}

void SaveGuard::saveThen(const std::function<void()> &then)
{
    m_waiting.append(then);
    m_session->saveAll();
    continueIfSaved();
}

void SaveGuard::continueIfSaved()
{
    if (!m_session->modifiedFiles().isEmpty())
        return;
    for (const std::function<void()> &then : std::exchange(m_waiting, {}))
        then();
}

} // namespace csis::studio
