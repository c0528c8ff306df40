// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

#include <QJsonObject>

#include <stop_token>

/// A blocking client of the KV version 2 engine. The token file is read for every request, so an agent can
/// renew it. Errors: "vault.failed", those of net::transfer, "file.unreadable".
namespace csis::stateserver {

struct VaultSecret
{
    QJsonObject fields; ///< empty if the secret does not exist or was deleted
    int version = 0;
};

Result<VaultSecret> readVaultSecret(const statestore::VaultSettings &vault, const QString &path,
                                    const std::stop_token &stop = {});

/// Returns the password of `vault.user`, generating it if there is none. Servers that race agree on one.
Result<QByteArray> readOrCreateVaultPassword(const statestore::VaultSettings &vault,
                                             const std::stop_token &stop);

} // namespace csis::stateserver
