// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/mainwindow.h"

#include "core/lifecycle/removals.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editorview.h"
#include "widgets/look/icons.h"
#include "widgets/operations/commandcatalog.h"
#include "widgets/overview/peopletab.h"
#include "widgets/run/runchoice.h"
#include "widgets/run/runfollower.h"
#include "widgets/shell/itemactions.h"
#include "widgets/shell/mainmenus.h"
#include "widgets/shell/maintoolbar.h"
#include "widgets/shell/paletteentries.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>
#include <QDataStream>
#include <QFileDialog>
#include <QIODevice>
#include <QKeySequence>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QToolBar>
#include <QUrl>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

constexpr quint32 layoutVersion = 3;

CloseAnswer askBeforeClose(QWidget *window, const CloseQuestion &question)
{
    QMessageBox box(window);
    box.setIcon(QMessageBox::Question);
    QStringList lines;
    if (question.runActive)
        lines.append(
            MainWindow::tr("A run is active. Studio stops it and closes once its locks are released."));
    if (!question.unsaved.isEmpty())
        lines.append(MainWindow::tr("Unsaved: %1").arg(question.unsaved.join(u", "_s)));
    box.setText(question.runActive ? MainWindow::tr("Stop the run and close?")
                                   : MainWindow::tr("Save before closing?"));
    box.setInformativeText(lines.join(u'\n'));
    QPushButton *save = nullptr;
    if (!question.unsaved.isEmpty())
        save = box.addButton(question.runActive ? MainWindow::tr("Stop, save and close")
                                                : MainWindow::tr("Save and close"),
                             QMessageBox::AcceptRole);
    QPushButton *discard = box.addButton(question.unsaved.isEmpty() ? MainWindow::tr("Stop and close")
                                                                    : MainWindow::tr("Close without saving"),
                                         QMessageBox::DestructiveRole);
    const QPushButton *later = question.runActive ? box.addButton(MainWindow::tr("Close when finished"), QMessageBox::ActionRole) : nullptr;
    QPushButton *cancel = box.addButton(QMessageBox::Cancel);
    box.setDefaultButton(save ? save : cancel);
    box.exec();
    if (later && box.clickedButton() == later)
        return CloseAnswer::CloseWhenFinished;
    if (box.clickedButton() == save && save)
        return CloseAnswer::SaveAndClose;
    return box.clickedButton() == discard ? CloseAnswer::Discard : CloseAnswer::Cancel;
}

} // namespace

MainWindow::MainWindow(QWidget *parent) : QMainWindow(parent)
{
    setObjectName(u"main"_s);
    setMinimumSize(1024, 640);
    resize(1280, 800);
    setAcceptDrops(true);
    askClose = [this](const CloseQuestion &question) { return askBeforeClose(this, question); };
    askFolder = [this](const QString &title) {
        return QFileDialog::getExistingDirectory(this, title, m_workspace->root());
    };
    m_workspace->itemActions = ItemActions{m_workspace, m_items, m_resources, m_editPage->navigator()};
    makeActions();
    makePages();
    m_recent = fillMenuBar(menuBar(), m_workspace);
    addToolBar(new MainToolBar(m_workspace));
    setStatusBar(m_statusLine);
    connectPages();
    m_workspace->setProject({}, {});
}

MainWindow::~MainWindow()
{
    // The pages use the workspace, which as the first child would be deleted before them.
    m_pages->disconnect();
    delete takeCentralWidget();
}

// The controller connects the actions that have no function here.
void MainWindow::makeActions()
{
    Actions *actions = m_workspace->actions();
    const auto always = [](QAction *action) { action->setProperty("always", true); };

    always(actions->add(u"file.open"_s, u"open"_s, tr("&Open project…"), {QKeySequence(Qt::CTRL | Qt::Key_O)},
                        [this] {
                            const QString path = askFolder(tr("Open project"));
                            if (!path.isEmpty())
                                Q_EMIT openAsked(path);
                        }));
    // It is in no menu. The palette and a user's shortcut still lead to the templates.
    always(actions->add(u"file.template"_s, u"template"_s, tr("Start from a &template…"), {},
                        [actions] { actions->action(u"file.new"_s)->trigger(); }));
    always(actions->add(u"file.sandbox"_s, u"sandbox"_s, tr("Try the sand&box"), {}, {}));
    always(actions->add(u"file.stateless"_s, u"folder"_s, tr("Terraform &folder (stateless)…"), {}, {}));
    always(actions->add(u"file.quit"_s, {}, tr("&Quit"), {QKeySequence(Qt::CTRL | Qt::Key_Q)},
                        [this] { close(); }));

    always(actions->add(u"go.palette"_s, {}, tr("&Command palette…"),
                        {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_P)}, [this] { openPalette(); }));

    always(actions->add(u"help.about"_s, u"help"_s, tr("&About CSIS Studio"), {}, [this] {
        QMessageBox::about(this, tr("About CSIS Studio"),
                           tr("CSIS Studio %1\nAWS instances and storage, described in YAML.")
                               .arg(QStringLiteral(CSIS_VERSION)));
    }));
    always(
        actions->add(u"file.new"_s, u"add"_s, tr("&New project…"), {QKeySequence(Qt::CTRL | Qt::Key_N)}, {}));
    always(actions->add(u"file.clone"_s, {}, tr("Open a shared project…"), {}, {}));
    actions->add(u"team.get"_s, u"follow"_s, tr("&Get changes"), {}, {});
    actions->add(u"team.share"_s, u"share"_s, tr("&Share changes…"), {}, {});
    for (const auto &[kind, text] : {std::pair(u"users"_s, tr("Add a user…")), std::pair(u"instances"_s, tr("Add an instance…")), std::pair(u"storages"_s, tr("Add a storage…"))})
        actions->add(u"project.add-"_s + kind, look::kindIcon(kind), text, {}, [this, kind] { m_items->startAdd(kind); });
    CommandCatalog::addActions(m_workspace);
    actions->add(u"file.close-tree"_s, u"close"_s, tr("&Close project"), {}, {});
    actions->add(u"tools.validate"_s, u"check"_s, tr("&Validate again"),
                 {QKeySequence(Qt::CTRL | Qt::Key_F8)}, {});
    always(actions->add(u"tools.state-server"_s, u"backend"_s, tr("State server"), {}, {}));
    actions->add(u"tools.account"_s, u"check"_s, tr("Check against the &account"), {}, {});
    actions->add(u"go.to"_s, u"jump"_s, tr("&Go to item or file…"), {QKeySequence(Qt::CTRL | Qt::Key_P)},
                 [this] { m_palette->open(tr("Item or file"), m_editPage->navigator()->destinations()); });
}

void MainWindow::makePages()
{
    auto *bar = new QToolBar(tr("Pages"));
    bar->setObjectName(u"page-bar"_s);
    bar->setMovable(false);
    bar->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    bar->setIconSize({22, 30});
    bar->layout()->setSpacing(look::spaceSmall);
    bar->toggleViewAction()->setVisible(false);
    addToolBar(Qt::LeftToolBarArea, bar);
    auto *group = new QActionGroup(this);
    m_pages->setObjectName(u"pages"_s);
    m_pages->addWidget(m_welcome);
    const auto add = [&](QWidget *page, const QString &id, const QString &icon, const QString &title, Qt::Key key) {
        const int index = m_pages->addWidget(page);
        QAction *action = actions()->add(u"view."_s + id, icon, title,
                                         {QKeySequence(Qt::CTRL | key)},
                                         [this, page] { showPage(page); });
        page->setObjectName(id);
        action->setCheckable(true);
        group->addAction(action);
        bar->addAction(action);
        bar->widgetForAction(action)->setMinimumWidth(56);
        connect(m_pages, &QStackedWidget::currentChanged, action,
                [action, index](int shown) { action->setChecked(shown == index); });
    };
    add(m_overview, u"state"_s, u"state"_s, tr("Overview"), Qt::Key_4);
    add(m_editPage, u"edit"_s, u"rename"_s, tr("Edit"), Qt::Key_1);
    add(m_runsPage, u"runs"_s, u"runs"_s, tr("Runs"), Qt::Key_3);
    connect(actions()->action(u"view.state"_s), &QAction::triggered, this, [this] { m_overview->showResources(false); });
    actions()->add(u"view.map"_s, u"graph"_s, tr("Map"), {QKeySequence(Qt::CTRL | Qt::Key_2)}, [this] {
        showPage(m_overview);
        m_overview->showResources(true);
    });
    connect(m_workspace, &Workspace::projectChanged, this, [this, bar] {
        const bool open = !m_workspace->root().isEmpty();
        bar->setVisible(open);
        showPage(open ? static_cast<QWidget *>(m_editPage) : m_welcome);
        (open ? static_cast<QWidget *>(m_editPage->outline()) : m_welcome)->setFocus();
        m_choosesFirstPage = open;
    });
    connect(m_workspace, &Workspace::verdictChanged, this, &MainWindow::chooseFirstPage);
    connect(m_workspace->live(), &LiveStatus::summaryChanged, this, &MainWindow::chooseFirstPage);
    connect(m_workspace->tabs(), &EditorTabs::edited, this, [this] { m_choosesFirstPage = false; });

    auto *centre = new QWidget;
    auto *layout = new QVBoxLayout(centre);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_workspace->messages());
    layout->addWidget(m_pages, 1);
    setCentralWidget(centre);
}

void MainWindow::connectPages()
{
    connect(m_welcome, &Welcome::openAsked, m_workspace->action(u"file.open"_s), &QAction::trigger);
    connect(m_welcome, &Welcome::sandboxAsked, m_workspace->action(u"file.sandbox"_s), &QAction::trigger);
    connect(m_welcome, &Welcome::treeChosen, this, &MainWindow::openAsked);
    connect(m_welcome, &Welcome::newAsked, m_workspace->action(u"file.new"_s), &QAction::trigger);
    for (const auto signal :
         {&Workspace::projectChanged, &Workspace::rootChanged, &Workspace::runConfigurationChanged, &Workspace::unsavedChanged})
        connect(m_workspace, signal, this, &MainWindow::refreshTitle);
    connect(m_workspace, &Workspace::editorNeeded, this, [this] { showPage(m_editPage); });
    connect(m_runsPage, &RunsPage::pageNeeded, this, [this] { showPage(m_runsPage); });
    // The effect of Undo and Redo must be visible.
    for (const QString &id : {u"edit.undo"_s, u"edit.redo"_s})
        connect(m_workspace->action(id), &QAction::triggered, this, [this] {
            if (!mapPage()->isVisible() && !m_overview->people()->isVisible())
                showPage(m_editPage);
        });
    connect(m_runsPage, &RunsPage::planFindingsChanged, this,
            [this](const QList<desk::MapMark> &marks, const runreview::Review &review) {
                mapPage()->setPlanMarks(marks);
                m_overview->metaState()->setDrift(review);
            });

    const run::RunFollower *current = m_runsPage->current();
    connect(current, &run::RunFollower::changed, this, [this, current] {
        m_overview->setRunActive(current->state().isActive());
        m_editPage->planOnSave()->setRunActive(current->state().isActive());
        const QString status =
            m_runsPage->view()->follower() == current ? m_runsPage->view()->statusText() : QString();
        m_statusLine->setRunStatus(status.isEmpty() ? status : tr("run: %1").arg(status));
    });
    connect(m_workspace, &Workspace::rowNeeded, this, [this](const model::ItemRef &item) {
        m_workspace->action(u"view.state"_s)->trigger();
        m_overview->list()->reveal(ResourceModel::key(item));
    });
    connect(current, &run::RunFollower::finished, this, [this, current] {
        if (current->choice().kind == events::RunKind::Bootstrap && current->state().exitCode == 0)
            m_sharedState->offerMigration();
    });
    connect(m_runsPage, &RunsPage::connectionAsked, m_overview, &OverviewPage::connectTo);
    const auto alert = [this] {
        if (m_preferencesUi->preferences().notify && !isActiveWindow())
            QApplication::alert(this);
    };
    connect(current, &run::RunFollower::finished, this, alert);
    connect(current, &run::RunFollower::asked, this, alert);
}

void MainWindow::chooseFirstPage()
{
    const bool hasRows = !m_workspace->live()->summary()->rows.isEmpty();
    if (!(hasRows || m_workspace->isTargetValidated()) || !std::exchange(m_choosesFirstPage, false))
        return;
    if (hasRows || m_workspace->isDeployedInCloud() || !lifecycle::deployedItems(m_workspace->verdict()->meta).isEmpty())
        m_workspace->action(u"view.state"_s)->trigger();
}

void MainWindow::showPage(QWidget *page)
{
    m_choosesFirstPage = false;
    if (m_pages->currentWidget() == page)
        return;
    QWidget *focus = page->focusProxy() ? page : page->focusWidget();
    m_pages->setCurrentWidget(page);
    if (focus)
        focus->setFocus();
    m_workspace->refresher()->visibilityChanged();
}

void MainWindow::setRecent(const QStringList &paths)
{
    m_welcome->setRecent(paths);
    m_recent->clear();
    for (const QString &path : paths)
        m_recent->addAction(path, this, [this, path] { Q_EMIT openAsked(path); });
    m_recent->setEnabled(!paths.isEmpty());
}

void MainWindow::openPalette()
{
    QList<PaletteEntry> entries = actionEntries(actions()->all());
    if (m_workspace->configuration()) {
        const model::ItemRef item = m_overview->isVisible() ? m_overview->currentItem() : m_editPage->currentItem();
        for (PaletteEntry entry : m_workspace->itemActions(item)) {
            entry.text = item.name + u": "_s + entry.text;
            entries.append(entry);
        }
        for (const PaletteEntry &entry : m_items->addEntries()) {
            if (!m_workspace->action(u"project.add-"_s + entry.id.section(u'.', 1)))
                entries.append(entry);
        }
        entries += fieldEntries(m_workspace, item);
    }
    entries += m_preferencesUi->paletteEntries();
    for (const PaletteEntry &recent : actionEntries(m_recent->actions()))
        entries.emplaceBack(recent).needsWords = true;
    m_palette->open(tr("Type a command"), entries);
}

void MainWindow::refreshTitle()
{

    setWindowTitle(m_workspace->root().isEmpty() ? u"CSIS Studio"_s
                                                 : tr("%1[*] · %2 · CSIS Studio")
                                                       .arg(m_workspace->root().section(u'/', -1),
                                                            (QStringList{run::targetWord(m_workspace->target())} + m_workspace->runConfiguration().details()).join(u" · "_s)));
    setWindowModified(!m_workspace->unsaved().isEmpty());
}

QByteArray MainWindow::layoutState() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_8);
    out << layoutVersion << saveGeometry() << m_editPage->saveState() << m_workspace->tabs()->openFiles()
        << m_workspace->tabs()->currentFile() << (m_workspace->target() == run::Target::Cloud)
        << m_editPage->planOnSave()->isEnabled(run::Target::Sandbox) << m_editPage->planOnSave()->isEnabled(run::Target::Cloud);
    return bytes;
}

void MainWindow::restoreLayout(const QByteArray &state)
{
    QDataStream in(state);
    in.setVersion(QDataStream::Qt_6_8);
    quint32 version = 0;
    QByteArray geometry;
    QByteArray docks;
    QStringList files;
    QString current;
    in >> version >> geometry >> docks >> files >> current;
    if (in.status() != QDataStream::Ok || version == 0 || version > layoutVersion)
        return;
    restoreGeometry(geometry);
    if (version == layoutVersion) // earlier ones have other docks
        m_editPage->restoreDocks(docks);
    if (version > 1) {
        bool cloud = false;
        in >> cloud;
        if (cloud) // a project that is deployed there has opened on the cloud anyway
            m_workspace->setTarget(run::Target::Cloud);
    }
    // Older layouts end here.
    for (const run::Target target : {run::Target::Sandbox, run::Target::Cloud}) {
        bool enabled = false;
        in >> enabled;
        if (version > 1 && in.status() == QDataStream::Ok)
            m_editPage->planOnSave()->setEnabled(target, enabled);
    }
    for (const QString &file : std::as_const(files)) {
        if (m_workspace->files().contains(file))
            m_workspace->tabs()->openFile(file);
    }
    if (m_workspace->files().contains(current))
        m_workspace->tabs()->openFile(current);
}

void MainWindow::changeEvent(QEvent *event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::ActivationChange && isActiveWindow() && !m_workspace->root().isEmpty())
        Q_EMIT m_workspace->rescanAsked();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!m_workspace->commitEdits() && !m_closing) {
        event->ignore();
        return;
    }
    const bool running = m_runsPage->current()->state().isActive() && !m_runsPage->current()->isAttached();
    if (!m_closing && (!m_workspace->unsaved().isEmpty() || running)) {
        const CloseAnswer answer = askClose({m_workspace->unsaved(), running});
        if (answer == CloseAnswer::Cancel) {
            event->ignore();
            return;
        }
        if (answer == CloseAnswer::SaveAndClose || running) {
            event->ignore();
            Q_EMIT finishAndCloseAsked(answer != CloseAnswer::Discard, answer != CloseAnswer::CloseWhenFinished);
            return;
        }
    }
    Q_EMIT closing();
    QMainWindow::closeEvent(event);
}

void MainWindow::closeNow()
{
    m_closing = true;
    close();
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    if (event->mimeData()->hasUrls() && event->mimeData()->urls().first().isLocalFile())
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent *event)
{
    const QList<QUrl> urls = event->mimeData()->urls();
    if (!urls.isEmpty())
        Q_EMIT openAsked(urls.first().toLocalFile());
}

} // namespace csis::shell

#include "moc_mainwindow.cpp"
