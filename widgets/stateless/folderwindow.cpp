// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/stateless/folderwindow.h"

#include "core/base/remedies.h"
#include "core/events/codec.h"
#include "core/stateless/refusal.h"
#include "widgets/look/icons.h"

#include <QBoxLayout>
#include <QCloseEvent>
#include <QFileDialog>
#include <QJsonDocument>
#include <QMenu>
#include <QMessageBox>
#include <QScreen>
#include <QScrollArea>
#include <QSplitter>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

QString consequenceOf(const gate::Block &block, const events::Gate &gate)
{
    for (const events::Change &change : gate.changes) {
        for (const gate::Loss &loss : change.losses) {
            if (change.address == block.address && loss.rule == block.arguments[u"allow"_s])
                return loss.text;
        }
    }
    return block.message;
}

QList<DecisionList::Row> blockedRows(const events::Gate &gate, const events::Estate &estate)
{
    using enum desk::Decision::Kind;
    using Remedy = gate::Remedy::Kind;
    QHash<QString, QString> labels;
    for (const events::EstateChange &change : estate.changes) {
        if (!change.id.isEmpty())
            labels.insert(change.address, u"%1 (%2)"_s.arg(change.address, change.id));
    }
    QList<DecisionList::Row> rows;
    for (const gate::Block &block : gate.blocks) {
        const QString label = labels.value(block.address, block.address);
        for (const gate::Remedy &remedy : block.advice.remedies) {
            if (remedy.kind == Remedy::AllowDestroy)
                rows.append({{AllowDestroy, block.address, {}},
                             {FolderWindow::tr("Allow destroy"), label,
                              FolderWindow::tr("It is deleted with its data")}});
            else if (remedy.kind == Remedy::Ignore)
                rows.append({{Ignore, block.address, remedy.arguments.value(1)},
                             {FolderWindow::tr("Ignore"), label,
                              FolderWindow::tr("It stays; someone else manages it")}});
            else if (remedy.kind == Remedy::AllowChange)
                rows.append({{AllowChange, block.address, block.arguments[u"allow"_s]},
                             {FolderWindow::tr("Allow change"), label, consequenceOf(block, gate)}});
        }
    }
    return rows;
}

} // namespace

FolderWindow::FolderWindow()
    : m_problems(new ReportView(tr("Problems"))),
      m_blocked(
          new DecisionList(tr("Blocked changes"), {tr("Your decision"), tr("Resource"), tr("Consequence")}))
{
    resize(QSize(1200, 740).boundedTo(screen()->availableSize().expandedTo({1024, 700})));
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
    for (const DecisionList *list : {m_blocked, m_adoption->decisions()})
        connect(list, &DecisionList::edited, this, &FolderWindow::invalidatePlan);
    connect(m_follower->log({}), &log::LogDocument::grown, this, [this] {
        if (const log::LogDocument *log = m_follower->log({}); isBusy() && log->finishedLines() > 0)
            m_activity->setText(log->text(log->finishedLines() - 1).left(200));
    });
    m_refreshSoon.setSingleShot(true);
    m_refreshSoon.setInterval(30);
    connect(&m_refreshSoon, &QTimer::timeout, this, &FolderWindow::refreshReview);
    connect(m_follower, &run::RunFollower::reviewChanged, &m_refreshSoon, qOverload<>(&QTimer::start));
    connect(&look::Look::instance(), &look::Look::changed, this, &FolderWindow::refreshReview);
    connect(m_follower, &run::RunFollower::asked, this, [this] { m_tabs->setCurrentWidget(m_reviewTab); });
    connect(m_follower, &run::RunFollower::finished, this, &FolderWindow::finishRun);
    connect(m_review->approval(), &run::ApprovalBar::approved, this, [this] { answer(true); });
    connect(m_review->approval(), &run::ApprovalBar::declined, this, [this] { answer(false); });
    // Queued, because the next run deletes the button.
    connect(m_review->cards(), &run::ReviewCards::remedyChosen, this, &FolderWindow::applyRemedy,
            Qt::QueuedConnection);
    connect(
        m_exportRemedy, &QAction::triggered, this,
        [this] { applyRemedy(m_exportRemedy->data().value<Remedy>()); }, Qt::QueuedConnection);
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
    add(m_checkButton, u"check"_s, Qt::Key_F5, [this] { check(Action::Check); });
    add(m_planButton, u"gate"_s, Qt::CTRL | Qt::SHIFT | Qt::Key_F5, [this] { check(Action::Plan); });
    add(m_applyButton, u"run"_s, Qt::CTRL | Qt::Key_F5, [this] { check(Action::Apply); });
    add(m_stopButton, u"stop"_s, Qt::SHIFT | Qt::Key_F5, [this] { stop(); });
    makeMoreMenu();
    row->addWidget(m_moreButton);
    m_progress->setRange(0, 0);
    m_progress->setFixedWidth(60);
    m_progress->setAccessibleName(tr("The command is running"));
    m_activity->setForegroundRole(QPalette::PlaceholderText);
    row->addWidget(m_progress);
    row->addWidget(m_activity, 1);
    return row;
}

void FolderWindow::makeMoreMenu()
{
    auto *menu = new QMenu(m_moreButton);
    const auto add = [this, menu](const QString &text, Action action,
                                  const std::function<QString()> &chooseFile) {
        menu->addAction(text, this, [this, action, chooseFile] {
            m_subjects = {chooseFile ? chooseFile() : QString()};
            if (!chooseFile || !m_subjects.first().isEmpty())
                check(action);
        });
    };
    const QString filter = tr("States (*.tfstate);;All files (*)");
    add(tr("&Import a state…"), Action::ImportState, [this, filter] {
        return QFileDialog::getOpenFileName(this, tr("Import a state"), options().folder, filter);
    });
    // The command never overwrites a file.
    add(tr("&Export a state…"), Action::ExportState, [this, filter] {
        return QFileDialog::getSaveFileName(this, tr("Export a state"),
                                            options().folder + u"/exported.tfstate"_s, filter, nullptr,
                                            QFileDialog::DontConfirmOverwrite);
    });
    menu->addSeparator();
    add(tr("&Destroy the estate…"), Action::Destroy, {});
    m_moreButton->setMenu(menu);
    connect(
        m_setUpRecords, &QAction::triggered, this,
        [this] {
            m_form->setInitsRecords(true);
            check(m_afterCheck == Action::ImportState ? Action::ImportState : Action::Apply);
        },
        Qt::QueuedConnection);
}

void FolderWindow::makeTabs()
{
    m_problems->setPlaceholderText(tr(
        "Check reads the folder and lists what stateless mode does not support. It needs no credentials."));
    m_logPanel->setDocument(m_follower->log({}), u"stateless"_s);
    auto *planAndApply = new QAction(tr("Plan and apply…"), this);
    connect(planAndApply, &QAction::triggered, m_applyButton, &QPushButton::click);
    m_review = new run::ReviewPanel(planAndApply);
    m_blocked->setMaximumHeight(150);
    auto *column = new QVBoxLayout(m_reviewTab);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_blocked);
    column->addWidget(m_review, 1);
    m_tabs->setDocumentMode(true);
    m_tabs->setCornerWidget(m_strip);
    m_tabs->addTab(m_problems, tr("Problems"));
    m_tabs->addTab(m_reviewTab, tr("Review"));
    m_tabs->addTab(m_adoption, {});
    m_tabs->addTab(m_logPanel, tr("Log"));
}

desk::StatelessOptions FolderWindow::options() const
{
    desk::StatelessOptions all = m_form->options();
    all.decisions = m_adoption->decisions()->checked() + m_blocked->checked();
    all.subjects = m_subjects;
    all.remedyOptions = m_remedyOptions;
    return all;
}

void FolderWindow::applyRemedy(const Remedy &remedy)
{
    if (remedy.task != task::retag)
        return check(m_afterCheck, m_remedyOptions + remedy.arguments);
    m_subjects = remedy.arguments.last(2);
    check(Action::Move, m_afterCheck == Action::ImportState ? QStringList() : m_remedyOptions);
}

void FolderWindow::check(Action then, const QStringList &remedyOptions)
{
    m_remedyOptions = remedyOptions;
    m_afterCheck = then;
    m_runOptions = options();
    m_problems->clear();
    start(Action::Check);
}

void FolderWindow::start(Action action)
{
    m_action = action;
    m_isBusy = true;
    m_isOutdated = m_closeAfterApply = false;
    m_stopClicks = {};
    m_checkOutput.clear();
    m_follower->begin({});
    offerDecisions();
    if (action == Action::Check) {
        showResult(Kind::Info, tr("Checking…"));
    } else if (action == Action::ExportState) {
        showResult(Kind::Info, tr("Exporting the state…"), m_problems);
    } else {
        m_result->dismiss();
        m_tabs->setCurrentWidget(m_reviewTab);
    }
    // Otherwise the focus moves on to Stop, where a repeated key press would end the run.
    m_tabs->setFocus();
    updateControls();
    Q_EMIT runAsked(action, m_runOptions);
}

void FolderWindow::feedOutput(const QByteArray &bytes)
{
    if (m_action == Action::Check || m_action == Action::ExportState)
        m_checkOutput += bytes;
    else
        m_follower->feed(bytes);
}

void FolderWindow::answer(bool yes)
{
    if (const std::optional<events::Ask> question = m_follower->state().asked) {
        Q_EMIT answerGiven(*question, yes);
        m_follower->answered(yes);
    }
}

bool FolderWindow::isApplying() const
{
    const run::StepRow *step = m_follower->state().running();
    return isBusy() && ((step && step->planned.kind == events::StepKind::Apply) ||
                        m_follower->review().build().status == runreview::Review::Status::Applying);
}

void FolderWindow::stop()
{
    const auto meaning = m_stopClicks.click();
    if (meaning == run::StopClicks::Meaning::PartOfDoubleClick)
        return;
    if (meaning == run::StopClicks::Meaning::Force && isApplying()) {
        ask(tr("The apply is already stopping. Forcing it can leave resources without ownership tags or "
               "records."),
            tr("Force stop"), [this] { Q_EMIT stopAsked(); });
        return;
    }
    showResult(Kind::Info, tr("Stopping after the current operations…"));
    refreshReview();
    Q_EMIT stopAsked();
}

void FolderWindow::finishRun()
{
    m_isBusy = false;
    m_activity->clear();
    m_result->dismiss();
    for (QMessageBox *question : findChildren<QMessageBox *>())
        question->reject();
    if (m_action == Action::Check) {
        const std::optional<desk::StatelessCheck> check = desk::parseStatelessCheck(m_checkOutput);
        if (m_stopClicks.isStopping() || m_runOptions != options())
            showResult(Kind::Info, tr("Stopped. Nothing was changed."));
        else if (check)
            finishCheck(*check);
        else if (const QString error = m_follower->errorOutput(); !error.isEmpty())
            showResult(Kind::Error, error);
        else
            showResult(Kind::Error, tr("cs-image-system ended without a result."));
    } else if (m_action == Action::ExportState) {
        finishExport();
    } else {
        offerDecisions();
        if (std::ranges::any_of(m_follower->review().validationErrors(), needsRecords) && !m_hasRecords &&
            !m_runOptions.initRecords && m_afterCheck != Action::Destroy)
            offerRecords();
        if (m_follower->review().build().status == runreview::Review::Status::Applied) {
            const QSignalBlocker blocker(m_form); // the plan that was applied is not out of date
            m_form->setInitsRecords(false);
            if (m_action == Action::ImportState)
                showResult(Kind::Ok, tr("The state is imported. Stop using it: an ordinary apply would "
                                        "remove the ownership tags."));
            else if (m_action == Action::Move)
                showResult(Kind::Ok, tr("The resource has its new address. Plan again."));
        }
    }
    refreshReview();
    if (m_closeAfterApply && m_follower->state().exitCode == 0)
        close();
}

void FolderWindow::finishExport()
{
    const Advice advice = events::adviceFrom(QJsonDocument::fromJson(m_checkOutput)["advice"_L1]);
    if (m_follower->state().exitCode == 0)
        showResult(Kind::Ok,
                   tr("Exported the state to %1. It can contain secrets. Load it with `tofu state push`.")
                       .arg(m_subjects.value(0)));
    else if (m_stopClicks.isStopping())
        showResult(Kind::Info, tr("Stopped. Nothing was changed."));
    else if (advice.remedies.isEmpty())
        showResult(Kind::Error, m_follower->errorOutput());
    else
        offerExportRemedy(advice);
}

void FolderWindow::offerExportRemedy(const Advice &advice)
{
    m_exportRemedy->setText(advice.remedies.first().title);
    m_exportRemedy->setData(QVariant::fromValue(advice.remedies.first()));
    m_result->showMessage(Kind::Error, advice.sentence, {m_exportRemedy}, false);
}

void FolderWindow::offerRecords()
{
    m_result->showMessage(Kind::Warning,
                          tr("This folder needs a record store. Set one up in the folder, or enter the one "
                             "that your team shares."),
                          {m_setUpRecords}, false);
}

void FolderWindow::finishCheck(const desk::StatelessCheck &result)
{
    m_problems->showCheck(result, m_runOptions.folder);
    m_hasRecords = !result.records.isEmpty();
    m_form->setDefaults(m_runOptions.estate.isEmpty() ? result.estate : QString(),
                        m_runOptions.records.isEmpty() ? result.records : QString());
    // Errors do not prevent a plan, because it resolves some of them by installing modules.
    if (m_afterCheck != Action::Check && (!m_runOptions.estate.isEmpty() || !result.estate.isEmpty())) {
        start(m_afterCheck);
    } else if (m_afterCheck != Action::Check) {
        showResult(Kind::Warning,
                   tr("Enter an estate name. It marks the resources of this folder, so use the same name "
                      "every time."),
                   m_problems);
        updateControls();
        m_form->focusEstate();
    } else if (result.needsRecords) {
        offerRecords();
        m_tabs->setCurrentWidget(m_problems);
    } else if (hasErrors(result.problems)) {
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

void FolderWindow::offerDecisions()
{
    const runreview::Review review = m_follower->review().build();
    const bool isApplied = review.status == runreview::Review::Status::Applied;
    if (isApplied) {
        m_blocked->removeApplied();
        m_adoption->decisions()->removeApplied();
    }
    const events::Estate estate = m_follower->review().estate().value_or(events::Estate());
    m_blocked->offer(blockedRows(review.gates.value(0), estate));
    m_blocked->setVisible(m_blocked->topLevelItemCount() > 0);
    m_adoption->setPlan(isApplied ? events::Estate() : estate);
    const int candidates = m_adoption->decisions()->topLevelItemCount();
    m_tabs->setTabText(m_tabs->indexOf(m_adoption),
                       candidates > 0 ? tr("Adoption (%1)").arg(candidates) : tr("Adoption"));
    if (std::ranges::any_of(estate.foreign.candidates, &events::AdoptionCandidate::blocks))
        showResult(Kind::Error,
                   tr("Blocked: a resource with the same name already exists. Adopt it or use another name, "
                      "then plan again."),
                   m_adoption);
    else if (review.status == runreview::Review::Status::Blocked && m_blocked->topLevelItemCount() > 0)
        showResult(Kind::Error, tr("The gate blocked this plan. Allow each blocked change or edit the "
                                   "configuration, then plan again."));
}

void FolderWindow::refreshReview()
{
    m_refreshSoon.stop();
    const run::RunState &state = m_follower->state();
    const bool hasReview = m_action != Action::Check && m_action != Action::ExportState;
    runreview::Review review = hasReview ? m_follower->review().build() : runreview::Review();
    review.sandbox = !m_runOptions.sandboxProject.isEmpty();
    if (review.status == runreview::Review::Status::None && isBusy() && hasReview)
        review.status = runreview::Review::Status::Running;
    // The others are offered as decisions, so that several can be chosen for one plan.
    for (runreview::RunBlock &block : review.blocks) {
        block.remedies.removeIf(
            [](const Remedy &one) { return one.kind != Remedy::Kind::RunAgain && one.task != task::retag; });
    }
    m_review->setReview(review, !isBusy());
    m_review->setProgress(isBusy() && !state.asked, state.done(), state.total());
    m_review->setNotice(m_isOutdated && !review.gates.isEmpty()
                            ? tr("This plan is out of date. Plan again to include your choices.")
                            : QString());
    if (state.asked && !m_stopClicks.isStopping())
        m_review->approval()->ask(review);
    else
        m_review->approval()->dismiss();
    updateControls();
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
    m_isOutdated = true;
    // Closing the project changes the target, even while the form is disabled.
    answer(false);
    refreshReview();
}

void FolderWindow::reset()
{
    m_blocked->clear();
    m_adoption->decisions()->clear();
    m_problems->clear();
    if (!isBusy())
        m_follower->forget();
    offerDecisions();
    showResult(Kind::Info,
               tr("Stateless mode finds resources by their tags and ignores the folder's state. Choose a "
                  "folder and an estate, then plan. Nothing changes until you confirm an apply."),
               m_problems);
    updateControls();
}

void FolderWindow::updateControls()
{
    const desk::StatelessOptions current = m_form->options();
    for (QWidget *input : std::initializer_list<QWidget *>{m_form, m_adoption, m_blocked, m_checkButton})
        input->setEnabled(!isBusy());
    m_planButton->setEnabled(!isBusy() && m_form->hasTarget());
    m_applyButton->setEnabled(m_planButton->isEnabled());
    m_moreButton->setEnabled(m_planButton->isEnabled());
    m_setUpRecords->setEnabled(m_planButton->isEnabled());
    m_stopButton->setEnabled(isBusy());
    m_progress->setVisible(isBusy() && !m_follower->state().asked);

    const run::Target target = current.sandboxProject.isEmpty() ? run::Target::Cloud : run::Target::Sandbox;
    m_strip->setTarget(target, target == run::Target::Sandbox ? tr("no real cloud") : tr("your AWS account"));
    m_strip->setVisible(m_form->hasTarget());
    QStringList title{current.folder.section(u'/', -1),
                      m_form->hasTarget() ? run::targetWord(target) : QString(), tr("Terraform folder")};
    title.removeAll(QString());
    setWindowTitle(title.join(u" · "_s));
}

void FolderWindow::closeEvent(QCloseEvent *event)
{
    if (isApplying()) {
        event->ignore();
        ask(tr("An apply is running. The window can close when it has succeeded. To end it early, use Stop."),
            tr("Close when finished"), [this] { m_closeAfterApply = true; });
    } else if (isBusy() && !m_stopClicks.isStopping()) {
        stop();
    }
}

} // namespace csis::stateless

#include "moc_folderwindow.cpp"
