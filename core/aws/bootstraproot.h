// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/tofustate.h"
#include "core/config/configuration.h"
#include "core/gate/guards.h"
#include "core/terraform/gated.h"

namespace csis::aws {

/// Marks what bootstrap created, with the name of its runtime.
inline constexpr QLatin1StringView bootstrapTag{"csis_bootstrap"};

/// What the account must allow for one instance.
struct InstanceNeeds
{
    QStringList names; ///< the current one first, and whatever else its Name tag may be
    QString machineType;
    QString profile;
    bool internet = false;
    bool isReplaced = false;
};

/// The inputs of tfmodules/aws_bootstrap for one runtime.
struct BootstrapInputs
{
    QString name;
    QString account;
    QString subnet;
    QString project;
    QString runtime;
    QStringList stateBuckets;
    QMap<QString, QStringList>
        instanceProfiles; ///< each with the `bucket/prefix` locations that its instances use
    QMap<QString, QStringList> readableBuckets; ///< by instance profile: the `public_read` buckets
    QMap<QString, QString> serviceRoles;        ///< purposes by role name
    QList<InstanceNeeds> instances;
    QStringList projectTags;     ///< the values that mark the project's resources
    bool lacksAccountId = false; ///< a bucket of a single-file project has only a placeholder for its name
    bool dropsEndpoints = false; ///< nothing needs those that an earlier run created
    bool usesEfs = false;
    bool clientGroup = false;
    QStringList interfaceEndpoints;
    QStringList s3RouteTables;
    QStringList notes;     ///< what the user should know before approving
    QStringList unchecked; ///< what may still be missing afterward

    bool isEmpty() const
    {
        return stateBuckets.isEmpty() && instanceProfiles.isEmpty() && serviceRoles.isEmpty() &&
               !clientGroup && interfaceEndpoints.isEmpty() && s3RouteTables.isEmpty();
    }
};

/// The services for which the runtime's instances need an interface endpoint or a NAT gateway.
/// There are none if every instance has `internet`.
QStringList interfaceEndpointsOf(const config::Configuration &configuration,
                                 const model::AwsRuntime &runtime);

/// Everything that the runtime's root modules rely on, whether or not it exists.
BootstrapInputs bootstrapNeeds(const config::Configuration &configuration, const model::AwsRuntime &runtime);

/// Adds what an earlier bootstrap created, according to its state file, so that the plan does not destroy it.
void keepManaged(BootstrapInputs &missing, const BootstrapInputs &needs, const TofuState &state);

/// A resource of the module that was found in AWS.
struct BootstrapResource
{
    QString type;
    QString name;
    QJsonValue key;
    QJsonObject attributes; ///< enough for the provider to read the rest
    QString dependsOn = {}; ///< an address in the module, which is deleted after this resource
};

/// `state` with the resources that it lacks, or has under another ID. Nothing if there are none.
std::optional<QJsonObject> withResources(const TofuState &state, const QList<BootstrapResource> &found);

QByteArray bootstrapRoot(const BootstrapInputs &inputs, const model::AwsRuntime &runtime,
                         const QString &moduleSource);

/// The commands of the root module, up to the gate or the apply.
QList<terraform::SourcedStep> bootstrapSteps(const config::Configuration &configuration,
                                             const model::AwsRuntime &runtime, bool applies, bool removes,
                                             bool dropsEndpoints = false);
gate::Guards bootstrapGuards(const BootstrapInputs &inputs, const QList<gate::GuardSanction> &allowed);

} // namespace csis::aws
