// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/live/session.h"

namespace csis::studio {

/// Lets work wait until all files are saved. If a save fails or meets a conflict, the work is dropped.
class SaveGuard : public QObject
{
public:
    explicit SaveGuard(live::Session *session);

    /// Saves all files. `then` is called at once if none is modified.
    void saveThen(const std::function<void()> &then);

private:
    void continueIfSaved();

    live::Session *m_session;
    QList<std::function<void()>> m_waiting;
};

} // namespace csis::studio
