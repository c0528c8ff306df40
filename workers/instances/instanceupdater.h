// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/instanceupdates.h"
#include "core/operations/liveupdate.h"
#include "core/operations/sideeffects.h"
#include "workers/cloud/resourceactions.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// Lists and performs the live updates of one root module.
class InstanceUpdater
{
public:
    InstanceUpdater(LoadedTree &tree, QString root, QProcessEnvironment environment,
                    cloud::Progress progress);

    /// One side effect for each running instance that the plan keeps and that has something to catch up on.
    /// Error "side-effect.unsafe" if the plan attaches a restored volume to a stopped instance, or would lock
    /// out a renamed user.
    Result<QList<events::SideEffect>> list(const gate::DetailedPlan &plan) const;

    /// Updates the instances, given as IDs by name, in parallel, and records their reports. An unreachable
    /// instance stays pending, and is an error only if it has never reported or keeps access that should be
    /// revoked.
    Result<void> perform(const cloud::AwsClient &client, const QMap<QString, QString> &instances);

    /// Turns off password logins on a running instance, and fails unless it confirms that.
    Result<void> secureSsh(const cloud::AwsClient &client, const QString &name, const QString &id) const;

private:
    struct Job;

    Result<Job> prepare(const Result<QString> &launchScript, const QString &name, const QString &id,
                        operations::LiveUpdate::Action action) const;
    Result<void> finish(const Job &job);

    LoadedTree &m_tree;
    config::ConfigurationPtr m_configuration;
    QString m_root;
    QProcessEnvironment m_environment;
    cloud::Progress m_progress;
};

/// See aws::couldMistakeAtBoot().
QString mistakenVolumeMessage(const QString &instance, const QString &storage);

Result<void> recordContents(LoadedTree &tree, const QString &name, const meta::InstanceContents &contents);

struct LaunchScripts
{
    QMap<QString, QString> byId;
    QStringList problems;
};

/// Reads the launch scripts of those instances, given as IDs by name, whose contents meta-state does not
/// record.
LaunchScripts readLaunchScripts(const config::Configuration &configuration, const meta::MetaState &meta,
                                const QMap<QString, QString> &instances,
                                const QProcessEnvironment &environment);

/// The same for all launched instances.
LaunchScripts readLaunchScripts(const config::Configuration &configuration, const meta::MetaState &meta,
                                const QProcessEnvironment &environment);

} // namespace csis::runs
