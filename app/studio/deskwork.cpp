// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The part of the controller that ties window and desk: preferences, what was found, past runs, searches.
#include "app/studio/controller.h"
#include "widgets/preview/previewview.h"
#include "widgets/run/historyview.h"
#include "widgets/run/runfollower.h"
#include "widgets/run/runview.h"
#include "widgets/settings/settingswindow.h"
#include "widgets/editpage/findview.h"
#include "widgets/operations/guided.h"
#include "workers/desk/survey.h"
#include "workers/live/windowstate.h"
#include "workers/tools/tool.h"

#include <QDateTime>
#include <QDesktopServices>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace csis::studio {

void Controller::connectDesk()
{
    using desk::Desk;
    live::WindowState state = windowState();
    desk::Preferences preferences = m_store.read();
    // The scheme was remembered before there were preferences: written there first, then forgotten here.
    if (const int theme = state.theme(); theme != 0) {
        if (preferences.appearance == desk::Appearance::System) {
            preferences.appearance = desk::Appearance(theme);
            m_store.write(preferences);
        }
        state.setTheme(0);
    }
    m_window.preferencesUi()->setPreferences(preferences);
    m_window.palette()->setRecent(state.paletteRecent());

    connect(m_window.preferencesUi(), &shell::PreferencesUi::preferencesChanged, this, [this](const desk::Preferences &changed) {
        const desk::Preferences before = m_store.read();
        m_store.write(changed);
        if (changed.toolPath != before.toolPath || changed.providerMirror != before.providerMirror || changed.sandboxPython != before.sandboxPython)
            survey();
        if (changed.toolPath != before.toolPath)
            inquireExecutables();
    });
    connect(m_window.preferencesUi(), &shell::PreferencesUi::toolTestAsked, this, [this](const QString &path) {
        desk::Preferences asked = m_window.preferencesUi()->preferences();
        asked.toolPath = path;
        m_desk.testTool(path, configuration(), asked);
    });
    connect(&m_desk, &Desk::toolTested, this, [this](const desk::Fact &fact) {
        if (m_window.preferencesUi()->settings())
            m_window.preferencesUi()->settings()->setTested(fact);
    });
    connect(m_window.preferencesUi(), &shell::PreferencesUi::surveyAsked, this, &Controller::survey);
    connect(m_window.resources(), &shell::ResourceOperations::recordsAsked, this, [this](shell::Operation operation, const QString &name, const QString &build) {
        m_desk.changeRecords(m_session.root(), overlays(), isSandbox(), name, build, operation == shell::Operation::Forget);
    });
    connect(&m_desk, &Desk::recordsChanged, this, [this](const QString &root, const QStringList &lines, const QString &error) {
        if (root == m_session.root())
            m_window.resources()->recordsChanged(lines, error);
    });
    connect(m_window.actions()->action(u"tools.account"_s), &QAction::triggered, this, [this] {
        m_window.workspace()->showStatus(tr("Checking the account…"));
        m_desk.askAccounts(m_session.root(), configuration(), m_window.preferencesUi()->preferences(), isSandbox());
    });
    connect(&m_desk, &Desk::accountsAsked, this, [this](const QString &root, const std::shared_ptr<const live::AccountLook> &look) {
        if (root != m_session.root())
            return;
        m_window.workspace()->showStatus(tr("The account check has finished. See Problems for the results."));
        m_session.setAccount(look);
        m_accountTimer.start();
    });
    // Even an apply that fails may have created what the account lacked.
    const run::RunFollower *follower = m_window.runsPage()->current();
    connect(follower, &run::RunFollower::finished, this, [this, follower] {
        if (m_session.account() && follower->choice().mode == run::Mode::Apply)
            m_window.actions()->action(u"tools.account"_s)->trigger();
    });
    // The facts grow old while they are looked at.
    m_accountTimer.setInterval(60'000);
    connect(&m_accountTimer, &QTimer::timeout, this, [this] {
        if (m_session.account())
            m_session.ageAccount(QDateTime::currentSecsSinceEpoch());
        else
            m_accountTimer.stop();
    });
    inquireExecutables();
    connect(&m_desk, &Desk::surveyed, this, [this](const QString &root, const desk::Surroundings &found) {
        if (root == m_session.root())
            m_window.preferencesUi()->setSurroundings(found, windowState().foundSeen(root));
    });
    connect(m_window.preferencesUi(), &shell::PreferencesUi::foundDismissed, this, [this](const QString &mark) {
        if (m_session.isOpen())
            windowState().setFoundSeen(m_session.root(), mark);
    });
    connect(m_window.preferencesUi(), &shell::PreferencesUi::forgetAsked, this, [this] {
        windowState().forget();
        m_window.setRecent({});
        m_window.palette()->setRecent({});
    });
    connect(m_window.palette(), &shell::Palette::used, this, [this](const QStringList &recent) {
        if (m_window.preferencesUi()->preferences().rememberTrees)
            windowState().setPaletteRecent(recent);
    });
    connect(m_window.preferencesUi(), &shell::PreferencesUi::sandboxAsked, this, [this](settings::SandboxWish wish) {
        const auto verdict = m_session.verdict();
        m_desk.orderSandbox(wish == settings::SandboxWish::Start  ? Desk::SandboxOrder::Start
                            : wish == settings::SandboxWish::Stop ? Desk::SandboxOrder::Stop
                                                                  : Desk::SandboxOrder::Reset,
                            m_session.root(), configuration(), verdict ? verdict->meta : meta::MetaState());
    });
    connect(&m_desk, &Desk::sandboxOrdered, this, [this](Desk::SandboxOrder, const QString &error) {
        if (!error.isEmpty())
            m_window.workspace()->showMessage(look::MessageBar::Kind::Error, error);
        m_session.rescan();
        survey();
    });
    connect(m_window.editPage()->find(), &shell::FindView::searchAsked, this, [this](const desk::SearchQuestion &question) {
        QMap<QString, QByteArray> files;
        for (const QString &file : m_session.files())
            files.insert(file, m_session.bytes(file));
        m_desk.search(files, question);
    });
    connect(&m_desk, &Desk::searched, m_window.editPage()->find(), &shell::FindView::setResult);
    connect(m_window.editPage()->preview(), &preview::PreviewView::committedAsked, this, [this] {
        const auto tree = configuration();
        m_desk.readCommitted(m_session.root(), {tree ? tree->settings.generationDirectory : u"generated"_s, u"meta-state"_s});
    });
    connect(&m_desk, &Desk::committedRead, this, [this](const QString &root, const desk::StoredFiles &files) {
        if (root == m_session.root())
            m_window.editPage()->preview()->setCommitted(files, {});
    });
    connect(&m_desk, &Desk::committedFailed, this, [this](const QString &root, const QString &message) {
        if (root == m_session.root())
            m_window.editPage()->preview()->setCommitted(nullptr, message);
    });
    connect(m_window.runsPage()->view()->history(), &run::HistoryView::folderAsked, m_window.workspace(), &shell::Workspace::folderAsked);
    connect(m_window.workspace(), &shell::Workspace::folderAsked, this, [this](const QString &folder) {
        if (!QFileInfo(folder).isDir())
            return m_window.workspace()->showMessage(look::MessageBar::Kind::Info, tr("%1 does not exist yet. The next run writes it.").arg(folder));
        // In the private Debian 13, a launcher can start and still find no file manager.
        if (!QDesktopServices::openUrl(QUrl::fromLocalFile(folder)) || qEnvironmentVariableIsSet("CSIS_STUDIO_INSIDE"))
            m_window.workspace()->showMessage(look::MessageBar::Kind::Info, tr("The files are in %1").arg(folder));
    });
}

config::ConfigurationPtr Controller::configuration() const
{
    const auto verdict = m_session.verdict();
    return verdict ? verdict->loaded.configuration : nullptr;
}

void Controller::survey()
{
    if (m_session.isOpen() && m_surveying)
        m_desk.survey(m_session.root(), configuration(), m_window.preferencesUi()->preferences());
}

// The window says of declared programs what `validate` says, with the tool that the settings choose.
void Controller::inquireExecutables()
{
    if (m_surveying)
        m_session.setExecutableInquiry([preferences = m_window.preferencesUi()->preferences()](const config::Configuration &configuration, const std::stop_token &stop) {
            return tools::askExecutables(configuration, desk::runEnvironment(preferences), {}, stop);
        });
    else
        m_session.setExecutableInquiry({});
}

void Controller::treeIsClosed(const QString &root)
{
    m_desk.cancelAccounts();
    m_accountTimer.stop();
    if (m_window.preferencesUi()->preferences().stopSandbox && !root.isEmpty())
        m_desk.orderSandbox(desk::Desk::SandboxOrder::Stop, root, nullptr, {});
}

} // namespace csis::studio
