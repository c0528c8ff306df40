// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/statusschedule.h"

#include "widgets/workspace/elsewhere.h"

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::shell {
namespace {

bool hasSharedBackend(const config::Configuration &project)
{
    return project.settings.config.useStateBackends &&
           std::ranges::any_of(project.builders.value(config::BuilderClass::StateBackend),
                               [](const config::BuilderPtr &backend) { return backend->type != "local"_L1; });
}

} // namespace

StatusSchedule::StatusSchedule(Workspace *workspace, QWidget *page)
    : QObject(page), m_workspace(workspace), m_page(page)
{
    m_expiry.setObjectName(u"status-expiry"_s);
    m_expiry.setParent(this);
    m_expiry.setSingleShot(true);
    m_expiry.setInterval(2min);
    connect(&m_expiry, &QTimer::timeout, this, [this] {
        m_workspace->live()->setCurrent(false);
        m_isDue = true;
        m_awaitsBackend = false;
        readIfDue();
        if (!m_isReading)
            m_workspace->live()->markStale();
    });
    connect(workspace->live(), &LiveStatus::changed, this, &StatusSchedule::summarize);
    connect(this, &StatusSchedule::activityChanged, this, &StatusSchedule::summarize);
    connect(workspace->live(), &LiveStatus::answersNeeded, this, &StatusSchedule::askInstances);
    connect(workspace, &Workspace::verdictChanged, this, [this] {
        if (m_page->isVisible() || m_awaitsBackend)
            readIfDue();
    });
    connect(workspace, &Workspace::rescanAsked, this, [this] {
        m_awaitsBackend = true;
        readIfDue();
    });
    connect(workspace, &Workspace::projectChanged, this, &StatusSchedule::clear);
    connect(workspace, &Workspace::targetChanged, this, &StatusSchedule::clear);
    workspace->refresher()->add(u"overview"_s, page, [this] { summarize(); });
}

void StatusSchedule::clear()
{
    cancel();
    ++m_generation;
    m_isDue = m_awaitsBackend = m_wantsAnswers = true;
    m_usageExpiry = m_driftExpiry = {};
    m_answerExpiry.clear();
    m_explainedStops.clear();
}

void StatusSchedule::summarize()
{
    m_hasNewFacts = true;
    if (m_isSummarizing || !(m_workspace->isTargetValidated() || m_workspace->live()->facts().isStale))
        return;
    m_hasNewFacts = false;
    m_isSummarizing = true;
    overview::Facts facts = m_workspace->overviewFacts();
    facts.isRunActive = m_isRunActive;
    facts.isChecking = isBusy();
    QSet<QString> causes;
    for (const LiveStatus::Activity &activity : m_workspace->live()->activities()) {
        if (activity.retry)
            causes.insert(activity.result);
    }
    facts.failedCommands = int(causes.size());
    workElsewhere(
        this, [facts] { return overview::summarize(facts); },
        [this, generation = m_generation](const overview::SummaryPtr &summary) {
            m_isSummarizing = false;
            if (generation == m_generation)
                m_workspace->live()->setSummary(summary);
            if (m_hasNewFacts)
                summarize();
        });
}

void StatusSchedule::refresh()
{
    if (m_isRunActive)
        return;
    m_wantsAnswers = true;
    m_usageExpiry = m_driftExpiry = {};
    m_answerExpiry.clear();
    m_workspace->live()->forgetResults();
    read();
}

void StatusSchedule::checkDrift(bool writesReport)
{
    if (m_isRunActive)
        return;
    m_isCheckingDrift = true;
    m_driftExpiry.setRemainingTime(15min);
    Q_EMIT driftAsked(writesReport);
    Q_EMIT activityChanged();
}

void StatusSchedule::cancel()
{
    m_expiry.stop();
    m_isReading = m_isCheckingDrift = m_isAsking = false;
    Q_EMIT cancelAsked();
    Q_EMIT activityChanged();
}

void StatusSchedule::invalidate()
{
    // A read that is under way may have missed the change.
    if (m_isCheckingDrift)
        m_driftExpiry = {};
    cancel();
    m_workspace->live()->setCurrent(false);
    m_isDue = m_awaitsBackend = true;
    m_usageExpiry = {};
    readIfDue();
    if (!m_isReading)
        m_workspace->live()->markStale();
}

void StatusSchedule::setRunActive(bool active)
{
    m_isRunActive = active;
    m_wantsAnswers = true;
    m_driftExpiry = {};
    m_workspace->live()->setDrift(std::nullopt);
    invalidate();
}

void StatusSchedule::readIfDue()
{
    if (m_isRunActive || !m_workspace->verdict() || !m_workspace->isTargetValidated())
        return;
    if (!m_isDue) {
        readDetails();
        return;
    }
    const config::ConfigurationPtr project = m_workspace->configuration(); // null after some errors
    const bool isCloud = m_workspace->target() == run::Target::Cloud;
    // The other pages show a problem too, which an apply may just have resolved.
    const bool isNeededElsewhere =
        std::exchange(m_awaitsBackend, false) && ((isCloud && project && hasSharedBackend(*project)) ||
                                                  (m_workspace->live()->status().read.isValid() &&
                                                   m_workspace->live()->summary()->condition.problems > 0));
    if (!m_page->isVisible() && !isNeededElsewhere)
        return;
    const meta::MetaState &meta = m_workspace->verdict()->meta;
    // In the cloud, a colleague may have applied what this checkout has no record of.
    if (isCloud || !meta.storageState.isEmpty() || !meta.launchParams.isEmpty() ||
        !meta.instanceState.isEmpty())
        read();
}

void StatusSchedule::read()
{
    m_isDue = false;
    m_expiry.stop();
    m_isReading = true;
    Q_EMIT statusAsked();
    Q_EMIT activityChanged();
}

void StatusSchedule::setStatus(const Result<operations::DeploymentStatus> &status)
{
    m_isReading = false;
    m_workspace->live()->setStatus(status);
    m_expiry.start();
    if (status)
        readDetails();
    Q_EMIT activityChanged();
    if (!status)
        return;
    // Reading the status has renewed what is known about the backends.
    Q_EMIT backendsRead();
}

void StatusSchedule::setDrift(const overview::DriftCheck &drift)
{
    m_isCheckingDrift = false;
    m_workspace->live()->setDrift(drift);
    Q_EMIT activityChanged();
}

void StatusSchedule::setAnswers(const QList<operations::InstanceStatus> &answers)
{
    m_isAsking = false;
    m_workspace->live()->addAnswers(answers);
    Q_EMIT activityChanged();
}

void StatusSchedule::readDetails()
{
    const operations::DeploymentStatus &status = m_workspace->live()->status();
    if (!m_page->isVisible() || m_isReading || !m_workspace->live()->isCurrent() || status.needsSignIn)
        return;
    QStringList names;
    bool isDeployed = !status.storages.isEmpty();
    for (const operations::InstanceStatus &one : status.instances) {
        isDeployed |= !one.id.isEmpty();
        // Only its console says whether it was idle stop that shut an instance down.
        const QString stop = one.id + one.started.toString(Qt::ISODate);
        const bool isNewStop = one.stopReason.kind == "shutdown"_L1 && !m_explainedStops.contains(stop);
        if (isNewStop)
            m_explainedStops.append(stop);
        if (isNewStop || (m_wantsAnswers && one.state == "running"_L1))
            names.append(one.name);
    }
    m_wantsAnswers = false;
    askInstances(names);
    if (isDeployed && m_usageExpiry.hasExpired()) {
        m_usageExpiry.setRemainingTime(15min);
        Q_EMIT usageAsked();
    }
    if (isDeployed && m_driftExpiry.hasExpired())
        checkDrift(false);
}

void StatusSchedule::askInstances(const QStringList &names)
{
    if (m_isRunActive || m_workspace->target() == run::Target::Sandbox)
        return;
    QStringList due;
    for (const QString &name : names) {
        if (m_answerExpiry[name].hasExpired()) {
            m_answerExpiry[name].setRemainingTime(1min);
            due.append(name);
        }
    }
    if (due.isEmpty())
        return;
    m_isAsking = true;
    Q_EMIT answersAsked(due);
    Q_EMIT activityChanged();
}

} // namespace csis::shell

#include "moc_statusschedule.cpp"
