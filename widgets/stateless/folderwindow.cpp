// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/folderwindow.h"

#include "widgets/look/icons.h"
#include "widgets/stateless/applydialog.h"

#include <QBoxLayout>
#include <QCloseEvent>
#include <QMessageBox>
#include <QScrollArea>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int blockedExitCode = 3;

} // namespace

FolderWindow::FolderWindow()
    : m_problems(new ReportView(tr("Problems"))), m_notes(new ReportView(tr("Notes")))
{
    resize(1200, 740);
    makeTabs();
    auto *inputs = new QScrollArea;
    inputs->setWidget(m_form);
    inputs->setWidgetResizable(true);
    inputs->setFrameShape(QFrame::NoFrame);
    inputs->setFocusPolicy(Qt::NoFocus);
    auto *results = new QWidget;
    auto *column = new QVBoxLayout(results);
    column->setSpacing(look::spaceSmall);
    column->addLayout(makeButtonRow());
    column->addWidget(m_result);
    column->addWidget(m_tabs, 1);
    auto *splitter = new QSplitter;
    splitter->addWidget(inputs);
    splitter->addWidget(results);
    splitter->setChildrenCollapsible(false);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({310, 890});
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    outer->addWidget(splitter);

    connect(m_form, &FolderForm::edited, this, &FolderWindow::invalidatePlan);
    connect(m_form, &FolderForm::scopeChanged, this, &FolderWindow::reset);
    connect(m_form, &FolderForm::folderChosen, m_checkButton, &QPushButton::click);
    for (const DecisionList *list : {m_changes->decisions(), m_adoption->decisions()})
        connect(list, &DecisionList::edited, this, &FolderWindow::invalidatePlan);
    connect(m_log, &log::LogDocument::grown, this, [this] {
        if (isBusy() && m_log->finishedLines() > 0)
            m_activity->setText(m_log->text(m_log->finishedLines() - 1).left(200));
    });
    addAction(tr("Close"), QKeySequence::Close, this, &QWidget::close);
    reset();
}

QLayout *FolderWindow::makeButtonRow()
{
    auto *row = new QHBoxLayout;
    const auto add = [this, row](QPushButton *button, const QString &icon, const QKeySequence &keys,
                                 const std::function<void()> &clicked) {
        button->setIcon(look::icon(icon));
        button->setToolTip(keys.toString(QKeySequence::NativeText));
        addAction(button->text(), keys, button, &QPushButton::click);
        connect(button, &QPushButton::clicked, this, clicked);
        row->addWidget(button);
    };
    add(m_checkButton, u"check"_s, Qt::Key_F5, [this] { check(false); });
    add(m_planButton, u"gate"_s, Qt::CTRL | Qt::SHIFT | Qt::Key_F5, [this] { check(true); });
    add(m_applyButton, u"run"_s, Qt::CTRL | Qt::Key_F5, [this] { confirmApply(); });
    add(m_stopButton, u"stop"_s, Qt::SHIFT | Qt::Key_F5, [this] { stop(); });
    m_progress->setRange(0, 0);
    m_progress->setFixedWidth(60);
    m_progress->setAccessibleName(tr("The command is running"));
    m_activity->setForegroundRole(QPalette::PlaceholderText);
    row->addWidget(m_progress);
    row->addWidget(m_activity, 1);
    row->addWidget(m_strip);
    return row;
}

void FolderWindow::makeTabs()
{
    m_problems->setPlaceholderText(tr(
        "Check reads the folder and lists what stateless mode does not support. It needs no credentials."));
    m_logPanel->setDocument(m_log, u"stateless"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(m_problems, tr("Problems"));
    m_tabs->addTab(m_changes, {});
    m_tabs->addTab(m_adoption, {});
    m_tabs->addTab(m_notes, {});
    m_tabs->addTab(m_logPanel, tr("Log"));
}

desk::StatelessOptions FolderWindow::options() const
{
    desk::StatelessOptions all = m_form->options();
    all.decisions = m_adoption->decisions()->checked() + m_changes->decisions()->checked();
    return all;
}

void FolderWindow::check(bool thenPlan)
{
    m_planAfterCheck = thenPlan;
    m_runOptions = options();
    showPlan({});
    m_problems->clear();
    start(Action::Check);
}

void FolderWindow::start(Action action)
{
    m_running = action;
    m_canApply = m_stopping = m_closeAfterApply = false;
    const QString text = action == Action::Check  ? tr("Checking…")
                         : action == Action::Plan ? tr("Planning…")
                                                  : tr("Applying…");
    m_log->note(text);
    showResult(Kind::Info, text, action == Action::Check ? nullptr : m_logPanel);
    // Otherwise the focus moves on to Stop, where a repeated key press would end the run.
    m_tabs->setFocus();
    updateControls();
    Q_EMIT runAsked(action, m_runOptions);
}

void FolderWindow::confirmApply()
{
    auto *dialog = new ApplyDialog(*m_plan, m_runOptions, this);
    connect(dialog, &QDialog::accepted, this, [this] {
        if (m_canApply)
            start(Action::Apply);
    });
    dialog->open();
}

void FolderWindow::stop()
{
    if (std::exchange(m_stopping, true) && m_running == Action::Apply) {
        ask(tr("The apply is already stopping. Forcing it can leave resources without ownership tags or "
               "records."),
            tr("Force stop"), [this] { Q_EMIT stopAsked(); });
        return;
    }
    showResult(Kind::Info, tr("Stopping after the current operations…"));
    Q_EMIT stopAsked();
}

void FolderWindow::finishRun(int exitCode, const desk::StatelessReport &report)
{
    const std::optional<Action> action = std::exchange(m_running, std::nullopt);
    m_activity->clear();
    for (QMessageBox *question : findChildren<QMessageBox *>())
        question->reject();
    if (action == Action::Apply)
        finishApply(exitCode, report);
    else if (m_stopping || m_runOptions != options())
        showResult(Kind::Info, tr("Stopped. Nothing was changed."));
    else if (action == Action::Check && report.check)
        finishCheck(*report.check);
    else if (action == Action::Plan && report.plan && exitCode == (report.plan->passed ? 0 : blockedExitCode))
        finishPlan(*report.plan);
    else
        showResult(Kind::Error, report.error,
                   action == Action::Plan && m_checkFailed ? static_cast<QWidget *>(m_problems) : m_logPanel);
    updateControls();
}

void FolderWindow::finishCheck(const desk::StatelessCheck &result)
{
    m_problems->showCheck(result, m_runOptions.folder);
    m_form->setDefaults(m_runOptions.estate.isEmpty() ? result.estate : QString(),
                        m_runOptions.records.isEmpty() ? result.records : QString());
    m_checkFailed = hasErrors(result.problems);
    // Errors do not prevent a plan, because it resolves some of them by installing modules.
    if (m_planAfterCheck && (!m_runOptions.estate.isEmpty() || !result.estate.isEmpty())) {
        start(Action::Plan);
    } else if (m_planAfterCheck) {
        showResult(Kind::Warning,
                   tr("Enter an estate name. It marks the resources of this folder, so use the same name "
                      "every time."),
                   m_problems);
        updateControls();
        m_form->focusEstate();
    } else if (m_checkFailed) {
        showResult(Kind::Error,
                   tr("This folder cannot run in stateless mode. Fix the errors and check again."),
                   m_problems);
    } else if (!result.undecided.isEmpty()) {
        showResult(Kind::Warning, tr("No errors, %1 undecided. Plan to decide.").arg(result.undecided.size()),
                   m_problems);
    } else {
        showResult(Kind::Ok, tr("This folder can run in stateless mode."), m_problems);
    }
}

void FolderWindow::finishPlan(const desk::StatelessPlan &plan)
{
    showPlan(plan);
    m_canApply = plan.passed && plan.hasChanges();
    if (std::ranges::any_of(plan.candidates, &desk::AdoptionCandidate::blocks)) {
        showResult(Kind::Error,
                   tr("Blocked: a resource with the same name already exists. Adopt it or use another name, "
                      "then plan again."),
                   m_adoption);
    } else if (!plan.passed &&
               (std::ranges::any_of(plan.changes, gate::isRefused) || !plan.failedChecks.isEmpty())) {
        showResult(Kind::Error,
                   tr("The gate blocked this plan. Allow each blocked change or edit the configuration, then "
                      "plan again."),
                   m_changes);
    } else if (!plan.passed) {
        showResult(Kind::Error, tr("The gate blocked this plan."), m_notes);
    } else if (plan.hasChanges() || !plan.complete || !plan.kept.isEmpty()) {
        QStringList text{plan.hasChanges() ? tr("The gate passed this plan: %1.").arg(plan.summary())
                                           : tr("Nothing to apply.")};
        if (!plan.candidates.isEmpty())
            text.append(tr("Similar resources already exist; see Adoption."));
        if (!plan.kept.isEmpty())
            text.append(tr("Resources that are no longer declared are kept; see Notes."));
        if (!plan.complete)
            text.append(tr("Some types could not be checked for removed resources; see Notes."));
        showResult(text.size() > 1 ? Kind::Warning : Kind::Ok, text.join(u' '),
                   plan.changes.isEmpty() ? static_cast<QWidget *>(m_notes) : m_changes);
    } else {
        showResult(Kind::Ok, tr("No changes: estate %1 matches the configuration.").arg(plan.estate),
                   m_changes);
    }
}

void FolderWindow::finishApply(int exitCode, const desk::StatelessReport &report)
{
    if (exitCode == 0 && report.plan) {
        m_changes->decisions()->removeApplied();
        m_adoption->decisions()->removeApplied();
        showResult(Kind::Ok,
                   tr("Applied to estate %1: %2.").arg(report.plan->estate, report.plan->summary()));
        if (m_closeAfterApply)
            close();
    } else if (exitCode == blockedExitCode) {
        showResult(Kind::Warning,
                   tr("Nothing was applied, because the folder or its resources changed after you reviewed "
                      "the plan. Plan again."),
                   m_logPanel);
    } else {
        showResult(m_stopping ? Kind::Warning : Kind::Error,
                   tr("The apply did not finish. Plan again to see what remains.") + u'\n' + report.error,
                   m_logPanel);
    }
    showPlan({});
}

void FolderWindow::showPlan(const std::optional<desk::StatelessPlan> &plan)
{
    m_plan = plan;
    m_canApply = false;
    const desk::StatelessPlan shown = plan.value_or(desk::StatelessPlan());
    m_changes->setPlan(shown);
    m_adoption->setPlan(shown);
    const auto setTitle = [this](const QWidget *tab, const QString &title, qsizetype count) {
        m_tabs->setTabText(m_tabs->indexOf(tab), m_plan ? u"%1 (%2)"_s.arg(title).arg(count) : title);
    };
    setTitle(m_changes, tr("Changes"), shown.changes.size());
    setTitle(m_adoption, tr("Adoption"), m_adoption->decisions()->topLevelItemCount());
    setTitle(m_notes, tr("Notes"), m_notes->showNotes(shown));
}

void FolderWindow::showResult(Kind kind, const QString &text, QWidget *tab)
{
    m_result->showMessage(kind, text, {}, false);
    if (tab)
        m_tabs->setCurrentWidget(tab);
}

void FolderWindow::ask(const QString &question, const QString &answer, const std::function<void()> &accepted)
{
    auto *box = new QMessageBox(QMessageBox::Question, windowTitle(), question, QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(box->addButton(answer, QMessageBox::AcceptRole), &QPushButton::clicked, this, accepted);
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

void FolderWindow::invalidatePlan()
{
    m_canApply = false;
    if (m_plan)
        showResult(Kind::Warning, tr("This plan is out of date. Plan again to include your choices."));
    updateControls();
}

void FolderWindow::reset()
{
    m_changes->decisions()->clear();
    m_adoption->decisions()->clear();
    m_problems->clear();
    showPlan({});
    showResult(Kind::Info,
               tr("Stateless mode finds resources by their tags and ignores the folder's state. Choose a "
                  "folder and an estate, then plan. Nothing changes until you confirm an apply."),
               m_problems);
    updateControls();
}

void FolderWindow::updateControls()
{
    const desk::StatelessOptions current = m_form->options();
    for (QWidget *input :
         std::initializer_list<QWidget *>{m_form, m_adoption, m_changes->decisions(), m_checkButton})
        input->setEnabled(!isBusy());
    m_planButton->setEnabled(!isBusy() && m_form->hasTarget());
    m_applyButton->setEnabled(m_canApply);
    m_stopButton->setEnabled(isBusy());
    m_progress->setVisible(isBusy());

    const run::Target target = current.sandboxProject.isEmpty() ? run::Target::Cloud : run::Target::Sandbox;
    QString detail = target == run::Target::Sandbox ? tr("no real cloud") : tr("your AWS account");
    if (target == run::Target::Cloud && m_plan && !m_plan->targets.isEmpty())
        detail = m_plan->targets.first() +
                 (m_plan->targets.size() > 1 ? u" +%1"_s.arg(m_plan->targets.size() - 1) : QString());
    m_strip->setTarget(target, detail);
    m_strip->setVisible(m_form->hasTarget());
    QStringList title{current.folder.section(u'/', -1),
                      m_form->hasTarget() ? run::targetWord(target) : QString(), tr("Terraform folder")};
    title.removeAll(QString());
    setWindowTitle(title.join(u" · "_s));
}

void FolderWindow::closeEvent(QCloseEvent *event)
{
    if (m_running == Action::Apply) {
        event->ignore();
        ask(tr("An apply is running. The window can close when it has succeeded. To end it early, use Stop."),
            tr("Close when finished"), [this] { m_closeAfterApply = true; });
    } else if (isBusy() && !m_stopping) {
        stop();
    }
}

} // namespace csis::stateless

#include "moc_folderwindow.cpp"
