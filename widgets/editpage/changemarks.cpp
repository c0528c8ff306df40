// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/changemarks.h"

#include "core/review/changetext.h"
#include "core/review/rowtext.h"
#include "core/rules/trialedit.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linemarks.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/workspace/elsewhere.h"

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// A key that is not written has the place of its whole entry, of which only the first line is marked.
int lastMarkedLine(const review::Pending &item, const SettingChange &change)
{
    return (change.location == item.location ? change.location.range.begin : change.location.range.end).line;
}

} // namespace

ChangeMarks::ChangeMarks(Workspace *workspace)
    : QObject(workspace), m_workspace(workspace),
      m_revert(workspace->actions()->add(u"edit.revert"_s, u"undo"_s, tr("Revert to the applied value"),
                                         {QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_Z)},
                                         [this] { m_workspace->whenValidated([this] { revert(); }); }))
{
    m_revert->setIconText(tr("Revert"));
    workspace->refresher()->add(u"changes"_s, nullptr, [this] { refresh(); });
    const auto refreshSoon = [workspace] { workspace->refresher()->mark(u"changes"_s); };
    connect(workspace->tabs(), &EditorTabs::currentFileChanged, this, refreshSoon);
    connect(&look::Look::instance(), &look::Look::changed, this, refreshSoon);
    connect(workspace->selection(), &Selection::changed, this,
            [this] { m_revert->setEnabled(changeAtCursor().has_value()); });
}

QString ChangeMarks::describe(const SettingChange &change)
{
    return tr("%1 (not applied yet)").arg(review::ChangeText::setting(change));
}

bool ChangeMarks::isMarkedAsNew(const rules::Verdict &verdict, const review::Pending &item)
{
    return item.action == review::Pending::Action::Create &&
           !(verdict.meta.storageState.isEmpty() && verdict.meta.launchParams.isEmpty());
}

void ChangeMarks::refresh()
{
    constexpr qsizetype mostMarks = 1000; // each one slows every keystroke
    const EditorTabs *tabs = m_workspace->tabs();
    m_revert->setEnabled(changeAtCursor().has_value());
    if (!tabs->currentView() || !m_workspace->configuration() || !m_workspace->isCurrent() ||
        tabs->isUntold())
        return;
    editor::YamlEditor *editor = tabs->currentView()->editor();
    const QString file = tabs->currentFile();
    QList<QTextEdit::ExtraSelection> marks;
    QSet<std::pair<int, QString>> seen; // a user's key changes each of their instances
    for (const review::Pending &item : m_workspace->verdict()->pending.items) {
        if (marks.size() > mostMarks)
            break;
        if (item.location.file == file && isMarkedAsNew(*m_workspace->verdict(), item))
            marks +=
                csis::editor::markLines(editor, item.location.range.begin.line, item.location.range.end.line,
                                        look::Role::Create, review::RowText::describe(item));
        for (const SettingChange &change : item.settings) {
            const std::pair mark(change.location.range.begin.line, describe(change));
            if (change.location.file != file || seen.contains(mark))
                continue;
            seen.insert(mark);
            marks += csis::editor::markLines(editor, mark.first, lastMarkedLine(item, change),
                                             look::Role::Change, mark.second);
        }
    }
    editor->setExtraSelections(marks);
    if (!editor->actions().contains(m_revert))
        editor->addAction(m_revert);
}

std::optional<ChangeMarks::Change> ChangeMarks::changeAtCursor() const
{
    const editor::EditorView *shown = m_workspace->tabs()->currentView();
    if (!shown || !m_workspace->verdict())
        return {};
    const QString file = m_workspace->tabs()->currentFile();
    const int line = shown->editor()->caretLine();
    std::optional<Change> found;
    for (const review::Pending &item : m_workspace->verdict()->pending.items) {
        for (const SettingChange &change : item.settings) {
            const SourceRange &range = change.location.range;
            const bool isOnLine = change.location.file == file && range.begin.line <= line &&
                                  line <= lastMarkedLine(item, change);
            if (isOnLine &&
                (!found || (change.location != item.location && change.location != found->second.location &&
                            range.contains(line, shown->editor()->caretColumn()))))
                found = {item.ref(), change};
        }
    }
    // On any other line of an item, a single change is meant all the same.
    const review::Pending *selected = m_workspace->verdict()->pending.find(m_workspace->selection()->item());
    if (!found && selected && selected->settings.size() == 1 && selected->settings.first().owner.isEmpty())
        found = {selected->ref(), selected->settings.first()};
    return found;
}

void ChangeMarks::revert()
{
    const std::optional<Change> found = changeAtCursor();
    if (!found)
        return;
    const rules::VerdictPtr verdict = m_workspace->verdict();
    workElsewhere(
        m_workspace->project(),
        [verdict, change = *found] { return rules::revertEdits(verdict->tree, change.first, change.second); },
        [this, verdict, key = found->second.key](const auto &edits) {
            if (!*edits)
                m_workspace->showMessage(look::MessageBar::Kind::Info, edits->error().message);
            else if (!m_workspace->applyEdits(**edits, tr("revert %1").arg(key), [&](const QString &file) {
                         return verdict->tree.files.value(file);
                     }))
                m_workspace->showMessage(look::MessageBar::Kind::Warning,
                                         tr("Nothing was edited: the file has changed or is read-only."));
        });
}

} // namespace csis::shell

#include "moc_changemarks.cpp"
