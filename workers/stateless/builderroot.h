// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"
#include "workers/stateless/estateplanner.h"

namespace csis::stateless {

/// The generated root module of a builder that is bound to a stateless backend.
struct BuilderRequest
{
    QString builder;
    QString estate;
    QString folder; ///< the decrypted working copy
    QString tool;
    QStringList arguments; ///< for `tofu plan` or `tofu apply`
    QString importedState; ///< the state that the root module is moving from, if that file exists
};

/// The steps that replace `tofu plan` and `tofu apply` in a run. They leave an ordinary saved plan and a
/// temporary local state in the working copy, so that the gate, the review and meta-state work as for any
/// other root module.
class BuilderRoot : public QObject
{
public:
    BuilderRoot(BuilderRequest request, runs::LoadedTree tree, Reporter reporter);

    Result<void> plan();
    /// Fails if resources of the estate appeared or disappeared after the plan.
    Result<void> check();
    /// `output` gets what OpenTofu prints.
    Result<void> apply(const std::function<void(const QString &)> &output);
    /// Discovers the outputs that instances read, unless this run has done so already.
    Result<void> refreshOutputs();
    /// Writes a complete state, from which the root module can move to another backend.
    Result<void> exportState();
    void stop();

private:
    Result<EstateRequest> estateRequest() const;
    Result<EstatePlan> discover(Result<EstateRequest> request);
    QByteArray plannedFile(const QString &name) const;
    Result<void> write(const QString &name, const Result<QByteArray> &bytes) const;
    Result<void> writeOutputs(const Result<QByteArray> &state) const;
    QString leaseStore() const;
    QList<ProviderPlace> providerPlaces() const;

    BuilderRequest m_request;
    runs::LoadedTree m_tree;
    Reporter m_reporter;
    const model::Builder *m_builder = nullptr;
    const model::AwsRuntime *m_runtime = nullptr;
    std::optional<EstatePlanner> m_planner;
    std::function<void()> m_stop; ///< of the current work
};

} // namespace csis::stateless
