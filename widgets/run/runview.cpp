// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runview.h"

#include "widgets/log/logpanel.h"
#include "widgets/log/logview.h"
#include "widgets/look/emptystate.h"
#include "widgets/look/icons.h"
#include "widgets/look/look.h"
#include "widgets/run/historyview.h"
#include "widgets/run/plannedrun.h"
#include "widgets/run/runfollower.h"

#include <QApplication>
#include <QCheckBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabWidget>
#include <QToolButton>
#include <QTreeView>

using namespace Qt::StringLiterals;

namespace csis::run {

QString countsText(const events::Counts &counts)
{
    QString text = RunView::tr("create %1").arg(counts.create);
    if (counts.update > 0)
        text += u", "_s + RunView::tr("change %1").arg(counts.update);
    return text + u", "_s + RunView::tr("replace %1").arg(counts.replace) + u", "_s
           + RunView::tr("destroy %1").arg(counts.destroy);
}

RunView::RunView(RunFollower *follower, QWidget *parent)
    : QWidget(parent), m_now(follower), m_follower(follower), m_history(new HistoryView), m_tabs(new QTabWidget),
      m_sequence(new QToolButton), m_planned(new RunModel(this)), m_why(new QLabel), m_command(new QLabel),
      m_side(new QStackedWidget),
      m_tree(new QTreeView), m_log(new log::LogPanel)
{
    m_tree->setAccessibleName(tr("Steps of the run"));
    m_tree->setUniformRowHeights(true);
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->header()->setStretchLastSection(false);
    m_tree->setMinimumWidth(240);
    m_sequence->setCheckable(true);
    m_sequence->setAutoRaise(true);
    m_sequence->setIcon(look::icon(u"follow"_s));
    m_sequence->setText(tr("What will run"));
    m_sequence->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_sequence->setToolTip(tr("Show the steps and commands of the next run"));
    connect(m_sequence, &QToolButton::clicked, this, [this] {
        showModel();
        if (isSequenceShown())
            m_tree->setFocus();
    });

    auto *split = new QSplitter(Qt::Vertical);
    split->addWidget(m_tree);
    auto *empty = new look::EmptyState;
    empty->setContent(u"runs"_s, tr("What a run would do"),
                      tr("Select a step to see its command and purpose. Its log appears here once it runs."));
    m_side->addWidget(m_log);
    m_side->addWidget(empty);
    m_why->setWordWrap(true);
    m_why->setTextFormat(Qt::PlainText);
    m_why->setAccessibleName(tr("Purpose of this step"));
    m_command->setWordWrap(true);
    m_command->setTextFormat(Qt::PlainText);
    m_command->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_command->setFont(look::Look::fixedFont());
    m_command->setForegroundRole(QPalette::PlaceholderText);
    m_command->setAccessibleName(tr("Command of this step"));
    auto *about = new QWidget;
    auto *said = new QVBoxLayout(about);
    said->setContentsMargins(look::space, look::spaceSmall, look::space, 0);
    said->setSpacing(look::spaceTiny);
    said->addWidget(m_why);
    said->addWidget(m_command);
    auto *side = new QWidget;
    auto *column = new QVBoxLayout(side);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(look::spaceTiny);
    column->addWidget(about);
    column->addWidget(m_side, 1);
    split->addWidget(side);
    split->setSizes({240, 440});
    split->setChildrenCollapsible(false);
    m_tabs->setDocumentMode(true);
    m_tabs->setAccessibleName(tr("Views of the run"));
    m_tabs->addTab(split, tr("Steps and logs"));
    auto *corner = new QWidget;
    auto *cornerRow = new QHBoxLayout(corner);
    cornerRow->setContentsMargins(0, 0, 0, 0);
    cornerRow->addWidget(m_allSteps = new QCheckBox(tr("All steps")));
    cornerRow->addWidget(m_sequence);
    m_tabs->setCornerWidget(corner);
    connect(m_tabs, &QTabWidget::currentChanged, corner, [this, corner, split] { corner->setVisible(m_tabs->currentWidget() == split); });
    connect(m_allSteps, &QCheckBox::toggled, this, &RunView::hideRoutineSteps);
    auto *page = new QSplitter;
    page->addWidget(m_history);
    page->addWidget(m_tabs);
    page->setStretchFactor(1, 1);
    page->setSizes({280, 930});
    page->setChildrenCollapsible(false);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(page, 1);

    connect(m_tree, &QTreeView::pressed, this, [this] { m_chosen = true; });
    connect(m_log, &log::LogPanel::saveAsked, this, &RunView::saveLogAsked);
    link();
}

void RunView::setFollower(RunFollower *follower)
{
    if (m_follower == follower)
        return;
    m_follower = follower;
    link();
}

void RunView::link()
{
    delete m_link;
    m_link = new QObject(this);
    m_chosen = false;
    m_sequence->setChecked(false);
    showModel();
    m_log->setDocument(m_follower->log({}), tr("Run"));

    connect(m_follower, &RunFollower::changed, m_link, [this] { refresh(); });
    connect(m_follower, &RunFollower::stepStarted, m_link, [this](const QString &step) { stepBegan(step); });
    connect(m_follower->model(), &QAbstractItemModel::rowsInserted, m_link, [this] { m_tree->expandAll(); });
    connect(m_follower->model(), &QAbstractItemModel::modelReset, m_link, [this] {
        m_chosen = false;
        m_log->setDocument(m_follower->log({}), tr("Run"));
    });
    connect(m_follower, &RunFollower::finished, m_link, [this] {
        if (m_chosen)
            return;
        for (const StepRow &step : m_follower->state().steps) { // what went wrong is what one wants to read
            if (step.state == StepState::Failed || step.state == StepState::Refused) {
                if (!m_follower->state().groups.contains(step.planned.id)) {
                    m_tree->setCurrentIndex(m_follower->model()->indexOf(step.planned.id));
                    return;
                }
            }
        }
    });
    refresh();
}

bool RunView::isSequenceShown() const
{
    return m_tree->model() == m_planned;
}

// Before a run: what it would go through. From its start on: what it does.
void RunView::showModel()
{
    const RunState::Phase phase = m_follower->state().phase;
    const bool none = phase == RunState::Phase::Idle && m_follower == m_now; // one of the past may still be on its way
    const bool sequence = none || (m_sequence->isChecked() && !m_follower->state().isActive());
    QAbstractItemModel *wanted = sequence ? static_cast<QAbstractItemModel *>(m_planned) : m_follower->model();
    if (m_tree->model() == wanted)
        return;
    QItemSelectionModel *before = m_tree->selectionModel();
    m_chosen = false;
    m_tree->setModel(wanted);
    if (before)
        before->deleteLater();
    m_tree->header()->setSectionResizeMode(RunModel::Title, QHeaderView::Stretch);
    m_tree->header()->setSectionResizeMode(RunModel::State, QHeaderView::ResizeToContents);
    m_tree->header()->setSectionResizeMode(RunModel::Time, QHeaderView::ResizeToContents);
    m_tree->setColumnHidden(RunModel::State, sequence);
    m_tree->setColumnHidden(RunModel::Time, sequence);
    m_tree->expandAll();
    m_side->setCurrentIndex(sequence ? 1 : 0);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &index) { showStep(index); });
    showStep({});
}

void RunView::setRoots(const QList<lifecycle::Root> &roots)
{
    if (roots == m_roots)
        return;
    m_roots = roots;
    refreshSequence();
}

void RunView::refreshSequence()
{
    const QString chosen = isSequenceShown() ? m_tree->currentIndex().data(RunModel::StepIdRole).toString() : QString();
    m_planned->setState(plannedRun(m_roots, m_choice));
    if (!isSequenceShown())
        return;
    m_tree->expandAll();
    if (const QModelIndex again = m_planned->indexOf(chosen); again.isValid())
        m_tree->setCurrentIndex(again);
    else
        showStep({});
}

QString RunView::stepText() const
{
    return m_why->text() + u'\n' + m_command->text();
}

void RunView::stepBegan(const QString &step)
{
    showModel();
    const QModelIndex index = m_follower->model()->indexOf(step);
    for (QModelIndex up = index.parent(); up.isValid(); up = up.parent())
        m_tree->expand(up);
    m_chosen = m_chosen || m_log->view()->hasSelection();
    if (!m_chosen)
        m_tree->setCurrentIndex(index);
    m_tree->scrollTo(index);
}

void RunView::showLog(const QString &step)
{
    m_tabs->setCurrentWidget(m_tree->parentWidget());
    m_tree->setCurrentIndex(m_follower->model()->indexOf(step));
    m_chosen = true;
}

void RunView::hideRoutineSteps()
{
    for (const StepRow &step : isSequenceShown() ? QList<StepRow>() : m_follower->state().steps) {
        if (step.planned.kind != events::StepKind::Clean && step.planned.kind != events::StepKind::ApplyCheck)
            continue;
        if (const QModelIndex row = m_follower->model()->indexOf(step.planned.id); row.isValid())
            m_tree->setRowHidden(row.row(), row.parent(), !m_allSteps->isChecked() && step.state != StepState::Failed && step.state != StepState::Refused);
    }
}

void RunView::setChoice(const RunChoice &choice)
{
    if (std::exchange(m_choice, choice) != choice)
        refreshSequence();
}

void RunView::setMayStart(bool may)
{
    m_mayStart = may;
    refresh();
}

void RunView::refresh()
{
    // What may be started is a matter of the run of now, whichever is shown.
    const bool active = m_now->state().isActive();
    const bool shownActive = m_follower->state().isActive();
    m_history->setMayStart(m_mayStart && !active);
    if (shownActive)
        m_sequence->setChecked(false);
    m_sequence->setVisible(!shownActive && m_follower->state().phase != RunState::Phase::Idle);
    showModel();
    hideRoutineSteps();
}

QString RunView::statusText() const
{
    const RunState &state = m_follower->state();
    QString text;
    switch (state.phase) {
    case RunState::Phase::Idle:
        break;
    case RunState::Phase::Starting:
        text = tr("starting…");
        break;
    case RunState::Phase::Stopping:
        text = state.stopStage == "interrupt"_L1   ? tr("stopping, waiting for locks to be released…")
               : state.stopStage == "terminate"_L1 ? tr("terminating…")
                                                   : tr("killed");
        break;
    case RunState::Phase::Running:
        text = state.steps.isEmpty() ? tr("starting…") : tr("%1 of %2 steps").arg(state.done()).arg(state.total());
        if (const StepRow *step = state.running())
            text = tr("%1 · %2").arg(text, step->planned.title);
        if (state.asked && m_follower->isAttached())
            text = tr("%1 · waiting for approval where it was started").arg(text);
        else if (state.asked)
            text = tr("waiting for your approval");
        else if (const auto left = state.remaining(QDateTime::currentDateTime()))
            text = *left < 1 ? tr("%1 · almost done").arg(text) : tr("%1 · about %2 left").arg(text, durationText(*left));
        break;
    case RunState::Phase::Finished:
        if (!state.incompatible.isEmpty())
            text = tr("unsupported protocol version %1").arg(state.incompatible);
        else if (state.endedByUser)
            text = tr("stopped by you");
        else if (state.exitCode == 0)
            text = tr("finished");
        else if (state.finished && state.finished->verdict == events::RunVerdict::Refused)
            text = tr("needs a decision");
        else if (state.finished && state.finished->cancelled == true)
            text = tr("cancelled");
        else if (m_follower->isAttached() && !state.finished)
            text = tr("interrupted");
        else
            text = tr("failed");
        if (state.finished && state.finished->duration)
            text += u" · "_s + durationText(double(*state.finished->duration) / 1000);
        break;
    }
    // A run of the past is not to be taken for the one of now.
    if (m_follower != m_now && state.started)
        text = tr("%1: %2").arg(whenText(state.startedAt, QDateTime::currentDateTime()), text);
    return text;
}

void RunView::showStep(const QModelIndex &index)
{
    const QString why = index.data(RunModel::WhyRole).toString();
    const QString command = index.siblingAtColumn(RunModel::Title).data(RunModel::CommandRole).toString();
    m_why->setText(why);
    m_why->setVisible(!why.isEmpty());
    m_command->setText(command);
    m_command->setVisible(!command.isEmpty());
    m_command->parentWidget()->setVisible(!why.isEmpty() || !command.isEmpty());
    const QString step = index.data(RunModel::StepIdRole).toString();
    if (isSequenceShown()) {
        m_side->setCurrentIndex(1);
        return;
    }
    const QModelIndex title = index.siblingAtColumn(RunModel::Title);
    if (!step.isEmpty())
        m_log->setDocument(m_follower->log(step), title.data().toString());
    else
        m_log->setDocument(m_follower->log({}), tr("Run"));
}

} // namespace csis::run

#include "moc_runview.cpp"
