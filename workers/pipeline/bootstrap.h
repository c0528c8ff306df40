// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/pipeline/accountsurvey.h"
#include "workers/runs/machines.h"

namespace csis::runs {

struct BootstrapRequest
{
    TreeOptions tree;
    QString runtime; ///< empty: the default runtime
    bool planOnly = false;
    bool ask = true;
    bool noEndpoints = false;
    bool remove = false; ///< destroy what earlier runs created
    QList<gate::GuardSanction> allowedChanges;
    bool isShutdown = false; ///< the removal of `destroy`, which edits no file and keeps what is in use
    bool sync = false;
    QStringList restoredAccess = {};
};

/// `bootstrap`: the account's part of an apply by itself, or its removal.
class BootstrapRun
{
public:
    BootstrapRun(BootstrapRequest request, const Channels &channels);

    /// Exits with 3 if the gate or a team guard blocks the plan.
    CommandAnswer run();

    RunSession &session() { return m_run; }

private:
    Result<QString> prepare(const QString &runtime);
    Result<void> connect(const QString &runtime);
    Result<void> checkTeam();
    Result<bool> runRoot();
    QString conclusion(bool changes);
    Result<QString> finishRemoval(bool changes);
    Result<void> saveClientGroups(const QStringList &groups) const;
    Result<void> declareClientGroup() const;

    BootstrapRequest m_request;
    RunContext m_run;
    std::optional<AccountSurvey> m_survey;
    QStringList m_remarks; ///< what is left to do afterward
};

} // namespace csis::runs
