// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace csis::shell {

/// Decides when to ask AWS and the instances, and keeps the summary up to date.
///
/// It reads the status every two minutes while the Overview is shown. With a shared backend, it also reads
/// when Studio comes to the front, because the other pages need what colleagues have applied. No timer ever
/// asks an instance, because idle stop could take that load for work. The check for drift takes a request for
/// some resources, so it is repeated only every quarter of an hour.
class StatusSchedule : public QObject
{
    Q_OBJECT

public:
    StatusSchedule(Workspace *workspace, QWidget *page);

    bool isReading() const { return m_isReading; }
    bool isBusy() const { return m_isReading || m_isCheckingDrift || m_isAsking; }
    bool isRunActive() const { return m_isRunActive; }
    /// Whether the summary has all that is known.
    bool isSettled() const { return !m_isSummarizing; }

    /// The user's request, which renews everything.
    void refresh();
    /// Only a check that the user has asked for may write its report into the project.
    void checkDrift(bool writesReport);
    void cancel();
    /// Call when something may have changed in AWS.
    void invalidate();
    /// Call when the page has come into view.
    void readIfDue();
    /// During a run nothing is read, because its half-recorded apply would look like a colleague's.
    void setRunActive(bool active);

    // The answers to the signals.
    void setStatus(const Result<operations::DeploymentStatus> &status);
    void setDrift(const overview::DriftCheck &drift);
    void setAnswers(const QList<operations::InstanceStatus> &answers);

Q_SIGNALS:
    void statusAsked();
    void usageAsked();
    void answersAsked(const QStringList &instances);
    void driftAsked(bool writesReport);
    void cancelAsked();
    void backendsRead();
    void activityChanged();

private:
    void clear();
    void read();
    void readDetails();
    void askInstances(const QStringList &names);
    void summarize();

    Workspace *m_workspace;
    QWidget *m_page;
    QTimer m_expiry;
    QDeadlineTimer m_usageExpiry;
    QDeadlineTimer m_driftExpiry;
    QHash<QString, QDeadlineTimer> m_answerExpiry; ///< by instance
    QStringList m_explainedStops;
    int m_generation = 0; ///< changes with the project and the target
    bool m_isDue = true;
    bool m_awaitsBackend = true;
    bool m_wantsAnswers = true;
    bool m_isReading = false;
    bool m_isAsking = false;
    bool m_isCheckingDrift = false;
    bool m_isRunActive = false;
    bool m_isSummarizing = false;
    bool m_hasNewFacts = false;
};

} // namespace csis::shell
