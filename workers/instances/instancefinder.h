// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/instances/deployedproject.h"

namespace csis::runs {

/// An instance as AWS reports it now.
struct FoundInstance
{
    MachineAccess access;
    live::Machine machine;
};

/// Finds a project's instances in AWS by their recorded IDs, whether or not they are still declared.
class InstanceFinder
{
public:
    /// `command` starts each error message.
    InstanceFinder(QString command, const DeployedProject &project, SessionUse session);

    /// `name` can also be a host name or an alias. Errors: "machine.not-launched", "machine.session", and
    /// those of AwsView and cloud::machineAmong.
    Result<FoundInstance> find(const QString &name);

private:
    QString declaredName(const QString &name) const;
    Error absent(const QString &name, Error error) const;
    QString notLaunchedText(const QString &name);
    Error named(const Error &error) const;

    QString m_command;
    const DeployedProject &m_project;
    const LoadedTree &m_tree = m_project.tree();
    SessionUse m_session;
    std::optional<QStringList> m_inSandbox; ///< read on first use
};

/// The instances that the project's sandbox has, whatever the target of `tree` is.
QStringList launchedInSandbox(const LoadedTree &tree);

} // namespace csis::runs
