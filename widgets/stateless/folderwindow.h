// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/log/logpanel.h"
#include "widgets/look/elidedlabel.h"
#include "widgets/look/messagebar.h"
#include "widgets/run/reviewpanel.h"
#include "widgets/run/runfollower.h"
#include "widgets/run/stopclicks.h"
#include "widgets/stateless/adoptiontab.h"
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
    /// Must be told the end of the process once for each runAsked().
    run::RunFollower *follower() const { return m_follower; }
    run::ReviewPanel *review() const { return m_review; }
    log::LogPanel *logPanel() const { return m_logPanel; }
    bool isBusy() const { return m_isBusy; }
    /// Takes the standard output of the process.
    void feedOutput(const QByteArray &bytes);

Q_SIGNALS:
    void runAsked(csis::desk::StatelessAction action, const csis::desk::StatelessOptions &options);
    void stopAsked();
    void answerGiven(const csis::events::Ask &question, bool yes);

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    using Action = desk::StatelessAction;
    using Kind = look::MessageBar::Kind;

    QLayout *makeButtonRow();
    void makeMoreMenu();
    void makeTabs();
    desk::StatelessOptions options() const;
    /// `remedyOptions` apply to this one command.
    void check(Action then, const QStringList &remedyOptions = {});
    void applyRemedy(const Remedy &remedy);
    void start(Action action);
    void answer(bool yes);
    bool isApplying() const;
    void stop();
    void finishRun();
    void finishCheck(const desk::StatelessCheck &result);
    void finishExport();
    void offerExportRemedy(const Advice &advice);
    void offerRecords();
    void offerDecisions();
    void refreshReview();
    void showResult(Kind kind, const QString &text, QWidget *tab = nullptr);
    void ask(const QString &question, const QString &answer, const std::function<void()> &accepted);
    void invalidatePlan();
    void reset();
    void updateControls();

    FolderForm *m_form = new FolderForm;
    QPushButton *m_checkButton = new QPushButton(tr("&Check"));
    QPushButton *m_planButton = new QPushButton(tr("&Plan"));
    QPushButton *m_applyButton = new QPushButton(tr("Plan and &apply…"));
    QPushButton *m_stopButton = new QPushButton(tr("&Stop"));
    QPushButton *m_moreButton = new QPushButton(tr("&More"));
    QAction *m_setUpRecords = new QAction(tr("Set up records and apply…"), this);
    QProgressBar *m_progress = new QProgressBar;
    look::ElidedLabel *m_activity = new look::ElidedLabel(Qt::ElideRight);
    run::TargetStrip *m_strip = new run::TargetStrip;
    look::MessageBar *m_result = new look::MessageBar;
    QTabWidget *m_tabs = new QTabWidget;
    ReportView *m_problems;
    run::RunFollower *m_follower = new run::RunFollower(this);
    QWidget *m_reviewTab = new QWidget;
    run::ReviewPanel *m_review = nullptr;
    DecisionList *m_blocked;
    AdoptionTab *m_adoption = new AdoptionTab;
    log::LogPanel *m_logPanel = new log::LogPanel;
    QTimer m_refreshSoon;

    Action m_action = Action::Check; ///< of the latest run
    bool m_isBusy = false;
    Action m_afterCheck = Action::Check;
    desk::StatelessOptions m_runOptions; ///< of the latest run
    QStringList m_subjects;              ///< see StatelessOptions
    QStringList m_remedyOptions;
    QAction *m_exportRemedy = new QAction(this);
    QByteArray m_checkOutput;
    bool m_hasRecords = false; ///< as of the latest check
    bool m_isOutdated = false; ///< an input changed after the latest run
    run::StopClicks m_stopClicks;
    bool m_closeAfterApply = false;
};

} // namespace csis::stateless
