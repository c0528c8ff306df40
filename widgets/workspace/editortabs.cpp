// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/editortabs.h"

#include "core/base/encoding.h"
#include "core/model/singlefile.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/look/emptystate.h"
#include "widgets/look/icons.h"
#include "widgets/look/messagebar.h"

#include <QAction>
#include <QTabBar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

constexpr qsizetype mostVisits = 100;
constexpr qsizetype mostTabs = 12; // a step in more files than these opens none of them; the outline marks what is not saved

constexpr qsizetype largestEditable = 4 * 1024 * 1024;
constexpr qsizetype excerptSize = 32 * 1024;

// Lines that are already UTF-8 are kept, so a file with both encodings is converted correctly.
QByteArray latin1ToUtf8(const QByteArray &bytes)
{
    QByteArrayList lines = bytes.split('\n');
    for (QByteArray &line : lines) {
        if (!line.isValidUtf8())
            line = QString::fromLatin1(line).toUtf8();
    }
    return lines.join('\n');
}

} // namespace

EditorTabs::EditorTabs(QWidget *parent) : QTabWidget(parent)
{
    setDocumentMode(true);
    setTabsClosable(true);
    setMovable(true);
    setElideMode(Qt::ElideNone);
    setAccessibleName(tr("Open files"));
    tabBar()->setUsesScrollButtons(true);
    m_none = new look::EmptyState(this);
    m_none->setContent(u"file"_s, tr("No file is open"), tr("Select an item or a file in the outline to edit it."));
    connect(this, &QTabWidget::tabCloseRequested, this, &EditorTabs::closeTab);
    connect(this, &QTabWidget::currentChanged, this, [this] {
        const QString file = currentFile();
        Q_EMIT currentFileChanged(file);
        if (const editor::EditorView *shown = currentView())
            Q_EMIT caretMoved(file, shown->editor()->caretLine(), shown->editor()->caretColumn());
    });
}

EditorTabs::~EditorTabs()
{
    disconnect(this, &QTabWidget::currentChanged, this, nullptr);
    blockSignals(true); // an editor reports that it loses the focus
}

void EditorTabs::setAssist(const editor::Assist *assist)
{
    m_assist = assist;
    for (editor::EditorView *shown : std::as_const(m_views))
        shown->editor()->setAssist(assist);
}

QString EditorTabs::readOnlyReason(const QByteArray &bytes)
{
    if (bytes.size() > largestEditable)
        return tr("This file is larger than 4 MB, so only its beginning is shown. Split it, or edit it in another program.");
    return bytes.isValidUtf8() ? QString() : notUtf8Message() + u' ' + tr("Until then it is read-only, so that no character is lost.");
}

void EditorTabs::load(editor::EditorDocument *document) const
{
    const QByteArray bytes = m_source ? m_source(document->path()) : QByteArray();
    const QByteArray disk = m_diskSource ? m_diskSource(document->path()) : bytes;
    document->setReadOnlyReason(document->path() == model::impliedFile
                                    ? tr("These values are implied by csis.yaml. To edit them, convert the project to separate files.")
                                    : readOnlyReason(bytes));
    // Undo must never lead back to a truncated or lossy text.
    if (disk == bytes || !document->readOnlyReason().isEmpty() || !readOnlyReason(disk).isEmpty()) {
        document->load(bytes.size() > largestEditable ? bytes.first(excerptSize) : bytes);
        return;
    }
    // Recovered text is one undo step away from the saved file.
    document->load(disk);
    document->reload(bytes);
    document->setDiskBytes(disk);
    document->setBase(disk);
}

void EditorTabs::explainReadOnly(const QString &file)
{
    editor::EditorView *shown = m_views.value(file);
    if (!shown)
        return;
    const QString reason = document(file)->readOnlyReason();
    if (reason.isEmpty()) {
        shown->messageBar()->dismiss();
        return;
    }
    if (file == model::impliedFile) {
        auto *convert = new QAction(tr("Convert…"), shown);
        connect(convert, &QAction::triggered, this, &EditorTabs::conversionAsked);
        shown->messageBar()->showMessage(look::MessageBar::Kind::Info, reason, {convert}, false);
        return;
    }
    QList<QAction *> actions;
    if (const QByteArray bytes = m_source(file); bytes.size() <= largestEditable && !bytes.contains('\0')) {
        actions.append(new QAction(tr("Convert from Latin-1"), shown));
        connect(actions.first(), &QAction::triggered, this, [this, file] {
            Q_EMIT edited(file, latin1ToUtf8(m_source(file)));
            reload(file);
        }, Qt::QueuedConnection);
    }
    shown->messageBar()->showMessage(look::MessageBar::Kind::Warning, reason, actions, false);
}

editor::EditorDocument *EditorTabs::document(const QString &file)
{
    editor::EditorDocument *&document = m_documents[file];
    if (document)
        return document;
    document = new editor::EditorDocument(file, this);
    load(document);
    document->mayMoveGroup = [this, document](quint64 group, bool undone) { return mayMoveGroup(document, group, undone); };
    connect(document, &editor::EditorDocument::groupMoved, this,
            [this, document](quint64 group, bool undone) { moveGroup(document, group, undone); });
    const auto noteEdit = [this, file] {
        // Keys that come in one go are told in one go, and before the text is painted: the verdict is on its way by then.
        if (m_untold.isEmpty())
            QMetaObject::invokeMethod(this, &EditorTabs::flush, Qt::QueuedConnection);
        m_untold.insert(file);
    };
    connect(document, &editor::EditorDocument::textChanged, this, noteEdit);
    // This comes before the cursor moves, whose new line must not be looked up in the old text.
    connect(document->textDocument(), &QTextDocument::contentsChange, this, noteEdit);
    return document;
}

void EditorTabs::flush()
{
    const QSet<QString> files = std::exchange(m_untold, {});
    for (const QString &file : files) {
        if (const editor::EditorDocument *changed = m_documents.value(file); changed && changed->readOnlyReason().isEmpty())
            Q_EMIT edited(file, changed->bytes());
    }
}

editor::EditorView *EditorTabs::openFile(const QString &file)
{
    if (editor::EditorView *shown = m_views.value(file)) {
        setCurrentWidget(shown);
        return shown;
    }
    editor::EditorDocument *text = document(file);
    auto *shown = new editor::EditorView;
    shown->setEditorDocument(text);
    editor::YamlEditor *editor = shown->editor();
    editor->setAccessibleName(tr("Text of %1").arg(file));
    editor->setAssist(m_assist);
    editor->setKeys(m_keys);
    editor->setFixSource(m_fixSource);
    editor->setLineWrapMode(m_wrap ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap);
    editor->setSpacesShown(m_whitespace);
    editor->setDiagnostics(diagnosticsOf(file));
    m_views.insert(file, shown);
    if (!text->readOnlyReason().isEmpty())
        explainReadOnly(file);
    connect(editor, &editor::YamlEditor::caretMoved, this, [this, file, shown](int line, int column) {
        if (currentWidget() == shown)
            Q_EMIT caretMoved(file, line, column);
    });
    connect(editor, &editor::YamlEditor::aboutToComplete, this, &EditorTabs::flush); // validation runs meanwhile
    connect(editor, &editor::YamlEditor::typingEnded, this, &EditorTabs::typingEnded);
    connect(editor, &editor::YamlEditor::visibleLinesChanged, this, &EditorTabs::hintsNeeded);
    connect(editor, &editor::YamlEditor::fixChosen, this, &EditorTabs::fixChosen);
    connect(editor, &editor::YamlEditor::definitionAsked, this,
            [this, file](int line, int column) { Q_EMIT definitionAsked(file, line, column); });
    connect(editor, &editor::YamlEditor::referencesAsked, this,
            [this, file](int line, int column) { Q_EMIT referencesAsked(file, line, column); });
    connect(editor, &editor::YamlEditor::helpAsked, this,
            [this, file](int line, int column) { Q_EMIT helpAsked(file, line, column); });
    connect(editor, &editor::YamlEditor::renameAsked, this, &EditorTabs::renameAsked);
    connect(editor, &editor::YamlEditor::revealAsked, this, [this, file](const QString &marker) { Q_EMIT revealAsked(file, marker); });
    connect(editor, &editor::YamlEditor::encryptAsked, this,
            [this, file](int line, int column) { Q_EMIT encryptAsked(file, line, column); });
    const int index = addTab(shown, look::icon(u"file"_s, look::Role::Muted), file.section(u'/', -1));
    setTabToolTip(index, file);
    retitleAll();
    setCurrentIndex(index);
    return shown;
}

void EditorTabs::setKeys(const editor::CommandKeys &keys)
{
    m_keys = keys;
    for (const editor::EditorView *shown : std::as_const(m_views))
        shown->editor()->setKeys(keys);
}

void EditorTabs::setOptions(bool wrap, bool whitespace, bool hints)
{
    m_hints = hints;
    Q_EMIT hintsNeeded();
    m_wrap = wrap;
    m_whitespace = whitespace;
    for (const editor::EditorView *shown : std::as_const(m_views)) {
        shown->editor()->setLineWrapMode(wrap ? QPlainTextEdit::WidgetWidth : QPlainTextEdit::NoWrap);
        shown->editor()->setSpacesShown(whitespace);
    }
}

QStringList EditorTabs::openFiles() const
{
    QStringList files;
    for (int i = 0; i < count(); ++i)
        files.append(tabToolTip(i));
    return files;
}

QString EditorTabs::currentFile() const
{
    return currentIndex() < 0 ? QString() : tabToolTip(currentIndex());
}

editor::EditorView *EditorTabs::currentView() const
{
    return m_views.value(currentFile());
}

editor::EditorView *EditorTabs::view(const QString &file) const
{
    return m_views.value(file);
}

void EditorTabs::closeTab(int index)
{
    const QString file = tabToolTip(index);
    flush();
    if (m_modified.contains(file)) {
        Q_EMIT closeAsked(file);
        return;
    }
    QWidget *shown = m_views.take(file);
    removeTab(index);
    retitleAll();
    shown->deleteLater();
    // A text that shares a step with others lives on without its tab: the step is undone in all of them or in none.
    const editor::EditorDocument *document = m_documents.value(file);
    for (auto it = m_groups.cbegin(); document && it != m_groups.cend(); ++it) {
        if (it->contains(file) && document->knowsGroup(it.key()))
            return;
    }
    if (editor::EditorDocument *closed = m_documents.take(file))
        closed->deleteLater();
}

void EditorTabs::closeAll()
{
    m_untold.clear();
    m_modified.clear();
    m_groups.clear();
    while (count() > 0)
        closeTab(0);
    for (editor::EditorDocument *document : std::as_const(m_documents))
        document->deleteLater();
    m_documents.clear();
    m_diagnostics.reset();
    m_back.clear();
    m_forward.clear();
    Q_EMIT visitsChanged(false, false);
}

void EditorTabs::retitle(const QString &file)
{
    const int index = indexOf(m_views.value(file));
    if (index < 0)
        return;
    const bool modified = m_modified.contains(file);
    setTabIcon(index, modified ? look::icon(u"unsaved"_s, look::Role::Accent) : look::icon(u"file"_s, look::Role::Muted));
    const QString name = file.section(u'/', -1);
    const bool isShared = std::ranges::any_of(m_views.keys(), [&](const QString &other) { return other != file && other.section(u'/', -1) == name; });
    setTabText(index, isShared ? file.section(u'/', -2) : name);
    setTabWhatsThis(index, modified ? tr("%1, unsaved").arg(file) : file);
}

void EditorTabs::tabInserted(int index)
{
    QTabWidget::tabInserted(index);
    m_none->hide();
}

void EditorTabs::tabRemoved(int index)
{
    QTabWidget::tabRemoved(index);
    m_none->setVisible(count() == 0);
}

void EditorTabs::resizeEvent(QResizeEvent *event)
{
    QTabWidget::resizeEvent(event);
    m_none->setGeometry(rect());
}

void EditorTabs::retitleAll()
{
    const QStringList files = openFiles();
    for (const QString &file : files)
        retitle(file);
}

void EditorTabs::setModified(const QString &file, bool modified)
{
    if (modified)
        m_modified.insert(file);
    else
        m_modified.remove(file);
    retitle(file);
}

void EditorTabs::reload(const QString &file)
{
    editor::EditorDocument *document = m_documents.value(file);
    if (!document || !m_source)
        return;
    const QByteArray bytes = m_source(file);
    if (!document->readOnlyReason().isEmpty() || !readOnlyReason(bytes).isEmpty()) {
        load(document);
        explainReadOnly(file);
    } else {
        document->reload(bytes);
        if (m_diskSource) {
            document->setDiskBytes(m_diskSource(file));
            document->setBase(m_diskSource(file));
        }
    }
    m_untold.remove(file);
}

void EditorTabs::fileSaved(const QString &file, const QByteArray &bytes)
{
    if (editor::EditorDocument *document = m_documents.value(file))
        document->setSaved(bytes);
}

void EditorTabs::setDiagnostics(const std::shared_ptr<const QList<Diagnostic>> &diagnostics)
{
    m_diagnostics = diagnostics;
    for (auto it = m_views.cbegin(); it != m_views.cend(); ++it)
        it.value()->editor()->setDiagnostics(diagnosticsOf(it.key()));
}

QList<Diagnostic> EditorTabs::diagnosticsOf(const QString &file) const
{
    if (!m_diagnostics)
        return {};
    const auto fileOf = [](const Diagnostic &finding) -> const QString & { return finding.where.file; };
    const auto [first, last] = std::ranges::equal_range(*m_diagnostics, file, {}, fileOf);
    return {first, last};
}

bool EditorTabs::apply(const QList<FileEdit> &edits, const QString &undoText)
{
    if (!std::ranges::all_of(edits, [this](const FileEdit &edit) { return document(edit.file)->fits(edit.edits); }))
        return false;
    const quint64 group = edits.size() > 1 ? ++m_lastGroup : 0;
    for (const FileEdit &edit : edits) {
        if (group != 0)
            m_groups[group].append(edit.file);
        if (edits.size() <= mostTabs)
            openFile(edit.file);
        document(edit.file)->apply(edit.edits, undoText, group);
    }
    return true;
}

void EditorTabs::forgetHistory()
{
    for (editor::EditorDocument *document : std::as_const(m_documents))
        document->forgetHistory();
    m_groups.clear();
}

// What was one step stays one: where something was written over it, that is undone first.
bool EditorTabs::mayMoveGroup(const editor::EditorDocument *first, quint64 group, bool undone)
{
    QStringList left;
    for (const QString &file : m_groups.value(group)) {
        const editor::EditorDocument *other = m_documents.value(file);
        if (other != first && (!other || (undone ? other->undoGroup() : other->redoGroup()) != group))
            left.append(file);
    }
    if (!left.isEmpty())
        Q_EMIT leftBehind(left);
    return left.isEmpty();
}

void EditorTabs::moveGroup(const editor::EditorDocument *first, quint64 group, bool undone)
{
    const QString inSight = currentFile();
    for (const QString &file : m_groups.value(group)) {
        editor::EditorDocument *other = m_documents.value(file);
        if (!other || other == first)
            continue;
        if (undone)
            other->undoAlone();
        else
            other->redoAlone();
        if (!m_views.contains(file) && m_groups.value(group).size() <= mostTabs) { // its tab was closed; now it has something to show
            openFile(file);
            if (!inSight.isEmpty())
                openFile(inSight);
        }
    }
}

void EditorTabs::remember()
{
    const editor::EditorView *shown = currentView();
    if (!shown)
        return;
    const Visit here{currentFile(), shown->editor()->caretLine(), shown->editor()->caretColumn()};
    if (m_back.isEmpty() || m_back.last() != here)
        m_back.append(here);
    if (m_back.size() > mostVisits)
        m_back.removeFirst();
}

void EditorTabs::jump(const Location &where, bool takesFocus)
{
    if (where.file.isEmpty())
        return;
    remember();
    m_forward.clear();
    editor::EditorView *shown = openFile(where.file);
    shown->editor()->goTo(where.range.begin.line, where.range.begin.column);
    if (takesFocus)
        shown->editor()->setFocus();
    Q_EMIT visitsChanged(!m_back.isEmpty(), false);
}

void EditorTabs::go(const Visit &visit)
{
    editor::EditorView *shown = openFile(visit.file);
    shown->editor()->goTo(visit.line, visit.column);
    shown->editor()->setFocus();
    Q_EMIT visitsChanged(!m_back.isEmpty(), !m_forward.isEmpty());
}

void EditorTabs::goBack()
{
    if (m_back.isEmpty())
        return;
    if (const editor::EditorView *shown = currentView())
        m_forward.append({currentFile(), shown->editor()->caretLine(), shown->editor()->caretColumn()});
    go(m_back.takeLast());
}

void EditorTabs::goForward()
{
    if (m_forward.isEmpty())
        return;
    remember();
    go(m_forward.takeLast());
}

} // namespace csis::shell

#include "moc_editortabs.cpp"
