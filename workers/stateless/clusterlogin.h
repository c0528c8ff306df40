// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/net/transfer.h"

#include <QJsonObject>
#include <QProcessEnvironment>

namespace csis::stateless {

/// A request to the API server that the Kubernetes provider would use with these `arguments`: its URL has no
/// path yet. Reads the kubeconfig files and runs the credential program, both relative to `folder`.
/// Errors: "stateless.provider-place" for settings that are not supported, those of files and processes.
Result<net::Request> clusterLogin(const QJsonObject &arguments, const QProcessEnvironment &environment,
                                  const QString &folder, const std::stop_token &stop);

} // namespace csis::stateless
