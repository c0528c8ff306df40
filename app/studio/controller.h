// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/commandlauncher.h"
#include "app/studio/invocation.h"
#include "app/studio/mapcontroller.h"
#include "app/studio/runcontroller.h"
#include "app/studio/sharingcontroller.h"
#include "widgets/shell/mainwindow.h"
#include "workers/desk/desk.h"
#include "workers/desk/preferencestore.h"
#include "workers/live/runclient.h"
#include "workers/live/session.h"
#include "workers/live/windowstate.h"

#include <QObject>
#include <QTimer>

#include <functional>

namespace csis::studio {

class PriceController;
class StatelessController;

/// Ties the window to the session and to the runs. It decides nothing; what it keeps is window state.
class Controller : public QObject
{
    Q_OBJECT
public:
    /// With a tree, it is read and judged while the window is made. `overlays` are files laid over the first tree that is
    /// opened, as `--overlay` of the command line. `settings`: the folder for preferences and window state; empty: the
    /// user's own.
    explicit Controller(const QString &tree = {}, const QStringList &overlays = {}, const QString &settings = {}, QObject *parent = nullptr);
    ~Controller() override;

    /// The project that was open when Studio last closed; empty if there was none, or it is gone.
    static QString lastProject(const QString &settings = {});

    void open(const QString &path);
    void show();

    shell::MainWindow *window() { return &m_window; }
    live::Session *session() { return &m_session; }
    live::RunClient *runner() { return m_runs.client(); }
    /// The command line program to start; found beside this program or on PATH when not set.
    void setCommandLine(const QString &program) { m_commandLine = program; }
    /// Whether a tree's needs are looked for on this computer; off for pictures, which are the same everywhere.
    void setSurveying(bool on)
    {
        m_surveying = on;
        inquireExecutables();
    }

Q_SIGNALS:
    void closed();

private:
    void connectSession();
    void connectWindow();
    void connectDesk();
    void connectRunsPage();
    void addStateServerTab();
    void showServerWindow();
    void showTerraformFolder();
    void connectWizard(shell::ProjectWizard *wizard);
    /// Calls `leave` once the user has saved or discarded the project's unsaved files.
    void leaveProject(const std::function<void()> &leave);
    QStringList overlays() const;
    bool isSandbox() const;
    QString commandLine() const;
    /// With the options that select the project and its overlays, and no command.
    Invocation projectInvocation() const;
    Invocation invocation(const QStringList &command) const;
    void survey();
    void inquireExecutables();
    void treeIsClosed(const QString &root);
    config::ConfigurationPtr configuration() const;
    void openTrialProject();
    void saveBytes(const QString &name, const QByteArray &bytes);
    void keepLayout();
    void closeAfterRun(bool save, bool stopsRun);
    live::WindowState windowState() const;

    void usePrices(const cost::PriceBook &prices);
    bool openEarly(const QString &tree);

    QStringList m_overlays; ///< until the first project takes them
    desk::PreferenceStore m_store;
    QString m_stateFile;
    desk::Desk m_desk;
    live::Session m_session;
    bool m_openedEarly; ///< before m_window, which takes its time to be made
    shell::MainWindow m_window;
    MapController m_map{m_window.mapPage()};
    SaveGuard m_saving{&m_session};
    RunController m_runs{&m_window, &m_desk, &m_saving, std::bind_front(&Controller::projectInvocation, this)};
    CommandLauncher m_commands{&m_window, &m_saving, std::bind_front(&Controller::projectInvocation, this)};
    SharingController m_sharing{&m_window, &m_saving};
    PriceController *m_prices = nullptr;
    std::unique_ptr<StatelessController> m_stateless; ///< created on first use
    std::unique_ptr<QWidget> m_serverWindow;          ///< likewise
    QString m_commandLine;
    QString m_treeRoot; ///< of the open tree, to know it when it is closed
    QTimer m_accountTimer;
    QTimer m_layoutTimer; ///< which files are open is kept while they are, for a session that is broken off
    bool m_surveying = true;
    std::optional<QStringList> m_surveyedProfiles; ///< nothing until the open project has been surveyed
};

} // namespace csis::studio
