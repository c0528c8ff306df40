// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/editoractions.h"

#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editor/yamleditor.h"
#include "widgets/workspace/editortabs.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QKeyEvent>
#include <QKeySequence>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {

EditorActions::EditorActions(Workspace *workspace) : QObject(workspace), m_workspace(workspace)
{
    Actions *actions = workspace->actions();
    const auto inEditor = [this](void (editor::YamlEditor::*command)()) {
        return [this, command] {
            Q_EMIT m_workspace->editorNeeded();
            if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
                (shown->editor()->*command)();
        };
    };
    const auto inView = [this](void (editor::EditorView::*command)()) {
        return [this, command] {
            Q_EMIT m_workspace->editorNeeded();
            if (editor::EditorView *shown = m_workspace->tabs()->currentView())
                (shown->*command)();
        };
    };
    actions->add(u"file.save"_s, u"save"_s, tr("&Save"), {QKeySequence(Qt::CTRL | Qt::Key_S)}, [this] {
        m_workspace->commitEdits();
        if (const QString file = m_workspace->tabs()->currentFile(); !file.isEmpty())
            Q_EMIT m_workspace->saveAsked(file, false);
    });
    actions->add(u"file.save-all"_s, u"save-all"_s, tr("Save a&ll"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S)}, [this] {
                     m_workspace->commitEdits();
                     Q_EMIT m_workspace->saveAllAsked();
                 });
    actions->add(u"edit.undo"_s, u"undo"_s, tr("&Undo"), {QKeySequence(Qt::CTRL | Qt::Key_Z)}, [this] {
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            shown->editorDocument()->undo();
    });
    actions->add(u"edit.redo"_s, u"redo"_s, tr("&Redo"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z)},
                 [this] {
                     if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
                         shown->editorDocument()->redo();
                 });
    actions->add(u"edit.replace"_s, {}, tr("R&eplace"), {QKeySequence(Qt::CTRL | Qt::Key_H)},
                 inView(&editor::EditorView::showReplace));
    actions->add(u"edit.comment"_s, {}, tr("&Comment or uncomment"), {QKeySequence(Qt::CTRL | Qt::Key_Slash)},
                 inEditor(&editor::YamlEditor::toggleComment));
    actions->add(u"edit.complete"_s, {}, tr("Complete &word"), {QKeySequence(Qt::CTRL | Qt::Key_Space)},
                 inEditor(&editor::YamlEditor::showCompletion));
    actions->add(u"edit.reveal"_s, u"eye"_s, tr("Show the decrypted &value"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)}, inEditor(&editor::YamlEditor::askReveal));
    actions->add(u"edit.duplicate"_s, u"duplicate"_s, tr("Duplicate line"),
                 {QKeySequence(Qt::CTRL | Qt::Key_D)}, inEditor(&editor::YamlEditor::duplicateLines));
    actions->add(u"edit.move-up"_s, {}, tr("Move line up"), {QKeySequence(Qt::ALT | Qt::Key_Up)}, [this] {
        if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
            shown->editor()->moveLines(true);
    });
    actions->add(u"edit.move-down"_s, {}, tr("Move line down"), {QKeySequence(Qt::ALT | Qt::Key_Down)},
                 [this] {
                     if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
                         shown->editor()->moveLines(false);
                 });
    actions->add(u"edit.fold"_s, {}, tr("Fold"), {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_BracketLeft)},
                 inEditor(&editor::YamlEditor::foldHere));
    actions->add(u"edit.unfold"_s, {}, tr("Unfold"),
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_BracketRight)},
                 inEditor(&editor::YamlEditor::unfoldHere));
    actions->add(u"view.zoom-in"_s, {}, tr("Larger text"),
                 {QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)},
                 inEditor(&editor::YamlEditor::zoomInStep));
    actions->add(u"view.zoom-out"_s, {}, tr("Smaller text"), {QKeySequence(Qt::CTRL | Qt::Key_Minus)},
                 inEditor(&editor::YamlEditor::zoomOutStep));
    actions->add(u"view.zoom-reset"_s, {}, tr("Reset text size"),
                 {QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_0)}, inEditor(&editor::YamlEditor::zoomReset));
    actions->add(u"edit.tab-leaves"_s, {}, tr("Tab leaves the editor"), {QKeySequence(Qt::CTRL | Qt::Key_M)},
                 [this] {
                     if (const editor::EditorView *shown = m_workspace->tabs()->currentView())
                         shown->editor()->setTabLeaves(!shown->editor()->tabLeaves());
                 });

    actions->add(u"go.line"_s, {}, tr("Go to &line…"), {QKeySequence(Qt::CTRL | Qt::Key_G)},
                 inView(&editor::EditorView::showGoToLine));
    // These shortcuts must not edit the text while a form or a list has the focus.
    for (const QString &id : {u"edit.comment"_s, u"edit.complete"_s, u"edit.duplicate"_s, u"edit.move-up"_s,
                              u"edit.move-down"_s, u"edit.fold"_s, u"edit.unfold"_s})
        m_workspace->actions()->limitKeys(id, m_workspace->tabs());
    actions->add(u"file.close"_s, {}, tr("Close &file"), {QKeySequence(Qt::CTRL | Qt::Key_W)}, [this] {
        m_workspace->commitEdits();
        if (EditorTabs *tabs = m_workspace->tabs(); tabs->isVisible() && tabs->count() > 0)
            Q_EMIT tabs->tabCloseRequested(tabs->currentIndex());
    });
    addClipboardActions();
}

// Text widgets and lists handle these keys themselves, so the menu entries only display them.
void EditorActions::addClipboardActions()
{
    const auto add = [this](const char *slot, const QString &text, QKeySequence::StandardKey key) {
        const QKeySequence keys(key);
        QAction *action =
            m_workspace->actions()->add(u"edit."_s + QLatin1StringView(slot), {}, text, {keys}, [this, keys] {
                QWidget *focus = m_workspace->window()->focusWidget();
                if (!focus)
                    return;
                for (QAction *own : focus->actions()) {
                    if (own->shortcut() == keys) {
                        own->trigger();
                        return;
                    }
                }
                QKeyEvent press(QEvent::KeyPress, keys[0].key(), keys[0].keyboardModifiers());
                QCoreApplication::sendEvent(focus, &press);
            });
        action->setShortcutContext(Qt::WidgetShortcut);
    };
    add("cut", tr("Cut"), QKeySequence::Cut);
    add("copy", tr("C&opy"), QKeySequence::Copy);
    add("paste", tr("&Paste"), QKeySequence::Paste);
}

editor::CommandKeys EditorActions::editorKeys(const Actions &actions)
{
    using editor::Command;
    static const QList<std::pair<Command, QString>> commands{
        {Command::Undo, u"edit.undo"_s},           {Command::Redo, u"edit.redo"_s},
        {Command::Complete, u"edit.complete"_s},   {Command::Fix, u"edit.fix"_s},
        {Command::Comment, u"edit.comment"_s},     {Command::TabLeaves, u"edit.tab-leaves"_s},
        {Command::Duplicate, u"edit.duplicate"_s}, {Command::ZoomIn, u"view.zoom-in"_s},
        {Command::ZoomOut, u"view.zoom-out"_s},    {Command::ZoomReset, u"view.zoom-reset"_s},
        {Command::MoveUp, u"edit.move-up"_s},      {Command::MoveDown, u"edit.move-down"_s},
        {Command::Fold, u"edit.fold"_s},           {Command::Unfold, u"edit.unfold"_s},
        {Command::Help, u"help.what"_s},           {Command::Rename, u"edit.rename"_s},
        {Command::Definition, u"go.definition"_s}, {Command::References, u"go.references"_s},
    };
    editor::CommandKeys keys;
    for (const auto &[command, id] : commands)
        keys.insert(command, actions.action(id)->shortcuts());
    return keys;
}

} // namespace csis::shell

#include "moc_editoractions.cpp"
