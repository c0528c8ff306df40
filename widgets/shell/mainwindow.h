// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/overview/overviewpage.h"
#include "widgets/shell/accountguide.h"
#include "widgets/shell/sharedstateguide.h"
#include "widgets/statepage/itemhistory.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/editortabs.h"
#include "widgets/editpage/editpage.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/workspace/palette.h"
#include "widgets/shell/preferencesui.h"
#include "widgets/operations/resourceoperations.h"
#include "widgets/runspage/runspage.h"
#include "widgets/shell/statusline.h"
#include "widgets/welcome/welcome.h"
#include "widgets/workspace/workspace.h"

#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QDropEvent>
#include <QEvent>
#include <QMainWindow>
#include <QMenu>
#include <QStackedWidget>
#include <QWidget>

#include <functional>

namespace csis::shell {

/// What would be lost by closing now.
struct CloseQuestion
{
    QStringList unsaved;
    bool runActive = false;
};

enum class CloseAnswer { SaveAndClose, Discard, CloseWhenFinished, Cancel };

/// The shell around the Overview, Edit and Runs pages. It opens no file and starts no process.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    explicit MainWindow(QWidget *parent = nullptr);
    ~MainWindow() override;

    Workspace *workspace() const { return m_workspace; }
    EditPage *editPage() const { return m_editPage; }
    MapPage *mapPage() const { return m_overview->map(); }
    RunsPage *runsPage() const { return m_runsPage; }
    OverviewPage *overview() const { return m_overview; }
    ResourceOperations *resources() const { return m_resources; }
    PreferencesUi *preferencesUi() const { return m_preferencesUi; }
    AccountGuide *account() const { return m_account; }
    StatusLine *statusLine() const { return m_statusLine; }
    Palette *palette() const { return m_palette; }
    Actions *actions() const { return m_workspace->actions(); }
    EditorTabs *tabs() const { return m_workspace->tabs(); }

    void setRecent(const QStringList &paths);
    /// Geometry, docks, open files and target, to be stored per project.
    QByteArray layoutState() const;
    void restoreLayout(const QByteArray &state);
    /// Closes without asking.
    void closeNow();

    /// Modal questions; tests replace them.
    std::function<CloseAnswer(const CloseQuestion &)> askClose;
    std::function<QString(const QString &title)> askFolder;

Q_SIGNALS:
    void openAsked(const QString &path);
    /// The window is to close once the run has ended and, with `save`, all files are saved.
    void finishAndCloseAsked(bool save, bool stopsRun);
    void closing();

protected:
    void closeEvent(QCloseEvent *event) override;
    void changeEvent(QEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    void makeActions();
    void makePages();
    void connectPages();
    void showPage(QWidget *page);
    void chooseFirstPage();
    void openPalette();
    void refreshTitle();

    Workspace *m_workspace = new Workspace(this);
    ItemOperations *m_items = new ItemOperations(m_workspace);
    ResourceOperations *m_resources = new ResourceOperations(m_workspace);
    EditPage *m_editPage = new EditPage(m_workspace, m_items, new ItemHistory(m_workspace));
    OverviewPage *m_overview = new OverviewPage(m_workspace, m_items, m_resources);
    RunsPage *m_runsPage = new RunsPage(m_workspace, m_resources);
    SharedStateGuide *m_sharedState = new SharedStateGuide(m_workspace, m_items);
    AccountGuide *m_account = new AccountGuide(m_workspace);
    PreferencesUi *m_preferencesUi = new PreferencesUi(m_workspace);
    StatusLine *m_statusLine = new StatusLine(m_workspace);
    Palette *m_palette = new Palette(this);
    Welcome *m_welcome = new Welcome;
    QStackedWidget *m_pages = new QStackedWidget;
    QMenu *m_recent = nullptr;
    bool m_closing = false;
    bool m_choosesFirstPage = false; ///< until the project is known, unless the user is faster
};

} // namespace csis::shell
