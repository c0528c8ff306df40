// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"
#include "core/overview/summary.h"

#include <QObject>

namespace csis::shell {

/// What is known about the selected target right now: what AWS and the instances last reported, the commands
/// that are working on its items, and the summary that is derived from that.
class LiveStatus : public QObject
{
    Q_OBJECT

public:
    struct Activity
    {
        /// A finished command's text stays until the next status, which has its result. The result of a check
        /// and a failure stay until the item's state changes, the user refreshes, or a run starts.
        enum class Phase { Running, Finished, Passed, Inconclusive, Failed };

        QString text;
        Phase phase = Phase::Running;
        QString result = {}; ///< of a check, or the cause of a failure
        QString log = {};
        std::function<void()> retry = {}; ///< of a failed command
        QList<Remedy> remedies = {};
    };

    using QObject::QObject;

    /// Without the parts that come from the project's files.
    const overview::Facts &facts() const { return m_facts; }
    const operations::DeploymentStatus &status() const { return m_facts.status; }
    /// After an error, the previous status stays, with its time.
    void setStatus(const Result<operations::DeploymentStatus> &status);
    /// Shows the results of an earlier session until new ones arrive.
    void setLastKnown(const std::optional<operations::DeploymentStatus> &status,
                      const std::optional<overview::UsageReport> &usage);
    /// Their logins hold until these instances stop or start, and their reports until there are newer ones.
    void addAnswers(const QList<operations::InstanceStatus> &answers);
    /// Call when the status is too old to vouch for, and no page is about to read it again.
    void markStale();
    /// The last logins and homes of an earlier session, by instance ID. They hold while an instance is
    /// stopped.
    void addPeopleReports(QHash<QString, operations::PeopleReport> reports);
    void setUsage(const overview::UsageReport &usage);
    void setDrift(const std::optional<overview::DriftCheck> &drift);
    void setCommitsBehind(int count);
    void setCommitted(bool isCommitted);
    void setDismissed(const QStringList &keys);
    void clear();
    /// False once AWS may have changed. The status is then still shown, but rules out no command, because it
    /// may not be read again until a page shows it.
    bool isCurrent() const { return m_isCurrent; }
    void setCurrent(bool current) { m_isCurrent = current; }

    /// Never null. It follows changed() after a moment, because another thread derives it.
    const overview::SummaryPtr &summary() const { return m_summary; }
    void setSummary(overview::SummaryPtr summary);

    const QHash<model::ItemRef, Activity> &activities() const { return m_activities; }
    std::optional<Activity> activity(const model::ItemRef &item) const;
    void setActivity(const QList<model::ItemRef> &items, const Activity &activity);
    /// Drops the failures and the results of checks.
    void forgetResults();

    /// An activity, or else `state` in words. Empty if there is neither.
    QString text(const model::ItemRef &item, const QString &state) const;
    /// As AWS reported it; empty if it was not read.
    QString stateOf(const model::ItemRef &item) const;

Q_SIGNALS:
    void changed();
    void summaryChanged();
    void cancelAsked(const csis::model::ItemRef &item);
    /// To ask these instances who is logged in.
    void answersNeeded(const QStringList &instances);
    void adviceDismissed(const QStringList &keys);

private:
    void mergeAnswers();

    overview::Facts m_facts;
    QHash<QString, operations::InstanceStatus> m_answers; ///< by ID
    QHash<QString, operations::PeopleReport> m_people;
    overview::SummaryPtr m_summary = std::make_shared<overview::Summary>();
    QHash<model::ItemRef, Activity> m_activities;
    bool m_isCurrent = false;
};

} // namespace csis::shell
