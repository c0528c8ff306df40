// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"
#include "core/operations/deployment.h"

#include <QObject>

namespace csis::shell {

/// What is known about the selected target right now: the status that AWS last reported, and the commands
/// that are working on its items. The State page and the Map both show it.
class LiveStatus : public QObject
{
    Q_OBJECT

public:
    struct Activity
    {
        /// A finished command's text stays until the next status, which has its result.
        enum class Phase { Running, Finished, Failed };

        QString text;
        Phase phase = Phase::Running;
        QString cause = {}; ///< of a failure
    };

    using QObject::QObject;

    const operations::DeploymentStatus &status() const { return m_status; }
    void setStatus(const operations::DeploymentStatus &status);
    void clear();
    /// False once AWS may have changed. The status is then still shown, but rules out no command, because it
    /// may not be read again until a page shows it.
    bool isCurrent() const { return m_isCurrent; }
    void setCurrent(bool current) { m_isCurrent = current; }

    std::optional<Activity> activity(const model::ItemRef &item) const;
    void setActivity(const QList<model::ItemRef> &items, const Activity &activity);
    /// Drops the activities in one phase.
    void forget(Activity::Phase phase);
    bool isBusy() const;

    /// An activity, or else `state` in words. Empty if there is neither.
    QString text(const model::ItemRef &item, const QString &state) const;
    /// As AWS reported it; empty if it was not read.
    QString stateOf(const model::ItemRef &item) const;

Q_SIGNALS:
    void changed();
    void cancelAsked();

private:
    operations::DeploymentStatus m_status;
    QHash<model::ItemRef, Activity> m_activities;
    bool m_isCurrent = false;
};

} // namespace csis::shell
