// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/editpage/fileprompts.h"
#include "widgets/editpage/findview.h"
#include "widgets/editpage/hclpanel.h"
#include "widgets/editpage/helpview.h"
#include "widgets/editpage/navigator.h"
#include "widgets/editpage/planonsave.h"
#include "widgets/editpage/references.h"
#include "widgets/editpage/secretediting.h"
#include "widgets/effect/costview.h"
#include "widgets/effect/effect.h"
#include "widgets/forms/itemform.h"
#include "widgets/log/logpanel.h"
#include "widgets/operations/itemoperations.h"
#include "widgets/outline/outlineview.h"
#include "widgets/preview/previewview.h"
#include "widgets/problems/problemview.h"
#include "widgets/workspace/workspace.h"

#include <QDockWidget>
#include <QMainWindow>
#include <QWidget>

namespace csis::shell {

/// The Edit page: the outline, the YAML, and beside it the HCL or another panel.
class EditPage : public QMainWindow
{
    Q_OBJECT
public:
    /// `history` becomes one of the panels that open on demand.
    EditPage(Workspace *workspace, ItemOperations *items, QWidget *history);
    ~EditPage() override;

    outline::OutlineView *outline() const { return m_outline; }
    forms::ItemForm *form() const { return m_form; }
    preview::PreviewView *preview() const { return m_preview; }
    HclPanel *hcl() const { return m_hcl; }
    EffectView *effect() const { return m_effect; }
    CostView *costs() const { return m_costs; }
    PlanOnSave *planOnSave() const { return m_planOnSave; }
    HelpView *help() const { return m_help; }
    problems::ProblemView *problems() const { return m_problems; }
    FindView *find() const { return m_find; }
    ReferencesView *references() const { return m_references; }
    Navigator *navigator() const { return m_navigator; }
    SecretEditing *secrets() const { return m_secrets; }
    FilePrompts *prompts() const { return m_prompts; }
    /// The current row of the outline if that has the focus, otherwise the selected item.
    model::ItemRef currentItem() const;
    /// Whether preview() is in view. It is brought up to date only then.
    bool showsAllFiles() const;
    /// Takes what saveState() has returned, in this version or an earlier one.
    void restoreDocks(const QByteArray &state);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeDocks(QWidget *historyView);
    QWidget *makeEffectPanel();
    void makeActions();
    void connectViews();
    void connectOutline();
    void connectRefresh();
    QDockWidget *dock(const QString &id, const QString &title, QWidget *view, Qt::DockWidgetArea area);
    void showDock(const QString &id);
    void nextDock();
    void resetLayout();
    void showFirstItem();
    void clear();
    void refreshPreview();
    void replaceInTree(const desk::SearchQuestion &question, const QString &replacement);

    Workspace *m_workspace;
    ItemOperations *m_items;
    outline::OutlineView *m_outline = new outline::OutlineView;
    forms::ItemForm *m_form = new forms::ItemForm;
    preview::PreviewView *m_preview = new preview::PreviewView;
    HclPanel *m_hcl = nullptr;
    EffectView *m_effect = new EffectView;
    CostView *m_costs = nullptr;
    PlanOnSave *m_planOnSave = new PlanOnSave(m_workspace);
    HelpView *m_help = new HelpView;
    problems::ProblemView *m_problems = new problems::ProblemView;
    log::LogPanel *m_logPanel = new log::LogPanel;
    FindView *m_find = new FindView;
    ReferencesView *m_references = new ReferencesView;
    Navigator *m_navigator;
    SecretEditing *m_secrets;
    FilePrompts *m_prompts;
    QList<QDockWidget *> m_docks;
    QByteArray m_defaultLayout;
    bool m_justOpened = false; ///< the project has not been validated yet
};

} // namespace csis::shell
