// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

#include <map>

namespace csis::runs {

/// A declared instance as AWS reports it now.
struct FoundInstance
{
    MachineAccess access;
    live::Machine machine;
};

/// Finds a project's instances in AWS. It signs in and lists instances once for each builder.
class InstanceFinder
{
public:
    /// `command` starts each error message.
    InstanceFinder(QString command, const LoadedTree &tree, SessionUse session);

    /// `name` can also be a host name or an alias. Errors: "machine.not-launched", "account.wrong", and those
    /// of accessTo and cloud::machineAmong.
    Result<FoundInstance> find(const QString &name);

private:
    struct Listing
    {
        MachineAccess access;
        QList<live::Machine> machines;
    };

    QString declaredName(const QString &name) const;
    Result<Listing> list(const model::Instance &instance) const;
    QString notLaunchedText(const QString &name);
    Error named(const Error &error) const;

    QString m_command;
    const LoadedTree &m_tree;
    SessionUse m_session;
    std::optional<QStringList> m_inSandbox; ///< read on first use
    std::map<QString, Result<Listing>> m_listingByBuilder;
};

/// The instances that the project's sandbox has, whatever the target of `tree` is.
QStringList launchedInSandbox(const LoadedTree &tree);

} // namespace csis::runs
