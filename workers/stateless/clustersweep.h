// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/clusterobjects.h"
#include "workers/stateless/estaterequest.h"
#include "workers/stateless/workspace.h"

namespace csis::stateless {

/// Finds an estate's Kubernetes objects between the plans of AWS discovery. The first plans evaluate the
/// provider blocks, which may depend on AWS resources; then each cluster is listed once.
class ClusterSweep
{
public:
    /// `hasRecords`: a store will identify the objects, so a cluster that cannot be listed is only a note.
    ClusterSweep(const EstateRequest &request, const Workspace &workspace, bool hasRecords);

    /// Call before the first plan. Without it, nothing is listed. Errors: "stateless.copy",
    /// "stateless.estate".
    Result<void> start(const QList<hcl::Syntax> &root);
    /// Call with a plan from which AWS discovery learned nothing. Returns true if another plan is needed.
    Result<bool> learn(const PlanView &view, const QByteArray &planJson, const std::stop_token &stop);
    QList<Seed> seeds() const { return m_objects.seeds(); }
    /// The URLs of the clusters that were listed.
    const QStringList &servers() const { return m_servers; }
    QList<Error> check(const PlanView &view) const;
    /// Adds its notes and counts to the report.
    void report(events::Estate &estate) const;

private:
    Result<void> list(const QString &alias, const PlanView &view, const std::stop_token &stop);

    const EstateRequest &m_request;
    const Workspace &m_workspace;
    bool m_hasRecords;
    bool m_isEvaluating = false;
    ClusterProviders m_providers;
    ClusterObjects m_objects;
    QStringList m_servers;
    QStringList m_gaps;
};

} // namespace csis::stateless
