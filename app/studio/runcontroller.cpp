// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/runcontroller.h"

#include "widgets/run/historyview.h"
#include "workers/desk/reviewfiles.h"

#include <QtConcurrentRun>

using namespace Qt::StringLiterals;

namespace csis::studio {

RunController::RunController(shell::MainWindow *window, desk::Desk *desk, SaveGuard *saving,
                             std::function<Invocation()> project)
    : m_window(window), m_page(window->runsPage()), m_desk(desk), m_project(std::move(project))
{
    using shell::RunsPage;
    connect(m_page, &RunsPage::runAsked, this, [this, saving](const run::RunChoice &choice) {
        saving->saveThen([this, choice] { start(choice); });
    });
    connect(m_page, &RunsPage::stopAsked, this, &RunController::stop);
    connect(m_page, &RunsPage::answerGiven, this, [this](const events::Ask &asked, bool yes) {
        m_client.answer(events::answerLine(asked, yes));
        m_page->current()->answered(yes);
    });
    for (run::RunFollower *follower : {m_page->current(), m_page->past()}) {
        connect(follower, &run::RunFollower::planMade, this, [follower](const events::Plan &plan) {
            QtConcurrent::run(desk::readPlanDetails, plan.path)
                .then(follower, [follower, plan](const runreview::PlanDetails &details) {
                    const events::Plan shown = follower->state().plans.value(plan.root);
                    if (shown.path == plan.path && shown.digest == plan.digest)
                        follower->setPlanDetails(plan.root, details);
                });
        });
    }
    connectClient();
    connectHistory();
}

void RunController::connectClient()
{
    using live::RunClient;
    const run::RunFollower *follower = m_page->current();
    connect(m_desk, &desk::Desk::environmentPrepared, this, [this](const QProcessEnvironment &environment) {
        if (const std::optional<Invocation> run = std::exchange(m_starting, std::nullopt))
            m_client.start(run->program, run->arguments, run->directory, environment);
    });
    connect(&m_client, &RunClient::output, follower, &run::RunFollower::feed);
    connect(&m_client, &RunClient::errorOutput, follower, &run::RunFollower::feedError);
    connect(&m_client, &RunClient::stopping, follower, &run::RunFollower::stopStage);
    connect(&m_client, &RunClient::finished, follower, &run::RunFollower::childEnded);
    // The result is known only when the follower has read the last of the output.
    connect(follower, &run::RunFollower::finished, this, [this, follower] {
        // The editor shows these on their lines, with their fixes, once it has asked the account itself.
        if (std::ranges::any_of(follower->review().validationErrors(), [](const Diagnostic &error) {
                return error.id == "account.snapshot"_L1 || error.id == "account.ami"_L1;
            }))
            m_window->workspace()->action(u"tools.account"_s)->trigger();
        if (m_afterRun)
            QTimer::singleShot(0, this, std::exchange(m_afterRun, nullptr));
    });
    connect(&m_client, &RunClient::failedToStart, this, [this](const QString &message) {
        m_window->workspace()->showMessage(look::MessageBar::Kind::Error,
                                           tr("The run could not start: %1").arg(message));
        m_page->current()->childEnded(-1, false);
    });
}

void RunController::start(const run::RunChoice &choice)
{
    if (isActive())
        return;
    if (m_isMerging && m_isMerging()) {
        m_window->workspace()->showMessage(
            look::MessageBar::Kind::Warning,
            tr("Your colleagues' changes are being merged. Start the run when that has finished."));
        return;
    }
    Invocation invocation = m_project();
    if (invocation.program.isEmpty()) {
        m_window->workspace()->showMessage(
            look::MessageBar::Kind::Error,
            tr("Cannot find cs-image-system. Install it next to Studio or on PATH."));
        return;
    }
    m_page->current()->begin(choice);
    invocation.arguments += run::runArguments(choice);
    m_starting = invocation;
    m_desk->prepareEnvironment(invocation.preferences);
}

void RunController::stop()
{
    if (m_client.isRunning())
        m_client.stop();
    else if (std::exchange(m_starting, std::nullopt))
        m_page->current()->childEnded(-1, true);
    else if (!m_attached.isEmpty())
        m_desk->interruptRun(m_window->workspace()->root(), m_attached);
}

void RunController::afterRun(bool stops, const std::function<void()> &then)
{
    if (!isActive()) {
        QTimer::singleShot(0, this, then);
        return;
    }
    m_afterRun = then;
    if (stops && !m_client.isStopping())
        stop();
}

void RunController::connectHistory()
{
    using desk::Desk;
    const shell::Workspace *workspace = m_window->workspace();
    connect(workspace, &shell::Workspace::projectChanged, this, [this, workspace] {
        unfollow(m_attached);
        unfollow(m_past);
        if (!workspace->root().isEmpty())
            m_desk->listRuns(workspace->root());
    });
    connect(m_page, &shell::RunsPage::pastRunAsked, this, &RunController::showPastRun);
    connect(m_desk, &Desk::runsListed, this, &RunController::runsListed);
    connect(m_desk, &Desk::runBytes, this, [this](const QString &id, const QByteArray &bytes) {
        if (id == m_attached)
            m_page->current()->feed(bytes);
        else if (id == m_past)
            m_page->past()->feed(bytes);
    });
    connect(m_desk, &Desk::runEnded, this, [this](const QString &id, int exitCode, bool byUser) {
        if (id == m_attached) {
            m_attached.clear();
            m_page->current()->childEnded(exitCode, byUser);
        } else if (id == m_past) {
            m_page->past()->childEnded(exitCode, byUser);
        }
    });
    // The history is read from disk: when a run has created its folder, when it asks, and when it has ended.
    connect(m_page->current(), &run::RunFollower::changed, this, [this, workspace] {
        const QString id = m_page->current()->state().id;
        if (!id.isEmpty() && !workspace->root().isEmpty() && std::exchange(m_listed, id) != id)
            m_desk->listRuns(workspace->root());
    });
    connect(m_page->current(), &run::RunFollower::asked, this,
            [this, workspace] { m_desk->listRuns(workspace->root()); });
    connect(m_page->current(), &run::RunFollower::finished, this, [this, workspace] {
        if (workspace->root().isEmpty())
            return;
        m_desk->pruneRuns(workspace->root(), m_window->preferencesUi()->preferences().keepRuns);
        m_desk->listRuns(workspace->root());
    });
}

void RunController::runsListed(const QString &root, const QList<desk::PastRun> &runs)
{
    if (root != m_window->workspace()->root())
        return;
    m_page->setHistory(runs);
    const auto active = std::ranges::find(runs, true, &desk::PastRun::going);
    if (isActive() || !m_attached.isEmpty() || active == runs.end())
        return;
    m_attached = active->id;
    m_page->current()->begin(run::choiceOf(*active), true);
    m_desk->followRun(root, active->id);
    m_window->workspace()
        ->message(shell::Topic::Run)
        ->showMessage(look::MessageBar::Kind::Info,
                      tr("Following a run that was started outside this window."));
}

void RunController::showPastRun(const QString &id)
{
    unfollow(m_past);
    const QList<desk::PastRun> runs = m_page->view()->history()->runs();
    const auto run = std::ranges::find(runs, id, &desk::PastRun::id);
    if (run == runs.end())
        return;
    m_past = id;
    m_page->past()->begin(run::choiceOf(*run), true);
    m_desk->followRun(m_window->workspace()->root(), id);
}

void RunController::unfollow(QString &id)
{
    if (!id.isEmpty())
        m_desk->unfollowRun(std::exchange(id, {}));
}

} // namespace csis::studio

#include "moc_runcontroller.cpp"
