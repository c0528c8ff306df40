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

inline constexpr QLatin1StringView budgetType{"aws_budgets_budget"};
inline constexpr QLatin1StringView budgetMark{"csis_budget"}; ///< a tag of the roles

/// What the account must allow for one instance.
struct InstanceNeeds
{
    QStringList names; ///< the current one first, and whatever else its Name tag may be
    QString machineType;
    QString profile;
    bool internet = false;
    bool isReplaced = false;
    QString zone = {};              ///< unless it is that of the subnet
    bool needsRepositories = false; ///< its first boot installs packages from the internet
    bool hasFixedAddress = false;
};

/// A monthly budget for the whole account.
struct Budget
{
    int dollars = 0;
    QStringList emails;
};

/// The permissions boundary of a role.
struct Boundary
{
    QString arn;
    bool isOurs = true;
};

/// The inputs of tfmodules/aws_bootstrap for one runtime.
struct BootstrapInputs
{
    QString name;
    QString account;
    QString subnet;
    QString project;
    QString uuid;
    QString runtime;
    QStringList stateBuckets;
    QMap<QString, QStringList>
        instanceProfiles; ///< each with the `bucket/prefix` locations that its instances use
    QMap<QString, QStringList> readableBuckets; ///< by instance profile: the `public_read` buckets
    QMap<QString, QString> serviceRoles;        ///< purposes by role name
    QMap<QString, model::Access> access;        ///< by instance profile
    QString partition;
    QString boundary;                   ///< the declared one
    QMap<QString, Boundary> boundaries; ///< what each role is to have
    model::Tags tags;
    std::optional<Budget> budget; ///< it is called `name`
    bool dropsBudget = false;
    QList<InstanceNeeds> instances;
    QStringList projectTags;     ///< the values that mark the project's resources
    bool lacksAccountId = false; ///< a bucket of a single-file project has only a placeholder for its name
    bool dropsEndpoints = false; ///< nothing needs those that an earlier run created
    bool usesEfs = false;
    bool clientGroup = false;
    QStringList interfaceEndpoints;
    QStringList s3RouteTables;
    QMap<QString, QString>
        sharedNetwork;     ///< route tables and VPCs of others that it changes, each with the harm
    QStringList notes;     ///< what the user should know before approving
    QStringList unchecked; ///< what may still be missing afterward

    /// Whether a resource with these tags is one of the project's, for this runtime.
    bool hasCreated(const QMap<QString, QString> &resourceTags) const;
    bool isEmpty() const
    {
        return stateBuckets.isEmpty() && instanceProfiles.isEmpty() && serviceRoles.isEmpty() && !budget &&
               !dropsBudget && !clientGroup && interfaceEndpoints.isEmpty() && s3RouteTables.isEmpty();
    }
};

/// What `access` gives the instances, by instance profile.
QMap<QString, model::Access> accessByRole(const config::Configuration &configuration,
                                          const model::AwsRuntime &runtime);

/// The services for which the runtime's instances need an interface endpoint or a NAT gateway.
/// There are none if every instance has `internet`.
QStringList interfaceEndpointsOf(const config::Configuration &configuration,
                                 const model::AwsRuntime &runtime);

/// Everything that the runtime's root modules rely on, whether or not it exists.
BootstrapInputs bootstrapNeeds(const config::Configuration &configuration, const model::AwsRuntime &runtime);

/// Adds what the project has in the account already, so that the plan does not destroy it.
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

/// A state that has these resources. Of two with the same address, the later one counts.
QJsonObject stateWith(const QList<BootstrapResource> &found);

QByteArray bootstrapRoot(const BootstrapInputs &inputs, const model::AwsRuntime &runtime,
                         const QString &moduleSource);

/// The commands of the root module, up to the gate or the apply.
QList<terraform::SourcedStep> bootstrapSteps(const config::Configuration &configuration,
                                             const model::AwsRuntime &runtime, bool applies, bool removes,
                                             bool dropsEndpoints = false);
gate::Guards bootstrapGuards(const BootstrapInputs &inputs, const QList<gate::GuardSanction> &allowed);

} // namespace csis::aws
