// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/serverpanel/stateservercontroller.h"

#include "widgets/stateserver/stateserverpanel.h"
#include "workers/stateclient/stateclient.h"

using csis::stateclient::StateClient;
using MessageKind = csis::look::MessageBar::Kind;

namespace csis::stateserver {

StateServerController::StateServerController(StateServerPanel *panel) : QObject(panel), m_panel(panel)
{
    connect(panel, &StateServerPanel::connectRequested, this, [this](const statestore::ServerLogin &login) {
        m_login = login;
        loadStates();
    });
    connect(panel, &StateServerPanel::refreshRequested, this, &StateServerController::loadStates);
    connect(panel, &StateServerPanel::cancelRequested, this, &StateServerController::cancel);
    connect(panel, &StateServerPanel::versionsRequested, this, &StateServerController::loadVersions);
    connect(panel, &StateServerPanel::diffRequested, this, &StateServerController::loadDiff);
    connect(panel, &StateServerPanel::rollbackRequested, this, &StateServerController::rollback);
    connect(panel, &StateServerPanel::unlockRequested, this, &StateServerController::unlock);
}

StateServerController::~StateServerController()
{
    m_stop.request_stop();
    m_pool.waitForDone();
}

template<class Request, class Show>
void StateServerController::start(Effect effect, Request request, Show show)
{
    m_stop.request_stop();
    m_stop = std::stop_source();
    m_isWriting = effect == Effect::Writes;
    m_panel->setBusy(true, m_isWriting);
    m_pool.start([this, request = std::move(request), show = std::move(show), login = m_login,
                  stop = m_stop.get_token()] {
        if (stop.stop_requested())
            return;
        QMetaObject::invokeMethod(this, [this, show, stop, result = request(StateClient(login, stop))] {
            if (stop.stop_requested())
                return;
            m_isWriting = false;
            m_panel->setBusy(false);
            if (result)
                show(*result);
            else
                m_panel->showMessage(MessageKind::Error, result.error().message);
        });
    });
}

void StateServerController::cancel()
{
    m_stop.request_stop();
    m_panel->setBusy(false);
    if (std::exchange(m_isWriting, false))
        m_panel->showMessage(MessageKind::Warning,
                             tr("The server may already have made the change. Refresh to check."));
}

void StateServerController::loadStates()
{
    start(
        Effect::Reads, [](const StateClient &client) { return client.states(); },
        [this](const auto &states) { m_panel->setStates(states); });
}

void StateServerController::loadVersions(const QString &path)
{
    start(
        Effect::Reads, [=](const StateClient &client) { return client.versions(path); },
        [this](const auto &versions) { m_panel->setVersions(versions); });
}

void StateServerController::loadDiff(const QString &path, const QString &from, const QString &to)
{
    start(
        Effect::Reads, [=](const StateClient &client) { return client.diff(path, from, to); },
        [this](const auto &changes) { m_panel->setChanges(changes); });
}

void StateServerController::rollback(const QString &path, const QString &version, const QString &latestAt)
{
    start(
        Effect::Writes, [=](const StateClient &client) { return client.rollback(path, version, latestAt); },
        [this, path](const statestore::VersionSummary &current) {
            m_panel->showMessage(
                MessageKind::Ok,
                tr("Restored %1 as serial %2. Run a plan to compare it with your infrastructure.")
                    .arg(path, current.serial));
            loadStates();
        });
}

void StateServerController::unlock(const QString &path, const QString &lockId)
{
    start(
        Effect::Writes, [=](const StateClient &client) { return client.unlock(path, lockId); },
        [this, path](const statestore::LockSummary &) {
            m_panel->showMessage(MessageKind::Ok, tr("Unlocked %1.").arg(path));
            loadStates();
        });
}

} // namespace csis::stateserver
