// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "widgets/overview/overviewpage.h"

#include <QObject>

namespace csis::studio {

/// Runs the commands that the Overview's StatusSchedule asks for. Their output is parsed in another thread.
/// The user's cache keeps the last status and usage, for the next time that the project opens.
class StatusController : public QObject
{
    Q_OBJECT

public:
    StatusController(shell::Workspace *workspace, shell::OverviewPage *page, InvocationFactory invocation);

private:
    /// A command with its output so far.
    struct Query
    {
        BackgroundCommand command;
        QByteArray output;
    };

    void start(Query &query, const QStringList &arguments);
    /// Calls `then` with the result of `work`, unless the queries were cancelled meanwhile.
    template<class Work, class Then> void parse(Work work, Then then);
    QString cacheKey() const;
    void loadLastKnown();
    void loadPeopleReports();
    void cancel();
    void takeStatus(const QString &errors);
    void readUsage(const QStringList &instances);
    void takeUsage(const QString &errors);
    void askInstances(const QStringList &names);

    shell::Workspace *m_workspace;
    shell::OverviewPage *m_page;
    InvocationFactory m_invocation;
    Query m_status;
    Query m_usage;
    Query m_answers;
    Query m_drift;
    QStringList m_asked;   ///< the instances whose answers are under way
    QStringList m_waiting; ///< and those that are asked next
    bool m_isUsagePartial = false;
    int m_generation = 0;
};

} // namespace csis::studio
