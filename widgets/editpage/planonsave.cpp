// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/editpage/planonsave.h"

#include <QDockWidget>

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

bool isInFrontDock(const QWidget *view)
{
    const QWidget *dock = view;
    while (dock && !qobject_cast<const QDockWidget *>(dock))
        dock = dock->parentWidget();
    return dock && isInView(dock);
}

} // namespace

PlanOnSave::PlanOnSave(Workspace *workspace)
    : QObject(workspace), m_workspace(workspace),
      m_action(workspace->actions()->add(u"run.plan-on-save"_s, {}, tr("Plan on save"), {},
                                         [this] {
                                             setEnabled(m_workspace->target(),
                                                        !isEnabled(m_workspace->target()));
                                             fileSaved();
                                         })),
      m_view(new SavedPlanView(m_action))
{
    m_action->setCheckable(true);
    m_pause.setSingleShot(true);
    m_pause.setInterval(200);
    connect(&m_pause, &QTimer::timeout, this, &PlanOnSave::startIfDue);
    connect(workspace, &Workspace::projectChanged, this, [this] {
        m_enabled = {run::Target::Sandbox};
        reset();
    });
    connect(workspace, &Workspace::targetChanged, this, &PlanOnSave::reset);
    connect(workspace, &Workspace::verdictChanged, this, [this] {
        showWhetherOutdated();
        startIfDue();
    });
    connect(m_view, &SavedPlanView::itemActivated, workspace, &Workspace::showItem);
}

void PlanOnSave::setEnabled(run::Target target, bool enabled)
{
    m_enabled.removeAll(target);
    if (enabled)
        m_enabled.append(target);
    reset();
}

void PlanOnSave::reset()
{
    Q_EMIT cancelAsked();
    delete std::exchange(m_follower, nullptr);
    m_due = false;
    const bool enabled = isEnabled(m_workspace->target());
    m_action->setChecked(enabled);
    if (enabled)
        m_view->showNote(tr("Save to see OpenTofu's plan and the gate's result here."));
    else if (m_workspace->target() == run::Target::Cloud)
        m_view->showNote(
            tr("When this is on, each save reads your AWS account and state. Nothing is changed."));
    else
        m_view->showNote({});
}

void PlanOnSave::fileSaved()
{
    reset();
    m_due = isEnabled(m_workspace->target());
    m_pause.start();
}

void PlanOnSave::setRunActive(bool active)
{
    if (std::exchange(m_runActive, active) == active)
        return;
    // A run supersedes the plan, and an apply makes it wrong. A save during the run is planned afterwards.
    const bool due = m_due && !active;
    reset();
    m_due = due;
    startIfDue();
}

void PlanOnSave::startIfDue()
{
    if (!m_due || m_runActive || m_pause.isActive() || !m_workspace->isCurrent() || !isInFrontDock(m_view))
        return;
    m_due = false;
    const rules::VerdictPtr &verdict = m_workspace->verdict();
    if (verdict->count(Severity::Error) > 0) {
        m_view->showNote(tr("Fix the errors and save to get a plan."));
        return;
    }
    m_digest = m_workspace->unsaved().isEmpty() ? verdict->digest : QString();
    m_follower = new run::RunFollower(this);
    m_follower->begin({.mode = run::Mode::Judge, .target = m_workspace->target()});
    connect(m_follower, &run::RunFollower::finished, this, &PlanOnSave::showResult);
    m_view->showPlanning();
    Q_EMIT planAsked();
}

void PlanOnSave::showResult()
{
    runreview::ReviewBuilder builder = m_follower->review();
    if (const auto project = m_workspace->configuration())
        builder.addNames(*project, m_workspace->verdict()->meta);
    m_view->showPlan(builder.build());
    showWhetherOutdated();
}

void PlanOnSave::showWhetherOutdated()
{
    m_view->setOutdated(m_workspace->verdict()->digest != m_digest);
}

} // namespace csis::shell

#include "moc_planonsave.cpp"
