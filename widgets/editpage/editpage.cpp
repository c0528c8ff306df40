// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/editpage.h"

#include "core/base/result.h"
#include "core/config/singlefileloader.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editorview.h"
#include "widgets/editpage/changemarks.h"
#include "widgets/editpage/contexthelp.h"
#include "widgets/editpage/deletedfiles.h"
#include "widgets/editpage/editoractions.h"
#include "widgets/editpage/formbinding.h"
#include "widgets/editpage/linehints.h"
#include "widgets/editpage/quickfixes.h"
#include "widgets/editpage/rootpanel.h"
#include "widgets/forms/fieldeditor.h"
#include "widgets/look/messagebar.h"
#include "widgets/operations/userremovalsheet.h"
#include "widgets/workspace/actions.h"
#include "widgets/workspace/editortabs.h"

#include <QAction>
#include <QHBoxLayout>
#include <QKeyCombination>
#include <QKeySequence>
#include <QMap>
#include <QMenu>
#include <QResizeEvent>
#include <QSet>
#include <QSplitter>
#include <QTabWidget>

#include <algorithm>
#include <functional>
#include <QToolButton>
#include <ranges>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

bool isOnDemand(const QString &dock)
{
    return dock == "search"_L1 || dock == "references"_L1 || dock == "help"_L1 || dock == "problems"_L1 ||
           dock == "log"_L1 || dock == "history"_L1;
}

// Qt's own close button takes no focus, and is hardly visible in the dark theme.
QWidget *closableTitleBar(QDockWidget *dock)
{
    auto *bar = new QWidget(dock);
    auto *title = new QLabel(dock->accessibleName());
    title->setFont(look::Look::heading(dock->font()));
    QToolButton *close = forms::toolButton(u"close"_s, EditPage::tr("Close %1").arg(title->text()), bar);
    QObject::connect(close, &QToolButton::clicked, dock, &QWidget::close);
    auto *row = new QHBoxLayout(bar);
    row->setContentsMargins(look::spaceSmall, 0, 0, 0);
    row->addWidget(title, 1);
    row->addWidget(close);
    return bar;
}

QHash<QString, bool> lastGateResults(const Workspace &workspace)
{
    QHash<QString, bool> hasPassed;
    for (const desk::PastRun &run : workspace.project()->runs | std::views::reverse) {
        if (run.target != run::targetName(workspace.target()))
            continue;
        for (const auto &[root, result] : run.gates.asKeyValueRange()) {
            if (result == gate::outcomeName(gate::Outcome::NotEvaluated))
                hasPassed.remove(root);
            else
                hasPassed.insert(root, result == gate::outcomeName(gate::Outcome::Passed));
        }
    }
    return hasPassed;
}

} // namespace

EditPage::EditPage(Workspace *workspace, ItemOperations *items, QWidget *history)
    : m_workspace(workspace), m_items(items), m_navigator(new Navigator(workspace, m_references)),
      m_secrets(new SecretEditing(workspace)), m_prompts(new FilePrompts(workspace))
{
    setWindowFlags(Qt::Widget);
    setDockOptions(AllowNestedDocks | AllowTabbedDocks | GroupedDragging);
    setDocumentMode(true);
    setCentralWidget(workspace->tabs());
    m_logPanel->setDocument(workspace->log(), tr("Studio messages"));
    new EditorActions(workspace);
    new ContextHelp(workspace, this);
    new ChangeMarks(workspace);
    new LineHints(workspace);
    m_hcl = new HclPanel(workspace, m_preview);
    makeDocks(history);
    makeActions();
    connectViews();
    connectOutline();
    connectRefresh();
    m_defaultLayout = saveState();
}

EditPage::~EditPage()
{
    // Deleting one dock brings the next to the front.
    for (const QDockWidget *one : std::as_const(m_docks))
        one->disconnect(this);
}

QDockWidget *EditPage::dock(const QString &id, const QString &title, QWidget *view, Qt::DockWidgetArea area)
{
    auto *made = new QDockWidget(title, this);
    made->setObjectName(id);
    made->setWidget(view);
    made->setAccessibleName(title);
    addDockWidget(area, made);
    m_docks.append(made);
    // A tab is title enough for the docks that stay open. A floating one gets the system's title bar.
    const auto setTitleBar = [made, isClosable = isOnDemand(id)](bool isFloating) {
        if (QWidget *old = made->titleBarWidget())
            old->deleteLater();
        made->setTitleBarWidget(isFloating   ? nullptr
                                : isClosable ? closableTitleBar(made)
                                             : new QWidget(made));
    };
    setTitleBar(false);
    connect(made, &QDockWidget::topLevelChanged, made, setTitleBar);
    return made;
}

QWidget *EditPage::makeEffectPanel()
{
    m_costs = new CostView(
        m_workspace->actions()->add(u"tools.prices"_s, u"refresh"_s, tr("Update prices"), {}, {}));
    connect(m_costs, &CostView::itemActivated, m_workspace, &Workspace::showItem);
    auto *panel = new QSplitter(Qt::Vertical);
    panel->addWidget(m_effect);
    panel->addWidget(m_planOnSave->view());
    panel->addWidget(m_costs);
    panel->setSizes({300, 150, 250});
    panel->setFocusProxy(m_effect);
    return panel;
}

void EditPage::makeDocks(QWidget *historyView)
{
    resize(1212, 720); // the dock sizes below need a page of the usual size
    m_outline->setMinimumWidth(170);
    setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    setTabPosition(Qt::RightDockWidgetArea, QTabWidget::North);
    // This is the order of their shortcuts.
    QDockWidget *outline = dock(u"outline"_s, tr("Outline"), m_outline, Qt::LeftDockWidgetArea);
    QDockWidget *form = dock(u"item"_s, tr("Form"), m_form, Qt::RightDockWidgetArea);
    QDockWidget *hcl = dock(u"preview"_s, tr("HCL"), m_hcl, Qt::RightDockWidgetArea);
    QDockWidget *changes = dock(u"effect"_s, tr("Changes"), makeEffectPanel(), Qt::RightDockWidgetArea);
    QDockWidget *problems = dock(u"problems"_s, tr("Problems"), m_problems, Qt::BottomDockWidgetArea);
    QDockWidget *log = dock(u"log"_s, tr("Log"), m_logPanel, Qt::BottomDockWidgetArea);
    QDockWidget *find = dock(u"search"_s, tr("Find"), m_find, Qt::BottomDockWidgetArea);
    QDockWidget *references = dock(u"references"_s, tr("References"), m_references, Qt::BottomDockWidgetArea);
    QDockWidget *help = dock(u"help"_s, tr("Help"), m_help, Qt::RightDockWidgetArea);
    QDockWidget *history = dock(u"history"_s, tr("History"), historyView, Qt::RightDockWidgetArea);
    for (QDockWidget *next : {form, changes, history, help})
        tabifyDockWidget(hcl, next);
    for (QDockWidget *next : {log, find, references})
        tabifyDockWidget(problems, next);
    resizeDocks({outline, hcl}, {210, 495}, Qt::Horizontal);
    resizeDocks({problems}, {200}, Qt::Vertical);
    for (QDockWidget *asked : std::as_const(m_docks)) {
        if (isOnDemand(asked->objectName()))
            asked->hide();
    }
    hcl->raise();
    connect(changes, &QDockWidget::visibilityChanged, m_planOnSave, &PlanOnSave::startIfDue,
            Qt::QueuedConnection);
    connect(history, &QDockWidget::visibilityChanged, this,
            [this] { m_workspace->refresher()->mark(u"history"_s); });
    connect(hcl, &QDockWidget::visibilityChanged, this,
            [this] { m_workspace->refresher()->mark(u"files"_s); });
    connect(m_hcl, &HclPanel::allFilesOpened, this, [this] {
        refreshPreview();
        // Only one of these is listed, depending on whether the sandbox's copies have been read yet.
        m_preview->showFile(m_hcl->path());
        m_preview->showFile(m_workspace->targetDirectory() + m_hcl->path());
    });
}

bool EditPage::showsAllFiles() const
{
    return m_preview->isVisible() && isInView(m_hcl->parentWidget());
}

void EditPage::restoreDocks(const QByteArray &state)
{
    restoreState(state);
    findChild<QDockWidget *>(u"history"_s)->hide(); // older layouts have it as a permanent tab
}

// The YAML and the panel beside it get the same width.
void EditPage::resizeEvent(QResizeEvent *event)
{
    QMainWindow::resizeEvent(event);
    if (event->oldSize().width() == width())
        return;
    const int outline = std::max(m_outline->minimumWidth(), width() * 17 / 100);
    for (QDockWidget *panel : std::as_const(m_docks)) {
        if (dockWidgetArea(panel) == Qt::RightDockWidgetArea && !panel->isHidden())
            resizeDocks({m_docks.first(), panel}, {outline, ((width() - outline) / 2) - look::spaceSmall},
                        Qt::Horizontal);
    }
}

void EditPage::makeActions()
{
    Actions *actions = m_workspace->actions();
    actions->add(u"edit.find"_s, u"search"_s, tr("&Find"), {QKeySequence(Qt::CTRL | Qt::Key_F)}, [this] {
        if (!isVisible())
            return;
        if (m_logPanel->isAncestorOf(focusWidget()))
            m_logPanel->focusFind();
        else if (editor::EditorView *shown = m_workspace->tabs()->currentView())
            shown->showFind();
    });
    actions->add(u"edit.rename"_s, u"rename"_s, tr("Re&name item…"), {QKeySequence(Qt::Key_F2)}, [this] {
        if (isVisible() && !currentItem().name.isEmpty())
            m_items->startRename(currentItem());
    });
    actions->add(u"edit.find-tree"_s, u"search"_s, tr("Find in projec&t"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F)}, [this] {
                     const editor::EditorView *shown = m_workspace->tabs()->currentView();
                     showDock(u"search"_s);
                     m_find->start(shown ? shown->editor()->textCursor().selectedText() : QString());
                 });
    actions->add(u"edit.fix"_s, u"fix"_s, tr("Fi&x…"), {QKeySequence(Qt::CTRL | Qt::Key_Period)}, [this] {
        if (m_problems->isAncestorOf(focusWidget()))
            m_problems->showFixes();
        else if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            shown->editor()->showFixes();
    });
    actions->add(u"go.references"_s, {}, tr("&References"), {QKeySequence(Qt::SHIFT | Qt::Key_F12)}, [this] {
        if (m_outline->isAncestorOf(focusWidget())) {
            if (const model::ItemRef chosen = m_outline->currentItem(); !chosen.name.isEmpty())
                m_navigator->showMentions(chosen);
            return;
        }
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            Q_EMIT m_workspace->tabs()->referencesAsked(m_workspace->tabs()->currentFile(),
                                                        shown->editor()->caretLine(),
                                                        shown->editor()->caretColumn());
    });
    const QHash<QString, QString> icons{{u"item"_s, u"eye"_s}, {u"history"_s, u"runs"_s}};
    int number = 1;
    for (QDockWidget *dock : std::as_const(m_docks)) {
        QList<QKeySequence> keys;
        if (number <= 9)
            keys.append(QKeySequence(QKeyCombination(Qt::ALT, Qt::Key(Qt::Key_0 + number))));
        ++number;
        actions->add(u"view."_s + dock->objectName(), icons.value(dock->objectName(), dock->objectName()),
                     dock->windowTitle(), keys, [this, id = dock->objectName()] {
                         if (id == "preview"_L1)
                             m_hcl->showAllFiles(false);
                         showDock(id);
                         if (id == "help"_L1 && m_help->text().trimmed().isEmpty())
                             m_help->showWindow(m_workspace->actions()->all());
                     });
    }
    actions->add(u"view.files"_s, u"folder"_s, tr("All files"), {}, [this] {
        showDock(u"preview"_s);
        m_hcl->showAllFiles(true);
        m_preview->setFocus();
    });
    actions->add(u"view.editor"_s, {}, tr("Editor"), {QKeySequence(Qt::CTRL | Qt::Key_0)}, [this] {
        Q_EMIT m_workspace->editorNeeded();
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            shown->editor()->setFocus();
        else
            m_workspace->tabs()->setFocus();
    });
    actions->add(u"view.next"_s, {}, tr("Next view"), {QKeySequence(Qt::Key_F6)}, [this] { nextDock(); });
    actions->add(u"view.reset"_s, u"reset"_s, tr("Reset layout"), {}, [this] { resetLayout(); });
}

void EditPage::connectViews()
{
    const EditorTabs *tabs = m_workspace->tabs();
    connect(m_workspace, &Workspace::projectChanged, this, &EditPage::clear);
    connect(m_workspace, &Workspace::verdictChanged, this,
            [this, problems = findChild<QDockWidget *>(u"problems"_s)] {
                const qsizetype count = m_workspace->latest()->allProblems().size();
                problems->setWindowTitle(count > 0 ? tr("Problems %1").arg(count) : tr("Problems"));
                if (std::exchange(m_justOpened, false))
                    showFirstItem();
            });
    connect(m_workspace->selection(), &Selection::changed, this, [this] {
        for (const QString &view : {u"hcl"_s, u"form"_s, u"outline-follow"_s, u"history"_s})
            m_workspace->refresher()->mark(view);
    });
    connect(tabs, &EditorTabs::renameAsked, m_workspace->action(u"edit.rename"_s), &QAction::trigger);
    connect(m_problems, &problems::ProblemView::jump, m_workspace, &Workspace::jump);
    connect(m_effect, &EffectView::jump, m_workspace, &Workspace::showSource);
    connect(m_preview, &preview::PreviewView::sourceAsked, this,
            [this](const model::ItemRef &item, const QString &key) {
                if (m_workspace->verdict() && m_workspace->verdict()->loaded.configuration)
                    m_workspace->showSource(m_workspace->verdict()->loaded.configuration->locate(item, key));
            });
    connect(m_preview, &preview::PreviewView::saveAsked, m_workspace, &Workspace::saveBytesAsked);
    connect(m_workspace, &Workspace::rescanAsked, m_preview, &preview::PreviewView::rereadModules);
    connect(m_logPanel, &log::LogPanel::saveAsked, m_workspace, &Workspace::saveBytesAsked);
    connect(m_find, &FindView::searchAsked, m_workspace->tabs(), &EditorTabs::flush);
    connect(m_find, &FindView::replaceAsked, this, &EditPage::replaceInTree);
    connect(m_find, &FindView::jump, m_workspace, &Workspace::jump);
    connect(m_navigator, &Navigator::referencesFound, this, [this] { showDock(u"references"_s); });
}

void EditPage::connectOutline()
{
    using outline::OutlineView;
    using outline::Target;
    connect(m_outline, &OutlineView::addAsked, m_items, &ItemOperations::startAdd);
    connect(m_outline, &OutlineView::renameAsked, this,
            [this](const Target &target) { m_items->startRename(target.item); });
    const auto removalOfSeveral = [this](const Target &target) {
        const QList<model::ItemRef> selected = m_outline->selectedItems();
        return selected.size() > 1 && selected.contains(target.item)
                   ? UserRemovalSheet::entries(m_workspace, selected)
                   : QList<PaletteEntry>();
    };
    connect(m_outline, &OutlineView::deleteAsked, this, [this, removalOfSeveral](const Target &target) {
        const QList<PaletteEntry> several = removalOfSeveral(target);
        several.isEmpty() ? m_items->startDelete(target.item) : several.first().run();
    });
    connect(m_outline, &OutlineView::moveAsked, this,
            [this](const Target &target, const QString &file) { m_items->startMove(target.item, file); });
    connect(m_outline, &OutlineView::referencesAsked, this,
            [this](const Target &target) { m_navigator->showMentions(target.item); });
    const auto open = [this](const Target &target, bool takesFocus) {
        const auto project = m_workspace->configuration();
        if (!project || !project->item(target.item)) {
            m_workspace->tabs()->jump({target.file, {target.place, target.place}}, takesFocus);
            m_workspace->selection()->followCursor();
        } else if (takesFocus) {
            m_workspace->showItem(target.item);
        } else {
            m_workspace->selection()->select(target.item);
        }
    };
    connect(m_outline, &OutlineView::jump, this, [open](const Target &target) { open(target, true); });
    connect(m_outline, &OutlineView::selected, this, [open](const Target &target) { open(target, false); });
    connect(m_outline, &OutlineView::menuOpening, this,
            [this, removalOfSeveral](QMenu *menu, const Target &target) {
                const QList<PaletteEntry> several = removalOfSeveral(target);
                addToMenu(menu, several.isEmpty() ? RootPanel::actionsFor(m_workspace, target.item) +
                                                        m_workspace->itemActions(target.item)
                                                  : several);
            });
}

void EditPage::connectRefresh()
{
    auto *binding = new FormBinding(m_workspace, m_form);
    connect(binding, &FormBinding::renameAsked, m_items, &ItemOperations::startRename);
    connect(m_workspace, &Workspace::fieldNeeded, this, [this, binding](const QString &key) {
        findChild<QDockWidget *>(u"item"_s)->raise();
        binding->refreshForm();
        m_form->focusField(key);
    });
    new DeletedFiles(m_workspace);
    auto *editorFixes = new QuickFixes(m_workspace);
    auto *listFixes = new QuickFixes(m_workspace);
    m_workspace->tabs()->setFixSource(editorFixes->source());
    m_problems->setFixSource(listFixes->source());
    connect(m_workspace->tabs(), &EditorTabs::fixChosen, editorFixes, &QuickFixes::apply);
    connect(m_problems, &problems::ProblemView::fixChosen, listFixes, &QuickFixes::apply);
    const auto add = [this](const QString &id, const QString &dock, std::function<void()> refresh) {
        m_workspace->refresher()->add(id, dock.isEmpty() ? nullptr : findChild<QDockWidget *>(dock),
                                      std::move(refresh));
    };
    // These views mark errors, which would flash while a line is half typed.
    const auto addCalm = [this, add](const QString &id, const QString &dock,
                                     const std::function<void()> &refresh) {
        add(id, dock, [this, refresh] {
            if (!m_workspace->holdsErrors())
                refresh();
        });
    };
    add(u"marks"_s, {}, [this, editorFixes] {
        editorFixes->setVerdict(m_workspace->latest());
        if (m_workspace->latest())
            m_workspace->tabs()->setDiagnostics(
                std::make_shared<const QList<Diagnostic>>(m_workspace->latest()->allProblems()));
    });
    addCalm(u"problems"_s, u"problems"_s, [this, listFixes] {
        listFixes->setVerdict(m_workspace->latest());
        m_problems->setDiagnostics(m_workspace->latest() ? m_workspace->latest()->allProblems()
                                                         : QList<Diagnostic>());
    });
    add(u"hcl"_s, u"preview"_s, [this] { m_hcl->refresh(); });
    addCalm(u"files"_s, u"preview"_s, [this] { refreshPreview(); });
    addCalm(u"form"_s, u"item"_s, [binding] { binding->refreshForm(); });
    addCalm(u"outline"_s, u"outline"_s, [this] {
        if (m_workspace->views())
            m_outline->model()->setRows({m_workspace->views(), m_workspace->views()->outline.get()});
        if (m_workspace->latest())
            m_outline->model()->setOverlayProblems(m_workspace->latest()->overlayProblems);
        if (const auto project = m_workspace->configuration())
            m_outline->setSingleFile(project->isSingleFile);
    });
    add(u"unsaved"_s, u"outline"_s, [this] {
        m_outline->model()->setUnsaved(
            QSet<QString>(m_workspace->unsaved().cbegin(), m_workspace->unsaved().cend()));
    });
    add(u"gates"_s, u"outline"_s,
        [this] { m_outline->model()->setGateResults(lastGateResults(*m_workspace)); });
    add(u"outline-follow"_s, u"outline"_s, [this] { m_outline->follow(m_workspace->selection()->item()); });
    addCalm(u"effect"_s, u"effect"_s, [this] {
        if (m_workspace->views())
            m_effect->setEffects(m_workspace->views()->effects);
    });

    add(u"cost"_s, u"effect"_s, [this] {
        if (m_workspace->views())
            m_costs->setEstimate(m_workspace->views()->cost);
    });
    add(u"find"_s, u"search"_s, [this] { m_find->textsChanged(); });
}

model::ItemRef EditPage::currentItem() const
{
    return m_outline->isAncestorOf(focusWidget()) ? m_outline->currentItem()
                                                  : m_workspace->selection()->item();
}

void EditPage::clear()
{
    m_justOpened = true;
    m_outline->setContent({nullptr, m_workspace->files(), {}, {}, {}, {}, {}});
    m_form->setContent({});
    m_preview->clear();
    m_hcl->refresh();
    m_effect->clear();
    m_costs->setEstimate({});
    m_problems->clear();
    m_find->clear();
    m_references->clear();
}

void EditPage::showDock(const QString &id)
{
    auto *dock = findChild<QDockWidget *>(id);
    if (!dock)
        return;
    Q_EMIT m_workspace->editorNeeded();
    dock->show();
    dock->raise();

    if (!dock->widget()->isAncestorOf(focusWidget()))
        dock->widget()->setFocus();
}

void EditPage::nextDock()
{
    // Reading order: outline, editor, then the front dock of each group.
    QList<QWidget *> stops;
    for (QDockWidget *dock : std::as_const(m_docks)) {
        if (isInView(dock))
            stops.append(dock->widget());
        if (dock->objectName() == "outline"_L1)
            stops.append(m_workspace->tabs()->currentView()
                             ? static_cast<QWidget *>(m_workspace->tabs()->currentView()->editor())
                             : m_workspace->tabs());
    }
    const QWidget *focus = focusWidget();
    qsizetype now = -1;
    for (qsizetype i = 0; i < stops.size(); ++i) {
        if (focus && (stops.at(i) == focus || stops.at(i)->isAncestorOf(focus)))
            now = i;
    }
    if (!stops.isEmpty())
        stops.at((now + 1) % stops.size())->setFocus();
}

void EditPage::resetLayout()
{
    restoreState(m_defaultLayout);
    for (QDockWidget *dock : std::as_const(m_docks))
        dock->setVisible(!isOnDemand(dock->objectName()));
    m_hcl->showAllFiles(false);
    showDock(u"preview"_s);
}

void EditPage::showFirstItem()
{
    if (m_workspace->verdict()->count(Severity::Error) > 0)
        findChild<QDockWidget *>(u"problems"_s)->show();
    const auto project = m_workspace->configuration();
    const editor::EditorView *shown = m_workspace->tabs()->currentView();
    if (!project || !isVisible() || (shown && shown->editor()->textCursor().position() > 0))
        return;
    // A file that was restored from the last session stays in front.
    const QString file = m_workspace->tabs()->currentFile();
    const auto showFirstOf = [&](const auto &items) {
        const auto first = std::ranges::find_if(items, [&](const model::Item &item) {
            return file.isEmpty() || project->locate(item.ref()).file == file;
        });
        if (first != items.end())
            m_workspace->selection()->select(first->ref());
        return first != items.end();
    };
    if (!showFirstOf(project->instances) && !showFirstOf(project->storages) && !shown &&
        m_workspace->files().contains(model::singleFile))
        m_workspace->tabs()->jump({model::singleFile, {}});
}

void EditPage::refreshPreview()
{
    if (!m_workspace->verdict() || !showsAllFiles())
        return;
    if (m_workspace->views() && m_workspace->views()->preview)
        m_preview->setComparison({m_workspace->views(), m_workspace->views()->preview.get()});
    m_preview->setEnvironment(m_workspace->verdict()->loaded.environment);
    if (!m_workspace->verdict()->stopped.isEmpty())
        m_preview->setStopped(m_workspace->verdict()->stopped);
}

void EditPage::replaceInTree(const desk::SearchQuestion &question, const QString &replacement)
{
    m_workspace->tabs()->flush();
    QMap<QString, QByteArray> texts;
    for (const QString &file : std::as_const(m_workspace->files()))
        texts.insert(file, m_workspace->bytes(file));
    const Result<QList<FileEdit>> edits = desk::replaceIn(texts, question, replacement);
    if (!edits) {
        m_workspace->showMessage(look::MessageBar::Kind::Warning, edits.error().message);
        return;
    }
    qsizetype places = 0;
    for (const FileEdit &edit : *edits)
        places += edit.edits.size();
    if (places == 0)
        return;
    if (!m_workspace->applyEdits(*edits, tr("replace %1 with %2").arg(question.text, replacement),
                                 [&](const QString &file) { return texts.value(file); }))
        m_workspace->showMessage(look::MessageBar::Kind::Warning,
                                 tr("Nothing was edited: the file has changed or is read-only."));
    else
        m_workspace->showStatus(tr("Replaced in %1: %n place(s).", nullptr, int(places))
                                    .arg(tr("%n file(s)", nullptr, int(edits->size()))));
}

} // namespace csis::shell

#include "moc_editpage.cpp"
