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
    /// What identifies the objects. With a store, a cluster that cannot be listed is only a note.
    enum class Source : quint8 {
        Labels,     ///< the run has no store
        FirstStore, ///< the labels do, until the apply has recorded them
        Records,    ///< the listing only shows whether the store is outdated
    };

    ClusterSweep(const EstateRequest &request, const Workspace &workspace, Source source);

    /// Call before the first plan. Errors: "stateless.copy", "stateless.estate", "stateless.provider-place".
    Result<void> start(const QList<hcl::Syntax> &root);
    /// Call with a plan from which AWS discovery learned nothing. Returns true if another plan is needed.
    Result<bool> learn(const PlanView &view, const gate::DetailedPlan &plan, const std::stop_token &stop);
    /// The objects that the next plan needs in addition to `known`.
    QList<Seed> seeds(const QList<Seed> &known) const;
    /// Makes the labels identify the objects that an outdated store lacks.
    void completeRecords() { m_usesLabels = true; }
    const ClusterObjects &objects() const { return m_objects; }
    /// Lists the clusters again. Errors: "stateless.changed" if objects appeared, disappeared or got a higher
    /// revision after the plan, those of the listing.
    Result<void> checkUnchanged(const std::stop_token &stop) const;
    /// The URLs of the clusters whose labels identified the objects.
    const QStringList &servers() const { return m_servers; }
    QList<Error> check(const PlanView &view) const;
    /// Adds its notes and counts to the report.
    void report(events::Estate &estate) const;

private:
    struct Listed
    {
        QString server;
        QStringList denied; ///< undeclared kinds
    };

    Result<void> sweep(const QString &alias, const PlanView &view, const std::stop_token &stop);
    Result<Listed> list(const QString &alias, ClusterObjects &into, const std::stop_token &stop) const;

    const EstateRequest &m_request;
    const Workspace &m_workspace;
    Source m_source;
    bool m_usesLabels;
    bool m_isEvaluating = false;
    ClusterProviders m_providers;
    ClusterObjects m_objects;
    QSet<QString> m_declaredKinds; ///< by path
    QStringList m_listedAliases;
    QStringList m_servers;
    QStringList m_gaps;
};

} // namespace csis::stateless
