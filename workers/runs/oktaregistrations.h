// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/identity/serverregistry.h"
#include "workers/runs/runcontext.h"

#include <QJsonArray>

namespace csis::runs {

/// Keeps the host names of one root module unique in Okta. It acts only for group builders that have
/// `server_registry`, on plans that create or destroy an instance, and never in the sandbox.
class OktaRegistrations
{
public:
    OktaRegistrations(const RunContext &context, const lifecycle::Root &root)
        : m_context(context), m_root(root)
    {
    }

    /// Blocks each host name that is taken or cannot be checked, and adds the registrations of the instances
    /// that the plan destroys to `effects`.
    QList<gate::Block> review(const QString &planJsonPath, QList<events::SideEffect> &effects);
    /// Removes those registrations if the plan was applied. What remains gets a warning and fails nothing.
    void retire(bool isApplied);

private:
    struct Destroyed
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

    void readPlan(const QJsonArray &changes);
    QList<gate::Block> reviewRegistry(const model::Builder &builder,
                                      const identity::ServerRegistry &registry);
    std::optional<gate::Block> checkName(const model::Instance &instance, const QString &group,
                                         const Result<QList<identity::RegisteredServer>> &servers) const;

    const RunContext &m_context;
    const lifecycle::Root &m_root;
    QStringList m_created; ///< module addresses
    QList<Destroyed> m_destroyed;
    QList<Retirement> m_retirements;
};

} // namespace csis::runs
