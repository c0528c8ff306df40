// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/oktaaltnames.h"

namespace csis::runs {

/// Keeps the host names of one root module unique in Okta. It acts only for group builders that have
/// `server_registry`, and never in the sandbox.
class OktaRegistrations
{
public:
    OktaRegistrations(const RootInputs &inputs, const lifecycle::Emission &emission)
        : m_inputs(inputs), m_emission(emission), m_altNames(inputs, emission)
    {
    }

    /// Blocks each host name that is taken or cannot be checked, and adds the registrations of the instances
    /// that the plan destroys, and the missing alternative names, to `effects`.
    QList<gate::Block> review(const gate::DetailedPlan &plan, QList<events::SideEffect> &effects);
    /// Removes those registrations if the plan was applied. What remains gets a warning and fails nothing.
    void retire(bool isApplied);
    /// To be called when the apply is recorded.
    void addAltNames() { m_altNames.write(); }

private:
    struct Existing
    {
        QString name;
        QString id;
        QString privateIp;
    };
    struct Retirement
    {
        identity::ServerRegistry registry;
        identity::RegisteredServer server;
        QString instance;
    };

    void findInstances(const gate::DetailedPlan &plan);
    QList<gate::Block> reviewRegistry(const model::Builder &builder, const identity::ServerRegistry &registry,
                                      QList<events::SideEffect> &effects);
    std::optional<events::SideEffect> reviewAltNames(const model::Instance &instance,
                                                     const identity::ServerRegistry &registry,
                                                     const QList<identity::RegisteredServer> &servers);
    std::optional<gate::Block> checkName(const model::Instance &instance, const QString &group,
                                         const Result<QList<identity::RegisteredServer>> &servers) const;

    RootInputs m_inputs;
    const lifecycle::Emission &m_emission;
    QStringList m_created; ///< module addresses
    QList<Existing> m_destroyed;
    QHash<QString, Existing> m_running; ///< those that the plan keeps, by name
    QList<Retirement> m_retirements;
    OktaAltNames m_altNames;
};

} // namespace csis::runs
