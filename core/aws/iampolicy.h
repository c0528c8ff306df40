// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

#include <QJsonObject>

namespace csis::aws {

/// What an IAM policy has to cover in one account and region. Names can contain the wildcard `*`.
struct PolicyScope
{
    QString partition;
    QString account;
    QString region;
    QStringList stateLocations; ///< "bucket/prefix/"
    QStringList lockTables;
    QStringList buckets;
    QStringList roles; ///< each with an instance profile of the same name
    QStringList imageParameters;
    bool hasInstances = false;
    bool hasVolumes = false;
    bool hasFileSystems = false;
    bool usesSsm = false;
    QStringList serviceRoles = {};
    bool bakes = false;
    QString bakeRole = {}; ///< of build instances, if it is not one of `roles`
    bool hasTags = false;
    bool hasRoleSettings = false; ///< a boundary, or `access`
    QString budget = {};
    bool hasSecrets = false;
    bool hasFixedAddresses = false;
};

PolicyScope policyScopeOf(const config::Configuration &configuration, const model::AwsRuntime &runtime,
                          const QString &partition);

/// The permissions to plan, apply, verify, connect and remove. `withBootstrap` adds those to create and
/// remove what `bootstrap` manages. If they exceed one policy, those of `bootstrap` get policies of their
/// own.
QList<QJsonObject> iamPolicies(const PolicyScope &scope, bool withBootstrap);

/// The permission to read running hours from CloudWatch.
QJsonObject metricsStatement(const PolicyScope &scope);
/// Adds it to the first policy that has room, because scripts rely on the number and order of the policies.
/// Returns false if none has.
bool addMetricsStatement(QList<QJsonObject> &policies, const PolicyScope &scope);

} // namespace csis::aws
