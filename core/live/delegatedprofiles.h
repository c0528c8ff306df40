// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/profiles.h"

namespace csis::live {

/// Whether a tool can read the `sso_session` that `aws configure sso` writes.
enum class SsoSessions { Supported, Unsupported };

/// The profiles that only the AWS CLI can sign in with: those of `aws login`, and roles that need MFA.
QStringList profilesNeedingCli(const AwsSettings &settings, SsoSessions sessions);

/// An AWS config file in which the given profiles get their keys from a `credential_process`. All other
/// settings are kept.
QByteArray withCredentialProcesses(const QByteArray &config, const QMap<QString, QString> &commandByProfile);

} // namespace csis::live
