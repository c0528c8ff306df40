// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/desk/mapgraph.h"
#include "core/desk/pastrun.h"
#include "core/runreview/approval.h"
#include "widgets/look/messagebar.h"
#include "widgets/operations/resourceoperations.h"
#include "widgets/run/reviewpanel.h"
#include "widgets/run/runchoice.h"
#include "widgets/run/runfollower.h"
#include "widgets/run/runview.h"
#include "widgets/run/stopclicks.h"
#include "widgets/runspage/reviewcache.h"
#include "widgets/workspace/workspace.h"

#include <QMap>
#include <QTimer>
#include <QWidget>

namespace csis::shell {

/// The Runs page: starts runs, and shows the review and steps of the current or a past run.
class RunsPage : public QWidget
{
    Q_OBJECT
public:
    RunsPage(Workspace *workspace, ResourceOperations *resources);

    run::RunFollower *current() const { return m_follower; }
    run::RunFollower *past() const { return m_past; }
    run::RunView *view() const { return m_runView; }
    run::ReviewPanel *review() const { return m_review; }
    void setHistory(const QList<desk::PastRun> &runs);
Q_SIGNALS:
    void pageNeeded();
    void runAsked(const csis::run::RunChoice &choice);
    void stopAsked();
    void connectionAsked(const QString &instance);
    void answerGiven(const csis::events::Ask &asked, bool yes);
    /// Asks to read a run into past(). An empty ID means none.
    void pastRunAsked(const QString &id);
    /// What the current run's plans say about the selected target.
    void planFindingsChanged(const QList<csis::desk::MapMark> &marks, const csis::runreview::Review &review);

private:
    void makeActions();
    void connectCurrentRun();
    void connectHistory();
    void startIfValid(run::Mode mode);
    void start(run::RunChoice choice);
    void stop();
    void planAgain();
    void declineAnd(std::function<void()> next);
    void showHistory();
    void answerIfDecided();
    ReviewCache::Source sourceOf(const run::RunFollower *follower) const;
    ReviewCache &cacheOf(const run::RunFollower *follower);
    runreview::Review reviewOf(const run::RunFollower *follower);
    void reportResult();
    void applyRemedy(const runreview::Remedy &remedy);
    void editItem(const runreview::Remedy &remedy, const std::function<void()> &edited = {});
    void confirmMigration(const QString &root);
    void notify(look::MessageBar::Kind kind, const QString &text);
    void showCurrentRun();
    bool isOutdated() const;
    void refreshReview();
    void refreshReviewWhenBuilt();
    void takeBuiltReview();
    void showReview(runreview::Review review);
    void refreshActions();

    Workspace *m_workspace;
    ResourceOperations *m_resources;
    run::RunFollower *m_follower;
    run::RunFollower *m_past;
    run::RunView *m_runView;
    run::ReviewPanel *m_review = nullptr;
    ReviewCache m_currentReview;
    ReviewCache m_pastReview;
    QTimer m_refreshSoon;
    run::RunChoice m_requested;          ///< the current run, with the remedies chosen so far
    run::RunConfiguration m_startedWith; ///< its remedies hold only for this
    std::optional<runreview::Approval> m_approval;
    QString m_evaluated;                  ///< the ID of the question that `m_approval` has been tried on
    QList<events::PendingItem> m_pending; ///< at the start of the current run
    bool m_declined = false;
    std::function<void()> m_afterDecline; ///< is called once the declined run has ended
    run::StopClicks m_stopClicks;
    QString m_listedRun;           ///< the active run, if showHistory() has listed it
    QString m_configurationDigest; ///< at the start of the current run
    bool m_shownOutdated = false;
};

} // namespace csis::shell
