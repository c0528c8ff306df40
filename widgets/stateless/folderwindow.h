// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/log/linestore.h"
#include "widgets/log/logpanel.h"
#include "widgets/look/elidedlabel.h"
#include "widgets/look/messagebar.h"
#include "widgets/run/targetstrip.h"
#include "widgets/stateless/adoptiontab.h"
#include "widgets/stateless/changestab.h"
#include "widgets/stateless/folderform.h"
#include "widgets/stateless/reportview.h"

#include <QProgressBar>
#include <QPushButton>
#include <QTabWidget>

namespace csis::stateless {

/// The window in which a Terraform folder is checked, planned and applied. It starts no process itself.
class FolderWindow : public QWidget
{
    Q_OBJECT
public:
    FolderWindow();

    FolderForm *form() const { return m_form; }
    log::LogDocument *logDocument() const { return m_log; }
    log::LogPanel *logPanel() const { return m_logPanel; }
    bool isBusy() const { return m_running.has_value(); }
    /// Must be called once for each runAsked().
    void finishRun(int exitCode, const csis::desk::StatelessReport &report);

Q_SIGNALS:
    void runAsked(csis::desk::StatelessAction action, const csis::desk::StatelessOptions &options);
    void stopAsked();

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    using Action = desk::StatelessAction;
    using Kind = look::MessageBar::Kind;

    QLayout *makeButtonRow();
    void makeTabs();
    desk::StatelessOptions options() const;
    void check(bool thenPlan);
    void start(Action action);
    void confirmApply();
    void stop();
    void finishCheck(const desk::StatelessCheck &result);
    void finishPlan(const desk::StatelessPlan &plan);
    void finishApply(int exitCode, const desk::StatelessReport &report);
    void showPlan(const std::optional<desk::StatelessPlan> &plan);
    void showResult(Kind kind, const QString &text, QWidget *tab = nullptr);
    void ask(const QString &question, const QString &answer, const std::function<void()> &accepted);
    void invalidatePlan();
    void reset();
    void updateControls();

    FolderForm *m_form = new FolderForm;
    QPushButton *m_checkButton = new QPushButton(tr("&Check"));
    QPushButton *m_planButton = new QPushButton(tr("&Plan"));
    QPushButton *m_applyButton = new QPushButton(tr("&Apply…"));
    QPushButton *m_stopButton = new QPushButton(tr("&Stop"));
    QProgressBar *m_progress = new QProgressBar;
    look::ElidedLabel *m_activity = new look::ElidedLabel(Qt::ElideRight);
    run::TargetStrip *m_strip = new run::TargetStrip;
    look::MessageBar *m_result = new look::MessageBar;
    QTabWidget *m_tabs = new QTabWidget;
    ReportView *m_problems;
    ChangesTab *m_changes = new ChangesTab;
    AdoptionTab *m_adoption = new AdoptionTab;
    ReportView *m_notes;
    log::LogDocument *m_log = new log::LogDocument(this);
    log::LogPanel *m_logPanel = new log::LogPanel;

    std::optional<Action> m_running;
    std::optional<desk::StatelessPlan> m_plan;
    desk::StatelessOptions m_runOptions; ///< of the latest run
    bool m_canApply = false;             ///< m_plan passed the gate, and no input changed since
    bool m_planAfterCheck = false;
    bool m_checkFailed = false;
    bool m_stopping = false;
    bool m_closeAfterApply = false;
};

} // namespace csis::stateless
