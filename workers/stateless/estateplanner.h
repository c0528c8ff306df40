// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/fingerprint.h"
#include "core/stateless/derivednames.h"
#include "workers/stateless/clustersweep.h"
#include "workers/stateless/estateaccess.h"

namespace csis::stateless {

/// A plan that was made from the configuration and AWS alone.
struct EstatePlan
{
    events::Estate estate;
    gate::Verdict verdict;
    gate::PlanTerms terms;
    QList<events::Account> places; ///< one for each provider configuration
    PendingApply pending;
    StoredRecords records;     ///< as stored before the plan
    qint64 revision = 0;       ///< of the records after the apply
    QString toolOutput;        ///< the changes, as `tofu plan` printed them
    bool movesRecords = false; ///< a move changes the address of a record
    bool onlyTags = true;      ///< it changes nothing but ownership tags
};

/// Discovers an estate and plans it, in a working copy that is in memory and goes with this object.
class EstatePlanner
{
public:
    static constexpr QLatin1StringView planFile{"csis-stateless.plan"};

    EstatePlanner(EstateRequest request, Reporter reporter);

    /// Reads and checks the configuration, and settles the name of the estate. Call it first.
    Result<void> inspect();
    /// Plans until discovery finds nothing new, and evaluates the last plan with the gate.
    Result<EstatePlan> plan();
    /// An ordinary state of the resources that plan() found. Changes nothing in AWS.
    Result<QByteArray> exportState();
    /// What plain OpenTofu would change in that state besides the ownership tags.
    QStringList exportNotes() const { return exportedNameNotes(m_view); }
    /// The options that the apply needs because a saved plan does not keep ephemeral variables.
    QStringList applyVariables() const;
    /// Writes the lock file of the user's root module. A failure is only a warning.
    void pinProviders();
    /// Call before applying the plan. Errors: those of ClusterSweep::checkUnchanged.
    Result<void> checkClusters() const;
    /// Ends the current work politely; called again, less so.
    void stop();

    const EstateRequest &request() const { return m_request; }
    const SourceTree &source() const { return m_survey.source; }
    EstateAccess &access() { return m_access; }
    /// Exists after plan().
    const Workspace &workspace() const { return *m_workspace; }

private:
    QStringList variableArguments() const;
    Result<void> report(const QList<Diagnostic> &diagnostics) const;
    Result<void> report(const QList<Error> &problems) const;
    Result<void> initialize();
    Result<void> signIn();
    Result<Convergence> discover();
    QList<Seed> seedsOf(const Convergence &convergence) const;
    Result<std::optional<Records>> loadRecords();
    Result<void> claimState(QList<LiveObject> &objects) const;
    Result<void> planOnce(const Convergence &convergence, const QStringList &arguments = {});
    Result<void> runPlan(const QStringList &arguments);
    Result<void> checkProviderPlaces() const;
    bool widenDiscovery();
    Result<bool> reviewForeign(Convergence &convergence);
    Result<void> startClusterSweep();
    bool clustersChangeStoreCheck();
    Result<bool> learn(Convergence &convergence);
    Result<void> converge();
    Result<void> finish(Convergence &convergence);
    Result<void> checkRegionUnchanged();
    Result<void> conclude(const Convergence &convergence);
    Result<void> evaluate();

    EstateRequest m_request;
    Reporter m_reporter;
    EstateAccess m_access; ///< outlives the tool
    Survey m_survey;
    std::shared_ptr<Tool> m_tool;
    std::optional<Workspace> m_workspace;
    std::optional<ClusterSweep> m_clusters;
    DiscoveryScope m_scope;
    Inventory m_inventory; ///< as listed before the plan
    ForeignReport m_foreign;
    NameSuffixes m_suffixes;
    int m_passes = 0;
    bool m_hasPinned = false;
    bool m_isStoreIncomplete = false;
    bool m_hasClusterEvidence = false; ///< the check of the store includes the Kubernetes objects
    PlanView m_view;
    QByteArray m_json;
    gate::DetailedPlan m_parsed;
    EstatePlan m_plan;
};

} // namespace csis::stateless
