// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/bootstraproot.h"
#include "core/base/settingchange.h"
#include "core/meta/preparedaccount.h"

// The account as an item of the project: its roles, state bucket, endpoints and budget, under their YAML
// keys. Every configuration here has its values decrypted.
namespace csis::aws {

inline constexpr QLatin1StringView accountsKind{"accounts"};
/// The module call that has all its resources.
inline constexpr QLatin1StringView accountModule{"module.bootstrap"};

/// The item for a runtime's account. Its name is also that of its root module in a run.
model::ItemRef accountItem(const config::Configuration &configuration, const QString &runtime);

/// The runtimes that have a network and a builder of storages or instances.
QList<const model::AwsRuntime *> accountRuntimes(const config::Configuration &configuration);

/// The record after the account has got all of `needs`. It keeps the roles and buckets of `before`, because
/// only `destroy` deletes those.
meta::PreparedAccount withNeeds(const meta::PreparedAccount &before, const BootstrapInputs &needs);

/// What differs between two records, in plaintext.
QList<SettingChange> changesBetween(const meta::PreparedAccount &before, const meta::PreparedAccount &after);

/// The record of a runtime, in plaintext as far as the project's encrypted values allow.
meta::PreparedAccount recordedAccount(const config::Configuration &configuration, const meta::MetaState &meta,
                                      const QString &runtime);

/// The opposite, for writing it.
meta::PreparedAccount withoutSecrets(meta::PreparedAccount account,
                                     const config::Configuration &configuration);

/// Puts what a role may use, as AWS has it, in place of what was recorded.
void takeAccess(meta::PreparedAccount &account, const QString &role, const model::Access &access);

/// Each location and policy that the roles have. Grant::user names it, and Grant::group is the role.
QList<meta::Grant> roleGrants(const meta::PreparedAccount &account);
bool isRoleGrant(const meta::Grant &grant);
/// Whether `granted` has that access, or a wider one.
bool coversGrant(const QList<meta::Grant> &granted, const meta::Grant &grant);

} // namespace csis::aws
