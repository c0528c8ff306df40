// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/contexthelp.h"

#include "core/model/registry.h"
#include "core/schema/textcontext.h"
#include "widgets/editor/editordocument.h"
#include "widgets/editor/editorview.h"
#include "widgets/editpage/editpage.h"
#include "widgets/editpage/manualwindow.h"
#include "widgets/forms/itemform.h"
#include "widgets/problems/problemview.h"
#include "widgets/workspace/editortabs.h"

#include <QDockWidget>
#include <QKeySequence>
#include <QWidget>

using namespace Qt::StringLiterals;

namespace csis::shell {

ContextHelp::ContextHelp(Workspace *workspace, EditPage *page)
    : QObject(page), m_workspace(workspace), m_page(page)
{
    connect(m_page->form(), &forms::ItemForm::helpAsked, this, &ContextHelp::explainField);
    connect(m_page->problems(), &problems::ProblemView::ruleAsked, this, [this](const Diagnostic &finding) {
        m_page->help()->showRule(finding.id, finding.message);
        showHelp();
    });
    connect(workspace->tabs(), &EditorTabs::helpAsked, this, &ContextHelp::explainPlace);
    workspace->actions()
        ->add(u"help.what"_s, u"help"_s, tr("&Context help"), {QKeySequence(Qt::Key_F1)},
              [this] {
                  if (m_page->isVisible())
                      explain();
                  else
                      showManual();
              })
        ->setProperty("always", true);
    workspace->actions()
        ->add(u"help.manual"_s, {}, tr("&Manual"), {}, [this] { showManual(); })
        ->setProperty("always", true);
}

void ContextHelp::showManual()
{
    auto *manual = m_workspace->window()->findChild<ManualWindow *>();
    if (!manual)
        manual = new ManualWindow(m_workspace->window());
    manual->show();
    manual->raise();
}

// Raises the help panel without taking the focus.
void ContextHelp::showHelp()
{
    if (auto *dock = m_page->findChild<QDockWidget *>(u"help"_s)) {
        dock->show();
        dock->raise();
    }
}

void ContextHelp::explainField(const QString &key)
{
    const schema::Kind *kind = m_page->form()->content().kind;
    if (!kind)
        return;
    m_page->help()->showField(*kind, key);
    showHelp();
}

void ContextHelp::explainPlace(const QString &file, int line, int column)
{
    const schema::Kind *document = model::documentKindOf(file);
    const schema::TextContext context =
        document ? schema::contextAt(*document, m_workspace->tabs()->document(file)->text(), line, column)
                 : schema::TextContext();
    if (context.kind) {
        const QString typed = m_workspace->tabs()
                                  ->document(file)
                                  ->text()
                                  .section(u'\n', line, line)
                                  .section(u':', 0, 0)
                                  .trimmed();
        m_page->help()->showField(*context.kind,
                                  context.field ? context.field->name : typed.section(u' ', -1));
    } else if (document) {
        m_page->help()->showField(*document, {});
    } else {
        m_page->help()->showWindow(m_workspace->actions()->all());
    }
    showHelp();
}

void ContextHelp::explain()
{
    const QWidget *focus = m_workspace->window()->focusWidget();
    const editor::EditorView *shown = m_workspace->tabs()->currentView();
    if (shown && focus && shown->isAncestorOf(focus)) {
        explainPlace(m_workspace->tabs()->currentFile(), shown->editor()->caretLine(),
                     shown->editor()->caretColumn());
    } else if (focus && m_page->form()->isAncestorOf(focus)) {
        explainField(m_page->form()->focusedKey());
    } else if (const Diagnostic *finding = focus && m_page->problems()->isAncestorOf(focus)
                                               ? m_page->problems()->currentFinding()
                                               : nullptr) {
        m_page->help()->showRule(finding->id, finding->message);
        showHelp();
    } else if (const schema::Kind *kind = focus && m_page->outline()->isAncestorOf(focus)
                                              ? model::listKind(m_page->outline()->currentKind())
                                              : nullptr) {
        m_page->help()->showField(*kind, {});
        showHelp();
    } else {
        m_page->help()->showWindow(m_workspace->actions()->all());
        showHelp();
    }
}

} // namespace csis::shell

#include "moc_contexthelp.cpp"
