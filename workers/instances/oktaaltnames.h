// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/identity/serverregistry.h"
#include "core/lifecycle/emit.h"
#include "workers/runs/rootinputs.h"

namespace csis::runs {

/// Makes an instance answer to its declared name and its pool alias in Okta, besides its numbered host name.
/// Nothing is recorded: a name that Okta does not list is added by the next apply.
class OktaAltNames
{
public:
    OktaAltNames(const RootInputs &inputs, const lifecycle::Emission &emission)
        : m_inputs(inputs), m_emission(emission)
    {
    }

    /// The side effect that adds the missing names, if any. `own` is null for an instance that the plan
    /// creates, and otherwise one of `servers`.
    std::optional<events::SideEffect> review(const model::Instance &instance,
                                             const identity::ServerRegistry &registry,
                                             const QList<identity::RegisteredServer> &servers,
                                             const identity::RegisteredServer *own);
    /// Carries out the reviewed side effects. What cannot be done gets a warning and fails nothing.
    void write();

private:
    struct Pending
    {
        identity::ServerRegistry registry;
        QStringList names;
    };

    /// Without the names of servers other than `ownId`, each of which gets a warning.
    QStringList unclaimed(const QString &instance, QStringList names,
                          const QList<identity::RegisteredServer> &servers, const QString &ownId) const;
    Result<void> writeTo(const QString &instance, const Pending &pending) const;

    RootInputs m_inputs;
    const lifecycle::Emission &m_emission;
    QMap<QString, Pending> m_pending; ///< by instance
};

} // namespace csis::runs
