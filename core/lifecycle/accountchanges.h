// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountsettings.h"
#include "core/lifecycle/sharedrecords.h"

// How the record of an account changes, and how clones share it. Every configuration has its values
// decrypted.
namespace csis::lifecycle {

/// What differs between two records, without secrets.
QList<SettingChange> publicChanges(const config::Configuration &configuration,
                                   const meta::PreparedAccount &before, const meta::PreparedAccount &after);

/// What the configuration needs beyond the record. Empty if meta-state has none.
QList<SettingChange> accountChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                                    const model::AwsRuntime &runtime);

/// `after` as the next revision of `before`, with the access that it has revoked or given back.
meta::PreparedAccount nextAccount(const config::Configuration &configuration,
                                  const meta::PreparedAccount &before, meta::PreparedAccount after,
                                  const Author &author);

/// A sentence on the last change of an account.
QString describeAccountChange(const meta::PreparedAccount &account);

/// The backend's share of applied.yaml with the checkout's record of the account, unless it has a newer one.
yaml::Record withNewestAccount(yaml::Record share, const yaml::Record &stored, const meta::MetaState &meta,
                               const QString &runtime);

} // namespace csis::lifecycle
