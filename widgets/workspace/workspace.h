// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/keyaccounts.h"
#include "core/rules/verdict.h"
#include "widgets/forms/fieldeditor.h"
#include "widgets/log/linestore.h"
#include "widgets/look/messagebar.h"
#include "widgets/run/runchoice.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/commandrequest.h"
#include "widgets/workspace/editortabs.h"
#include "widgets/workspace/livestatus.h"
#include "widgets/workspace/messagearea.h"
#include "widgets/workspace/openproject.h"
#include "widgets/workspace/palette.h"
#include "widgets/workspace/refresher.h"
#include "widgets/workspace/selection.h"
#include "widgets/workspace/views.h"

#include <QAction>
#include <QObject>
#include <QPointer>
#include <QWidget>

#include <functional>

namespace csis::shell {

/// What the pages share: the open project, its documents, the latest validation result and the selected
/// target.
class Workspace : public QObject
{
    Q_OBJECT
public:
    using FileReader = std::function<QByteArray(const QString &file)>;

    explicit Workspace(QWidget *window);

    QWidget *window() const { return m_window; }
    Actions *actions() const { return m_actions; }
    QAction *action(const QString &id) const { return m_actions->action(id); }
    EditorTabs *tabs() const { return m_tabs; }
    Refresher *refresher() const { return m_refresher; }
    MessageArea *messages() const { return m_messages; }
    look::MessageBar *message(Topic topic) const { return m_messages->bar(topic); }
    log::LogDocument *log() const { return m_log; }
    Selection *selection() const { return m_selection; }
    LiveStatus *live() const { return m_live; }

    /// What live() knows, together with the project as the views show it.
    overview::Facts overviewFacts() const;

    /// An empty `root` closes the project.
    void setProject(const QString &root, const QStringList &files, const QStringList &overlays = {});
    OpenProject *project() const { return m_project.get(); }
    /// The open project has been found in another folder.
    void setRoot(const QString &root);
    const QString &root() const { return m_project->root; }
    /// Deletes `window` before the project closes.
    void closeWithProject(QWidget *window);
    void setFiles(const QStringList &files) { m_project->files = files; }
    const QStringList &files() const { return m_project->files; }
    const run::RunConfiguration &runConfiguration() const { return m_run; }
    void setRunConfiguration(const run::RunConfiguration &configuration);
    void setOverlays(const QStringList &overlays);
    void setTarget(run::Target target);
    run::Target target() const { return m_run.target; }
    /// Saves a run configuration under a name, or forgets that name.
    void nameRun(const QString &name, const std::optional<run::RunConfiguration> &configuration);
    /// The pending changes that a run with these options includes.
    QList<events::PendingItem> pendingInRun(const lifecycle::RunOptions &run) const;
    /// The directory that holds the target's meta-state/ and generated/, relative to the project. Empty or
    /// ends in a slash.
    QString targetDirectory() const;

    /// `bytes` includes unsaved edits; `disk` does not.
    void setSources(const FileReader &bytes, const FileReader &disk);
    QByteArray bytes(const QString &file) const { return m_bytes ? m_bytes(file) : QByteArray(); }
    QByteArray diskBytes(const QString &file) const { return m_disk ? m_disk(file) : QByteArray(); }
    /// Whether the project's own meta-state records an apply, whatever the target is.
    bool isDeployedInCloud() const { return m_project->isDeployedInCloud; }
    void setModified(const QString &file, bool modified);
    const QStringList &unsaved() const { return m_project->unsaved; }
    void fileReloaded(const QString &file);
    /// Writes text that is still being typed in the form to its document, and reports all pending edits.
    /// Returns false if a dialog is open or about to open, whose input leaving the project would lose.
    bool commitEdits();
    /// Applies all edits as one undo step, or none if a file no longer has the contents given by `madeFor`.
    bool applyEdits(const QList<FileEdit> &edits, const QString &undoText, const FileReader &madeFor);

    void setVerdict(const rules::VerdictPtr &verdict, bool current, const ViewsPtr &views = nullptr);
    /// What views show: see ShownProject. Its positions may be those of an earlier text, so edits use
    /// validated().
    const rules::VerdictPtr &verdict() const { return m_project->verdict; }
    /// The latest validation as it is, which lacks items if the text does not parse.
    const rules::VerdictPtr &latest() const { return m_project->latest; }
    const ShownProject &shown() const;
    /// Whether the user is typing a line that has caused errors. Views show those after typingEnded().
    bool holdsErrors() const;
    /// Says that the views show an earlier text. Empty if they do not, and while errors are held back.
    QString retentionNote() const;
    const ViewsPtr &views() const { return m_project->views; }
    config::ConfigurationPtr configuration() const
    {
        return m_project->verdict ? m_project->verdict->loaded.configuration : nullptr;
    }
    /// False from a change of target until verdict() is that of the new one.
    bool isTargetValidated() const { return m_project->isTargetValidated; }
    bool isCurrent() const { return m_project->isValidated; }
    /// The validation result of the current text, or null while it is being validated or is unfinished.
    rules::VerdictPtr validated();
    /// Like validated(). Without a result, it calls `retry` when there is one, or tells the user why not.
    bool requireValidated(const std::function<void()> &retry);
    /// Calls `work` at once, or when the current text has been validated.
    void whenValidated(const std::function<void()> &work);
    /// The same for work that opens a dialog.
    void askWhenValidated(const std::function<void()> &ask);

    /// Replies to what the user has just tried.
    void showMessage(look::MessageBar::Kind kind, const QString &text, const QList<QAction *> &actions = {});
    /// Actions for a message, which ask for these remedies.
    QList<QAction *> remedyActions(const QList<Remedy> &remedies);
    /// News that needs no decision goes to the status line, so that the page does not move.
    void showStatus(const QString &text);
    /// Opens a location on the Edit page.
    void jump(const csis::Location &where);
    /// The same for a location that comes from verdict() or configuration().
    void showSource(const csis::Location &where);
    /// Opens a key under `config`, or `config` itself if the key is not written.
    void showSetting(const QString &key);
    void showItem(const csis::model::ItemRef &item);

    /// The controller sets this, because it reads a file.
    forms::KeyChooser chooseKey;
    /// The controller sets these too. Their callbacks are not called once `owner` is gone.
    std::function<void(QObject *owner, const std::function<void(const Result<QString> &text)> &then)>
        chooseUserList;
    std::function<void(QObject *owner, const QList<rules::KeyAccount> &accounts,
                       const rules::KeysFetched &report)>
        fetchKeys;
    /// Reads the files below a folder of a project, from its last commit or from disk. It blocks.
    std::function<Result<QMap<QString, QByteArray>>(const QString &root, const QString &folder,
                                                    bool isCommitted)>
        readFolder;
    /// The public keys in the user's ~/.ssh, each as its type and its key.
    QStringList ownKeys;
    /// What can be done with an item. Every page offers these.
    std::function<QList<PaletteEntry>(const model::ItemRef &)> itemActions;

Q_SIGNALS:
    void projectChanged();
    void rootChanged();
    void runConfigurationChanged();
    void namedRunsChanged();
    void targetChanged();
    void verdictChanged();
    void typingEnded();
    void unsavedChanged();
    void aboutToCommit();
    void statusShown(const QString &text);
    void editorNeeded();
    /// Shows the item's row in the Overview.
    void rowNeeded(const csis::model::ItemRef &item);
    /// Carries out the first button of an entry of the Overview.
    void adviceAccepted(const csis::overview::Attention &advice);
    void pastRunNeeded(const QString &id);
    /// Gives the focus to the row of the form that is shown.
    void fieldNeeded(const QString &key);

    void saveAsked(const QString &file, bool force);
    void saveAllAsked();
    void reloadAsked(const QString &file);
    /// The document now includes the changes in `onDisk`, so saving it is no longer a conflict.
    void diskAccepted(const QString &file, const QByteArray &onDisk);
    void rescanAsked();
    void saveBytesAsked(const QString &name, const QByteArray &bytes);
    void commandAsked(const csis::shell::CommandRequest &request);
    void remedyAsked(const csis::Remedy &remedy);
    /// To write a value into an entry, as an edit with that title. `edited` is called once that is done.
    void valueAsked(const csis::model::ItemRef &item, const QString &key, const QString &value,
                    const QString &title, const std::function<void()> &edited = {});
    void runAsked(const csis::run::RunChoice &choice);
    /// To show a folder of the project in the file manager.
    void folderAsked(const QString &path);
    void migrationAsked(const QString &rootModule);

private:
    QWidget *m_window;
    Actions *m_actions;
    EditorTabs *m_tabs;
    Refresher *m_refresher;
    MessageArea *m_messages;
    log::LogDocument *m_log;
    LiveStatus *m_live = new LiveStatus(this);
    Selection *m_selection = new Selection(this);
    FileReader m_bytes;
    FileReader m_disk;
    std::unique_ptr<OpenProject> m_project = std::make_unique<OpenProject>();
    run::RunConfiguration m_run;
};

/// False for hidden widgets, and for docks behind another tab, which Qt moves out of the window instead of
/// hiding.
bool isInView(const QWidget *widget);

} // namespace csis::shell
