// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/controller.h"

#include "app/serverpanel/serverwindow.h"
#include "app/serverpanel/stateservercontroller.h"
#include "app/studio/keycontroller.h"
#include "app/studio/pricecontroller.h"
#include "app/studio/sandboxpreview.h"
#include "app/studio/savedplancontroller.h"
#include "app/studio/statelesscontroller.h"
#include "app/studio/statuscontroller.h"
#include "app/studio/wizardcontroller.h"
#include "core/config/runtimes.h"
#include "core/meta/applied.h"
#include "widgets/editpage/editpage.h"
#include "widgets/effect/costview.h"
#include "widgets/preview/previewview.h"
#include "widgets/run/runfollower.h"
#include "widgets/workspace/editortabs.h"
#include "widgets/stateserver/stateserverpanel.h"
#include "workers/desk/folderfiles.h"
#include "workers/desk/survey.h"
#include "workers/live/examples.h"
#include "workers/live/windowstate.h"

#include <QApplication>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QSaveFile>
#include <QStandardPaths>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {
namespace {

// The Python program writes no applied.yaml, and a template can have a record of a storage without any run.
run::Target firstTarget(const QString &project)
{
    using namespace meta::file;
    const auto has = [&](QLatin1StringView file) { return QFileInfo::exists(project + u"/meta-state/"_s + file); };
    return has(applied) || has(instanceState) || (has(storageState) && has(meta::file::runs)) ? run::Target::Cloud : run::Target::Sandbox;
}

run::Target firstTarget(const QString &project, const live::WindowState &state)
{
    return !project.isEmpty() && state.isMadeForCloud(QDir(project).absolutePath()) ? run::Target::Cloud : firstTarget(project);
}

} // namespace

Controller::Controller(const QString &tree, const QStringList &overlays, const QString &settings, QObject *parent)
    : QObject(parent), m_overlays(overlays), m_store(settings.isEmpty() ? QString() : settings + "/settings.ini"_L1),
      m_stateFile(settings.isEmpty() ? QString() : settings + "/window.ini"_L1), m_openedEarly(openEarly(tree))
{
    m_window.workspace()->setSources([this](const QString &file) { return m_session.bytes(file); },
                        [this](const QString &file) { return m_session.diskBytes(file); });
    m_window.editPage()->secrets()->setSecrets([this](const QString &marker) { return m_session.openSecret(marker); },
                        [this](const QString &plain) { return m_session.sealSecret(plain); });
    m_window.workspace()->setTarget(firstTarget(tree, windowState()));
    m_runs.setMergeCheck([this] { return m_sharing.isMerging(); });
    connectSession();
    connectWindow();
    connectDesk();
    connectRunsPage();
    addStateServerTab();
    new SandboxPreview(&m_window);
    const InvocationFactory invoke = std::bind_front(&Controller::invocation, this);
    new SavedPlanController(m_window.editPage()->planOnSave(), invoke);
    m_prices = new PriceController(m_window.workspace(), invoke);
    connect(m_prices, &PriceController::spendingChanged, m_window.editPage()->costs(), &shell::CostView::setSpending);
    connect(m_prices, &PriceController::changed, this, [this](const cost::PriceBook &prices) {
        usePrices(prices);
        // A project that is being opened has begun its first validation with the previous prices.
        if (m_session.isOpen())
            m_session.judge();
        else
            connect(&m_session, &live::Session::opened, &m_session, &live::Session::judge, Qt::SingleShotConnection);
    });
    connect(&m_commands, &CommandLauncher::finished, this, [this] {
        Q_EMIT m_window.workspace()->rescanAsked();
        m_prices->readCache();
        m_window.overview()->schedule()->invalidate();
    });
    connect(m_window.workspace()->live(), &shell::LiveStatus::adviceDismissed, this, [this](const QStringList &keys) { windowState().setDismissedAdvice(m_session.root(), keys); });
    KeyController::serve(m_window.workspace());
    new StatusController(m_window.workspace(), m_window.overview(), invoke);
    connect(m_window.overview()->schedule(), &shell::StatusSchedule::backendsRead, &m_session, &live::Session::rescan);
    m_window.setRecent(windowState().recentTrees());
}

Controller::~Controller() = default;

void Controller::usePrices(const cost::PriceBook &prices)
{
    m_session.setPreparation([prices](const rules::Verdict &verdict, const QStringList &files, const std::shared_ptr<const void> &before) {
        return std::shared_ptr<const void>(shell::viewsOf(verdict, files, std::static_pointer_cast<const shell::Views>(before), prices));
    });
}

bool Controller::openEarly(const QString &tree)
{
    usePrices({});
    m_session.setSources(firstTarget(tree, windowState()) == run::Target::Sandbox, m_overlays);
    if (tree.isEmpty())
        return false;
    m_session.open(QDir(tree).absolutePath(), m_overlays);
    return true;
}

QString Controller::lastProject(const QString &settings)
{
    const QString root = live::WindowState(settings.isEmpty() ? QString() : settings + "/window.ini"_L1).openTree();
    return QFileInfo(root).isDir() ? root : QString();
}

live::WindowState Controller::windowState() const
{
    return live::WindowState(m_stateFile);
}

void Controller::show()
{
    m_window.show();
}

void Controller::open(const QString &path)
{
    if (m_session.isOpen())
        keepLayout();
    m_window.workspace()->setRunConfiguration({.target = firstTarget(path, windowState())});
    m_session.open(QDir(path).absolutePath(), m_overlays);
}

void Controller::connectSession()
{
    using live::Session;
    connect(&m_session, &Session::opened, this, [this](const QString &root) {
        m_window.workspace()->setProject(root, m_session.files(), std::exchange(m_overlays, {}));
        live::WindowState state = windowState();
        if (m_window.preferencesUi()->preferences().rememberTrees)
            state.addRecentTree(root);
        state.setOpenTree(m_window.preferencesUi()->preferences().rememberTrees ? root : QString());
        m_window.workspace()->project()->isDeployedInCloud = firstTarget(root) == run::Target::Cloud;
        for (const auto &[name, stored] : state.runConfigurations(root).asKeyValueRange())
            m_window.workspace()->project()->namedRuns.insert(name, run::RunConfiguration::fromStored(stored.toMap()));
        m_window.workspace()->live()->setDismissed(state.dismissedAdvice(root));
        m_window.setRecent(state.recentTrees());
        m_window.restoreLayout(state.layout(root));
        m_treeRoot = root;
        m_surveyedProfiles.reset();
    });
    connect(&m_session, &Session::openFailed, this,
            [this](const QString &message) { m_window.workspace()->showMessage(look::MessageBar::Kind::Error, message, {m_window.actions()->action(u"file.new"_s)}); });
    const shell::FilePrompts *prompts = m_window.editPage()->prompts();
    connect(&m_session, &Session::folderMissing, prompts, &shell::FilePrompts::folderMissing);
    connect(prompts, &shell::FilePrompts::locateAsked, this, [this] {
        if (const QString folder = m_window.askFolder(tr("Where is the project now?")); !folder.isEmpty())
            m_session.relocate(QDir(folder).absolutePath());
    });
    connect(&m_session, &Session::relocated, this, [this](const QString &problem) {
        if (!problem.isEmpty())
            return m_window.workspace()->showMessage(look::MessageBar::Kind::Error, problem);
        m_window.workspace()->message(shell::Topic::Folder)->dismiss();
        m_window.workspace()->message(shell::Topic::Reply)->dismiss();
        m_window.workspace()->setRoot(m_treeRoot = m_session.root());
    });
    connect(&m_session, &Session::closed, this, [this] {
        m_window.workspace()->setProject({}, {});
        treeIsClosed(std::exchange(m_treeRoot, {}));
    });
    connect(&m_session, &Session::filesChanged, this, [this] { m_window.workspace()->setFiles(m_session.files()); });
    connect(&m_session, &Session::busyChanged, m_window.statusLine(), &shell::StatusLine::setBusy);
    connect(&m_session, &Session::verdictReady, this, [this](const rules::VerdictPtr &verdict) {
        m_window.workspace()->setVerdict(verdict, verdict->number == m_session.wanted(),
                            std::static_pointer_cast<const shell::Views>(m_session.prepared()));
        // The base images' Packer files belong in the preview, although no plan includes their lifecycle.
        if (const auto &project = verdict->loaded.configuration) {
            QList<lifecycle::Lifecycle> shown = m_session.lifecycles();
            shown.removeAll(lifecycle::Lifecycle::BaseImage);
            if (project->settings.config.bakeImages)
                shown.insert(std::ranges::lower_bound(shown, lifecycle::Lifecycle::BaseImage), lifecycle::Lifecycle::BaseImage);
            m_session.setLifecycles(shown);
        }
        // Once the tree is known: what it needs of this computer.
        QStringList profiles;
        for (const model::AwsRuntime *runtime : configuration() ? config::awsRuntimes(*configuration()) : QList<const model::AwsRuntime *>())
            profiles.append(runtime->credentials.profileName);
        if (!m_surveyedProfiles || (!profiles.isEmpty() && profiles != *m_surveyedProfiles)) {
            m_surveyedProfiles = profiles;
            survey();
        }
    });
    connect(&m_session, &Session::modifiedChanged, m_window.workspace(), &shell::Workspace::setModified);
    connect(&m_session, &Session::reloaded, m_window.workspace(), &shell::Workspace::fileReloaded);
    connect(&m_session, &Session::changedOnDisk, m_window.editPage()->prompts(), &shell::FilePrompts::fileChangedOnDisk);
    connect(&m_session, &Session::recoveryConflict, m_window.editPage()->prompts(), &shell::FilePrompts::recoveryConflict);
    connect(&m_session, &Session::conflict, m_window.editPage()->prompts(), &shell::FilePrompts::fileConflict);
    connect(&m_session, &Session::saveFailed, m_window.editPage()->prompts(), &shell::FilePrompts::fileNotSaved);
    connect(&m_session, &Session::saved, this, [this](const QString &file) {
        m_window.editPage()->prompts()->fileSaved(file, m_session.diskBytes(file));
        m_window.editPage()->planOnSave()->fileSaved();
        m_sharing.refreshSoon();
    });
    connect(&m_session, &Session::recoveredFound, this, [this](const QList<live::Recovered> &found) {
        QStringList files;
        for (const live::Recovered &one : found)
            files.append(one.file);
        m_window.editPage()->prompts()->offerRecovered(files);
    });
}

void Controller::connectWindow()
{
    using shell::MainWindow;
    connect(&m_window, &MainWindow::openAsked, this, [this](const QString &path) { leaveProject([this, path] { open(path); }); });
    connect(m_window.actions()->action(u"file.close-tree"_s), &QAction::triggered, this, [this] {
        leaveProject([this] {
            keepLayout();
            windowState().setOpenTree({});
            m_session.close();
        });
    });
    connect(m_window.actions()->action(u"file.sandbox"_s), &QAction::triggered, this, &Controller::openTrialProject);
    connect(m_window.actions()->action(u"file.new"_s), &QAction::triggered, this, [this] {
        auto *wizard = new shell::ProjectWizard(&m_window);
        connectWizard(wizard);
        wizard->open();
    });
    connect(m_window.account(), &shell::AccountGuide::wizardOpened, this, &Controller::connectWizard);
    connect(m_window.actions()->action(u"file.stateless"_s), &QAction::triggered, this, &Controller::showTerraformFolder);
    constexpr int layoutPauseMs = 1000;
    m_layoutTimer.setSingleShot(true);
    m_layoutTimer.setInterval(layoutPauseMs);
    connect(m_window.tabs(), &shell::EditorTabs::currentFileChanged, &m_layoutTimer, qOverload<>(&QTimer::start));
    connect(&m_layoutTimer, &QTimer::timeout, this, [this] {
        if (m_session.isOpen() && m_session.root() == m_treeRoot)
            keepLayout();
    });
    connect(m_window.tabs(), &shell::EditorTabs::edited, this, [this](const QString &file, const QByteArray &bytes) {
        const quint64 before = m_session.wanted();
        m_session.setBuffer(file, bytes);
        // The window waits for a validation even after an edit that was undone at once.
        if (m_session.wanted() == before)
            m_session.judge();
    });
    connect(m_window.workspace(), &shell::Workspace::saveAsked, &m_session, &live::Session::save);
    connect(m_window.workspace(), &shell::Workspace::saveAllAsked, &m_session, &live::Session::saveAll);
    connect(m_window.workspace(), &shell::Workspace::reloadAsked, &m_session, &live::Session::reload);
    connect(m_window.editPage()->prompts(), &shell::FilePrompts::recoverAsked, this, [this](bool restore) {
        if (restore)
            m_session.restoreRecovered();
        else
            m_session.discardRecovered();
    });
    connect(m_window.workspace(), &shell::Workspace::diskAccepted, &m_session, &live::Session::acceptDisk);
    connect(m_window.actions()->action(u"tools.validate"_s), &QAction::triggered, &m_session, &live::Session::judge);
    connect(m_window.workspace(), &shell::Workspace::rescanAsked, &m_session, &live::Session::rescan);
    connect(m_window.workspace(), &shell::Workspace::saveBytesAsked, this, &Controller::saveBytes);
    connect(m_window.editPage()->preview(), &preview::PreviewView::moduleAsked, &m_session, &live::Session::readModule);
    connect(&m_session, &live::Session::moduleRead, m_window.editPage()->preview(), &preview::PreviewView::setModule);
    connect(&m_window, &MainWindow::finishAndCloseAsked, this, &Controller::closeAfterRun);
    connect(&m_window, &MainWindow::closing, this, [this] {
        if (m_session.isOpen())
            keepLayout();
        Q_EMIT closed();
    });
}

void Controller::connectWizard(shell::ProjectWizard *wizard)
{
    auto *controller = new WizardController(wizard, commandLine());
    connect(controller, &WizardController::created, this, [this](const QString &directory, bool hasProfile) {
        windowState().setMadeForCloud(QDir(directory).absolutePath(), hasProfile);
        leaveProject([this, directory] {
            open(directory);
            connect(&m_session, &live::Session::opened, this, [workspace = m_window.workspace()] {
                workspace->message(shell::Topic::Guide)->showMessage(look::MessageBar::Kind::Ok, tr("The project is ready. Add what your team needs, and then review and apply it."),
                                                   {workspace->action(u"project.add-users"_s), workspace->action(u"project.add-instances"_s), workspace->action(u"project.add-storages"_s)});
            }, Qt::SingleShotConnection);
        });
    }, Qt::QueuedConnection);
    connect(wizard, &shell::ProjectWizard::signInAsked, m_window.actions()->action(u"command.sign-in"_s), &QAction::trigger);
    connect(&m_commands, &CommandLauncher::finished, controller, &WizardController::readProfiles);
}

void Controller::connectRunsPage()
{
    shell::Workspace *workspace = m_window.workspace();
    connect(workspace, &shell::Workspace::runConfigurationChanged, this, [this, workspace] {
        m_session.setSources(isSandbox(), overlays());
        m_session.setScope(workspace->runConfiguration().options());
    });
    connect(workspace, &shell::Workspace::namedRunsChanged, this, [this, workspace] {
        QVariantMap stored;
        for (const auto &[name, named] : workspace->project()->namedRuns.asKeyValueRange())
            stored.insert(name, named.stored());
        windowState().setRunConfigurations(workspace->root(), stored);
    });
    workspace->readFolder = desk::folderFiles;
}

void Controller::addStateServerTab()
{
    auto *panel = new stateserver::StateServerPanel;
    new stateserver::StateServerController(panel);
    const int index = m_window.overview()->addTab(panel, tr("State server"));
    QTabWidget *tabs = m_window.overview();
    connect(m_window.workspace(), &shell::Workspace::verdictChanged, tabs, [this, tabs, index] {
        const auto isServer = [](const config::BuilderPtr &backend) { return dynamic_cast<const model::HttpBackend *>(backend.get()) != nullptr; };
        if (configuration())
            tabs->setTabVisible(index, tabs->currentIndex() == index || std::ranges::any_of(configuration()->builders.value(config::BuilderClass::StateBackend), isServer));
    });
    connect(m_window.actions()->action(u"tools.state-server"_s), &QAction::triggered, tabs, [this, tabs, index] {
        if (!m_session.isOpen())
            return showServerWindow();
        m_window.actions()->action(u"view.state"_s)->trigger();
        tabs->setTabVisible(index, true);
        tabs->setCurrentIndex(index);
    });
    connect(m_window.overview(), &QTabWidget::currentChanged, this, [this, panel, index](int shown) {
        if (shown != index || !configuration())
            return;
        for (const config::BuilderPtr &backend : configuration()->builders.value(config::BuilderClass::StateBackend)) {
            if (const auto *http = dynamic_cast<const model::HttpBackend *>(backend.get()))
                return panel->suggestServer(http->address, http->username);
        }
    });
}

void Controller::showServerWindow()
{
    if (!m_serverWindow) {
        m_serverWindow = stateserver::makeServerWindow();
        connect(&m_window, &shell::MainWindow::closing, m_serverWindow.get(), &QWidget::close);
    }
    m_serverWindow->showNormal();
    m_serverWindow->raise();
    m_serverWindow->activateWindow();
}

void Controller::showTerraformFolder()
{
    if (!m_stateless) {
        m_stateless = std::make_unique<StatelessController>(StatelessController::Context{
            [this] { return commandLine(); }, [this] { return m_window.preferencesUi()->preferences(); }, m_stateFile});
        stateless::FolderWindow *created = m_stateless->window();
        const shell::Workspace *workspace = m_window.workspace();
        const auto offerSandbox = [created, workspace] { created->form()->setProject(workspace->root()); };
        offerSandbox();
        connect(workspace, &shell::Workspace::projectChanged, created, offerSandbox);
        connect(created->logPanel(), &log::LogPanel::saveAsked, this, &Controller::saveBytes);
        connect(created->review(), &run::ReviewPanel::saveAsked, this, &Controller::saveBytes);
        connect(m_window.preferencesUi(), &shell::PreferencesUi::forgetAsked, m_stateless.get(), &StatelessController::loadFolders);
        // During an apply the window stays open, and because it has no parent, Studio keeps running.
        connect(&m_window, &shell::MainWindow::closing, created, &QWidget::close);
    }
    stateless::FolderWindow *shown = m_stateless->window();
    if (shown->isHidden() && m_session.isOpen() && isSandbox())
        shown->form()->selectSandbox();
    shown->setWindowState(shown->windowState() & ~Qt::WindowMinimized);
    shown->show();
    shown->raise();
    shown->activateWindow();
}

QStringList Controller::overlays() const
{
    return m_overlays + m_window.workspace()->runConfiguration().overlays;
}

bool Controller::isSandbox() const
{
    return m_window.workspace()->target() == run::Target::Sandbox;
}

QString Controller::commandLine() const
{
    return m_commandLine.isEmpty() ? live::findCommandLine() : m_commandLine;
}

Invocation Controller::projectInvocation() const
{
    QStringList arguments{u"--root-dir"_s, m_session.root()};
    for (const QString &overlay : overlays())
        arguments << u"--overlay"_s << overlay;
    return {commandLine(), arguments, m_session.root(), m_window.preferencesUi()->preferences()};
}

Invocation Controller::invocation(const QStringList &command) const
{
    Invocation made = projectInvocation();
    made.arguments << command << u"--target"_s << run::targetName(m_window.workspace()->target());
    return made;
}

void Controller::leaveProject(const std::function<void()> &leave)
{
    if (m_runs.isActive() || (m_stateless && m_stateless->isUsingSandbox())) {
        m_window.workspace()->showMessage(look::MessageBar::Kind::Warning, tr("A run is active. Stop it, or wait for it to finish, before you leave this project."));
        return;
    }
    if (!m_window.workspace()->commitEdits())
        return;
    const QStringList unsaved = m_session.modifiedFiles();
    const shell::CloseAnswer answer = unsaved.isEmpty() ? shell::CloseAnswer::Discard : m_window.askClose({unsaved, false});
    if (answer == shell::CloseAnswer::Discard) {
        leave();
    } else if (answer == shell::CloseAnswer::SaveAndClose) {
        m_saving.saveThen(leave);
    }
}

void Controller::openTrialProject()
{
    const QString trial = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation) + "/csis-lab"_L1;
    if (!QDir(trial).isEmpty())
        Q_EMIT m_window.openAsked(trial);
    else if (const Result<QString> made = live::copyExample(live::findExamples(), u"lab"_s, trial))
        leaveProject([this, path = *made] { open(path); });
    else
        m_window.workspace()->showMessage(look::MessageBar::Kind::Error, made.error().message);
}

void Controller::saveBytes(const QString &name, const QByteArray &bytes)
{
    const QString path = QFileDialog::getSaveFileName(&m_window, tr("Save as"), name);
    if (path.isEmpty())
        return;
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() || !file.commit())
        m_window.workspace()->showMessage(look::MessageBar::Kind::Error, tr("%1 was not saved: %2").arg(path, file.errorString()));
}

void Controller::keepLayout()
{
    if (m_window.preferencesUi()->preferences().rememberLayout)
        windowState().setLayout(m_session.root(), m_window.layoutState());
}

void Controller::closeAfterRun(bool save, bool stopsRun)
{
    const auto close = [this] { m_window.closeNow(); };
    m_runs.afterRun(stopsRun, [this, save, stopsRun, close] {
        shell::Workspace *workspace = m_window.workspace();
        workspace->message(shell::Topic::Closing)->dismiss();
        if (!stopsRun && m_window.runsPage()->current()->state().exitCode != 0)
            workspace->showMessage(look::MessageBar::Kind::Warning, tr("Studio stays open, because the run did not succeed."));
        else if (!workspace->commitEdits() || QApplication::activeModalWidget())
            workspace->showMessage(look::MessageBar::Kind::Info, tr("Studio stays open, because a dialog was open when the run finished."));
        else
            save ? m_saving.saveThen(close) : close();
    });
    if (stopsRun || !m_runs.isActive())
        return;
    auto *stay = new QAction(tr("Stay open"), this);
    connect(stay, &QAction::triggered, this, [this] {
        m_runs.cancelAfterRun();
        m_window.workspace()->message(shell::Topic::Closing)->dismiss();
    });
    m_window.workspace()->message(shell::Topic::Closing)->showMessage(look::MessageBar::Kind::Info, tr("Studio saves and closes when the run has finished."), {stay}, false);
}

} // namespace csis::studio

#include "moc_controller.cpp"
