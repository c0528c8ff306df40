// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/serverlogin.h"

#include <QObject>
#include <QThreadPool>

#include <stop_token>

namespace csis::stateserver {

class StateServerPanel;

/// Runs the requests of a StateServerPanel off the UI thread. A new request cancels the one before it.
class StateServerController : public QObject
{
    Q_OBJECT

public:
    /// The panel owns the controller.
    explicit StateServerController(StateServerPanel *panel);
    ~StateServerController() override;

private:
    enum class Effect { Reads, Writes };

    template<class Request, class Show> void start(Effect effect, Request request, Show show);
    void cancel();
    void loadStates();
    void loadVersions(const QString &path);
    void loadDiff(const QString &path, const QString &from, const QString &to);
    void rollback(const QString &path, const QString &version, const QString &latestAt);
    void unlock(const QString &path, const QString &lockId);

    StateServerPanel *m_panel;
    statestore::ServerLogin m_login;
    std::stop_source m_stop;
    bool m_isWriting = false;
    QThreadPool m_pool; ///< its own, so that a slow server does not delay validation
};

} // namespace csis::stateserver
