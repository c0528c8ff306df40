// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/workspace.h"

#include "core/config/impliedvalues.h"
#include "core/lifecycle/runscope.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linenotes.h"
#include "widgets/editor/yamleditor.h"

#include <QTime>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {

namespace {

// A syntax error hides the other errors, so it counts as more than any number of them.
int errorLevel(const ShownProject &shown)
{
    if (!shown.verdict)
        return 0;
    return shown.isRetained ? std::numeric_limits<int>::max() : shown.verdict->count(Severity::Error);
}

} // namespace

bool isInView(const QWidget *widget)
{
    return widget->isVisible() &&
           (widget->isWindow() || widget->parentWidget()->rect().intersects(widget->geometry()));
}

Workspace::Workspace(QWidget *window)
    : QObject(window), m_window(window), m_actions(new Actions(window)), m_tabs(new EditorTabs(window)),
      m_refresher(new Refresher(isInView, this)), m_messages(new MessageArea(window)),
      m_log(new log::LogDocument(this))
{
    connect(m_tabs, &EditorTabs::edited, this, [this] {
        m_project->isValidated = false;
        message(Topic::Reply)->dismiss();
    });
    connect(m_tabs, &EditorTabs::typingEnded, this, [this] {
        const int errors = errorLevel(shown());
        if (std::exchange(m_project->settledErrors, errors) < errors)
            m_refresher->markAll();
        Q_EMIT typingEnded();
    });
    connect(m_tabs, &EditorTabs::conversionAsked, this,
            [this] { action(u"command.write-defaults"_s)->trigger(); });
}

void Workspace::setProject(const QString &root, const QStringList &files, const QStringList &overlays)
{
    m_project = std::make_unique<OpenProject>();
    m_tabs->closeAll();
    m_project->root = root;
    m_project->files = files;
    m_run = {.target = m_run.target, .overlays = overlays};
    m_refresher->clear();
    m_live->setCommitsBehind(0);
    m_live->clear();
    m_messages->clear();
    for (QAction *one : m_actions->all())
        one->setEnabled(!root.isEmpty() || one->property("always").toBool());
    Q_EMIT projectChanged();
    Q_EMIT runConfigurationChanged();
}

overview::Facts Workspace::overviewFacts() const
{
    overview::Facts facts = m_live->facts();
    // After a change of target, the verdict is still that of the other one.
    if (isTargetValidated())
        facts.setProject(*verdict());
    else
        facts.status.billed.reset(); // its commands need the project
    if (views())
        facts.prices = views()->prices;
    facts.isSandbox = target() == run::Target::Sandbox;
    facts.now = QDateTime::currentDateTimeUtc();
    return facts;
}

void Workspace::setRoot(const QString &root)
{
    m_project->root = root;
    Q_EMIT rootChanged();
}

void Workspace::closeWithProject(QWidget *window)
{
    m_project->windows.removeAll(nullptr);
    m_project->windows.append(window);
}

void Workspace::setRunConfiguration(const run::RunConfiguration &configuration)
{
    const run::RunConfiguration before = std::exchange(m_run, configuration);
    m_run.overlays.removeDuplicates();
    if (before == m_run)
        return;
    if (before.target != m_run.target) {
        m_project->isValidated = m_project->isTargetValidated = false;
        m_live->clear();
        message(Topic::Reply)->dismiss();
        Q_EMIT targetChanged();
    }
    m_project->isValidated &= before.overlays == m_run.overlays;
    Q_EMIT runConfigurationChanged();
}

void Workspace::setOverlays(const QStringList &overlays)
{
    run::RunConfiguration changed = m_run;
    changed.overlays = overlays;
    setRunConfiguration(changed);
}

void Workspace::setTarget(run::Target target)
{
    run::RunConfiguration changed = m_run;
    changed.target = target;
    setRunConfiguration(changed);
}

void Workspace::nameRun(const QString &name, const std::optional<run::RunConfiguration> &configuration)
{
    if (configuration)
        m_project->namedRuns.insert(name, *configuration);
    else
        m_project->namedRuns.remove(name);
    Q_EMIT namedRunsChanged();
}

QList<events::PendingItem> Workspace::pendingInRun(const lifecycle::RunOptions &run) const
{
    QList<events::PendingItem> items;
    for (const pending::Pending &item :
         configuration() ? verdict()->pending.items : QList<pending::Pending>()) {
        if (lifecycle::isInRun(*configuration(), run, item.ref(), item.root))
            items.append(item);
    }
    return items;
}

QString Workspace::targetDirectory() const
{
    return target() == run::Target::Sandbox ? u".csis/sandbox/"_s : QString();
}

void Workspace::setSources(const FileReader &bytes, const FileReader &disk)
{
    const auto withImplied = [this, bytes](const FileReader &read) -> FileReader {
        return [this, bytes, read, zones = config::VolumeZoneReader()](const QString &file) mutable {
            if (file != model::impliedFile)
                return read(file);
            return config::impliedText(bytes(model::singleFile),
                                       verdict() ? zones.read(verdict()->tree.files) : config::VolumeZones());
        };
    };
    m_bytes = withImplied(bytes);
    m_disk = withImplied(disk);
    m_tabs->setSource(m_bytes);
    m_tabs->setDiskSource(m_disk);
}

void Workspace::setModified(const QString &file, bool modified)
{
    m_project->unsaved.removeAll(file);
    if (modified)
        m_project->unsaved.append(file);
    m_tabs->setModified(file, modified);
    m_refresher->mark(u"unsaved"_s);
    Q_EMIT unsavedChanged();
}

void Workspace::fileReloaded(const QString &file)
{
    m_project->isValidated = false;
    m_selection->keepDuring([&] { m_tabs->reload(file); });
}

void Workspace::showMessage(look::MessageBar::Kind kind, const QString &text, const QList<QAction *> &actions)
{
    m_tabs->flush(); // an earlier edit must not end it
    message(Topic::Reply)->showMessage(kind, text, actions);
    m_log->note(u"%1 %2"_s.arg(QTime::currentTime().toString(u"HH:mm:ss"_s), text));
}

QList<QAction *> Workspace::remedyActions(const QList<Remedy> &remedies)
{
    constexpr qsizetype most = 3;
    QList<QAction *> actions;
    for (const Remedy &remedy : remedies.mid(0, most)) {
        actions.append(new QAction(QString(remedy.title).replace(u'&', u"&&"_s), project()));
        connect(
            actions.last(), &QAction::triggered, this, [this, remedy] { Q_EMIT remedyAsked(remedy); },
            Qt::QueuedConnection);
    }
    return actions;
}

void Workspace::showStatus(const QString &text)
{
    Q_EMIT statusShown(text);
    m_log->note(u"%1 %2"_s.arg(QTime::currentTime().toString(u"HH:mm:ss"_s), text));
}

void Workspace::jump(const Location &where)
{
    if (!m_project->files.contains(where.file) && bytes(where.file).isEmpty())
        return;
    Q_EMIT editorNeeded();
    m_tabs->jump(where);
    m_selection->followCursor();
}

void Workspace::showSource(const Location &where)
{
    jump(shown().toText.map(where));
}

void Workspace::showSetting(const QString &key)
{
    if (!configuration())
        return;
    const model::GlobalSettings &settings = configuration()->settings;
    const yaml::Entry *entry = settings.configNode.entry(key);
    showSource({settings.file, entry ? entry->key.range() : settings.configNode.range()});
}

void Workspace::showItem(const model::ItemRef &item)
{
    if (const auto project = configuration(); !project || !project->item(item)) {
        showMessage(look::MessageBar::Kind::Info, tr("%1 is no longer declared.").arg(item.name));
        return;
    }
    Q_EMIT editorNeeded();
    m_selection->select(item);
    if (const editor::EditorView *shown = m_tabs->currentView())
        shown->editor()->setFocus();
}

bool Workspace::commitEdits()
{
    Q_EMIT aboutToCommit();
    m_tabs->flush();
    return m_project->comingQuestions == 0 &&
           std::ranges::none_of(m_project->windows, [](const QPointer<QWidget> &one) {
               return one && one->isVisible() && one->isModal();
           });
}

bool Workspace::applyEdits(const QList<FileEdit> &edits, const QString &undoText, const FileReader &madeFor)
{
    m_tabs->flush();
    if (std::ranges::contains(edits, model::impliedFile, &FileEdit::file))
        return false;
    // Edit positions are valid only in the text that they were computed from.
    const bool same = std::ranges::all_of(edits, [&](const FileEdit &edit) {
        return m_tabs->document(edit.file)->bytes() == madeFor(edit.file);
    });
    const QString inSight = m_tabs->currentFile();
    if (!same || !m_tabs->apply(edits, undoText))
        return false;
    if (!inSight.isEmpty() && std::ranges::contains(edits, inSight, &FileEdit::file))
        m_tabs->openFile(inSight); // stay in the file that was shown
    if (edits.size() > 1)
        showStatus(tr("Edited %n file(s). One Undo reverts them all.", nullptr, int(edits.size())));
    return true;
}

rules::VerdictPtr Workspace::validated()
{
    // Positions from an older validation would edit the wrong text.
    m_tabs->flush();
    return isCurrent() && shown().parses && !shown().isRetained ? latest() : nullptr;
}

bool Workspace::requireValidated(const std::function<void()> &retry)
{
    if (validated())
        return true;
    if (isCurrent())
        showMessage(look::MessageBar::Kind::Info, tr("Fix the errors in the project first."));
    else if (m_project->comingQuestions == 0)
        askWhenValidated(retry);
    return false;
}

void Workspace::whenValidated(const std::function<void()> &work)
{
    m_tabs->flush();
    if (m_project->isValidated)
        work();
    else
        m_project->afterValidation.append(work);
}

void Workspace::askWhenValidated(const std::function<void()> &ask)
{
    ++m_project->comingQuestions;
    const auto open = [this, ask] {
        --m_project->comingQuestions;
        ask();
    };
    // The caller may be in the middle of a change of focus.
    QMetaObject::invokeMethod(project(), [this, open] { whenValidated(open); }, Qt::QueuedConnection);
}

const ShownProject &Workspace::shown() const
{
    static const ShownProject none;
    return views() ? views()->shown : none;
}

bool Workspace::holdsErrors() const
{
    const editor::EditorView *view = m_tabs->currentView();
    return view && view->editor()->notes()->isTyping() && errorLevel(shown()) > m_project->settledErrors;
}

QString Workspace::retentionNote() const
{
    return shown().isRetained && !holdsErrors() ? tr("Showing the last readable version of the YAML")
                                                : QString();
}

void Workspace::setVerdict(const rules::VerdictPtr &verdict, bool current, const ViewsPtr &views)
{
    m_project->latest = verdict;
    m_project->views = views ? views : viewsOf(*verdict, m_project->files, m_project->views);
    m_project->verdict = shown().loads ? verdict : shown().verdict;
    m_project->isValidated = current;
    m_project->isTargetValidated |= current;
    if (!holdsErrors())
        m_project->settledErrors = errorLevel(shown());
    if (m_tabs->view(model::impliedFile) &&
        m_tabs->document(model::impliedFile)->bytes() != bytes(model::impliedFile))
        m_tabs->reload(model::impliedFile);
    m_refresher->markAll();
    Q_EMIT verdictChanged();
    for (const std::function<void()> &work : std::exchange(m_project->afterValidation, {}))
        whenValidated(work);
}

} // namespace csis::shell

#include "moc_workspace.cpp"
