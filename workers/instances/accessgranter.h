// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/grantpolicies.h"
#include "core/events/sideeffect.h"
#include "core/gate/detailedplan.h"
#include "workers/cloud/requests.h"
#include "workers/runs/tree.h"

#include <map>

namespace csis::runs {

/// Lists and performs the side effect that ties the project's buckets and secrets to its instances. Their IDs
/// exist only after an apply, and a bucket has one policy for the instances of all root modules.
class AccessGranter
{
public:
    AccessGranter(const LoadedTree &tree, QString root, QProcessEnvironment environment,
                  cloud::Progress progress);

    /// One side effect for each instance that the plan launches with a bucket or a secret, and one for each
    /// bucket or secret that is wrong for the others. Error "side-effect.unsafe" if a policy or the tags
    /// would not fit.
    Result<QList<events::SideEffect>> list(const gate::DetailedPlan &plan);
    /// Waits until EC2 lists the instances that `effects` say were launched.
    Result<void> perform(const QList<events::SideEffect> &effects);

private:
    /// A bucket or a secret that differs from what the instances list.
    struct Change
    {
        model::ItemRef item;
        QString id;
        QString text;
        std::function<Result<void>()> write;
    };

    Result<cloud::AwsClient> clientOf(const QString &runtime);
    /// Finds the IDs that are not known yet. `launched` has the former ID of each instance that must have a
    /// new one.
    Result<void> findIds(const QMap<QString, QString> &launched);
    QStringList rolePatterns();
    Result<QList<Change>> changes();
    Result<void> compareBucket(const model::Storage &storage, QList<Change> &changes);
    Result<void> compareSecret(const aws::InstanceGrants &owner, const QString &name, QList<Change> &changes);

    const meta::MetaState &m_meta;
    config::ConfigurationPtr m_configuration;
    QString m_root;
    QProcessEnvironment m_environment;
    cloud::Progress m_progress;
    QList<aws::InstanceGrants> m_instances;
    QMap<QString, QString> m_ids; ///< by name; empty for an instance that does not exist
    std::map<QString, Result<cloud::AwsClient>> m_clients;
    std::map<QString, Result<live::CallerIdentity>> m_callers;
    std::optional<QStringList> m_roles;
};

} // namespace csis::runs
