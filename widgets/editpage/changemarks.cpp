// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/changemarks.h"

#include "core/pending/changetext.h"
#include "core/pending/rowtext.h"
#include "core/yaml/lineshape.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/linemarks.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/workspace/elsewhere.h"
#include "widgets/workspace/revertsetting.h"

#include <QTextBlock>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

// A key that is not written has the place of its whole entry, of which only the first line is marked.
int lastMarkedLine(const pending::Pending &item, const SettingChange &change)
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
    return tr("%1 (not applied yet)").arg(pending::ChangeText::setting(change));
}

bool ChangeMarks::isMarkedAsNew(const rules::Verdict &verdict, const pending::Pending &item)
{
    return item.action == pending::Pending::Action::Create &&
           !(verdict.meta.storageState.isEmpty() && verdict.meta.launchParams.isEmpty());
}

QList<int> ChangeMarks::linesOf(const pending::Pending &item, const SettingChange &change,
                                const LineMap &toText, const QTextDocument &text)
{
    const int first = toText.line(change.location.file, change.location.range.begin.line);
    const int last = toText.line(change.location.file, lastMarkedLine(item, change));
    const QStringList before = entriesOfListValue(change.before);
    const QStringList after = entriesOfListValue(change.after);
    QList<int> lines;
    for (int line = first + 1; line <= last; ++line) {
        const QString entry = yaml::shapeOf(text.findBlockByNumber(line).text()).value().toString();
        if (after.contains(entry) && !before.contains(entry))
            lines.append(line);
    }
    return lines.isEmpty() ? QList<int>{first} : lines;
}

void ChangeMarks::refresh()
{
    constexpr qsizetype mostTexts = 8;
    constexpr qsizetype mostMarks = 1000; // each one slows every keystroke
    const EditorTabs *tabs = m_workspace->tabs();
    m_revert->setEnabled(changeAtCursor().has_value());
    if (!tabs->currentView() || !m_workspace->configuration() || !m_workspace->isCurrent() ||
        tabs->isUntold())
        return;
    editor::YamlEditor *editor = tabs->currentView()->editor();
    const QString file = tabs->currentFile();
    const LineMap &toText = m_workspace->shown().toText;
    // A line has one tint, however many settings and items it changes.
    QMap<int, std::pair<look::Role, QStringList>> byLine;
    const auto mark = [&](int line, look::Role role, const QString &text) {
        auto &[tint, texts] = byLine[line];
        if (tint != look::Role::Create)
            tint = role;
        if (texts.size() < mostTexts && !texts.contains(text))
            texts.append(text);
    };
    for (const pending::Pending &item : m_workspace->verdict()->pending.items) {
        if (byLine.size() > mostMarks)
            break;
        if (item.location.file == file && isMarkedAsNew(*m_workspace->verdict(), item)) {
            const SourceRange entry = toText.map(item.location).range;
            const QString text = pending::RowText::describe(item);
            for (int line = entry.begin.line; line <= entry.end.line; ++line)
                mark(line, look::Role::Create, text);
        }
        for (const SettingChange &change : item.settings) {
            for (const int line : change.location.file == file
                                      ? linesOf(item, change, toText, *editor->document())
                                      : QList<int>())
                mark(line, look::Role::Change, describe(change));
        }
    }
    QList<QTextEdit::ExtraSelection> marks;
    for (const auto &[line, one] : byLine.asKeyValueRange())
        marks += csis::editor::markLines(editor, line, line, one.first, one.second.join(u'\n'));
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
    const int line = m_workspace->shown().fromText.line(file, shown->editor()->caretLine());
    std::optional<Change> found;
    for (const pending::Pending &item : m_workspace->verdict()->pending.items) {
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
    const pending::Pending *selected = m_workspace->verdict()->pending.find(m_workspace->selection()->item());
    if (!found && selected && selected->settings.size() == 1 && selected->settings.first().owner.isEmpty())
        found = {selected->ref(), selected->settings.first()};
    return found;
}

void ChangeMarks::revert()
{
    if (const std::optional<Change> found = changeAtCursor())
        revertSetting(m_workspace, found->first, found->second);
}

} // namespace csis::shell

#include "moc_changemarks.cpp"
