// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/profiles.h"

namespace csis::live {

/// The profiles that only the AWS CLI can sign in with: those of `aws login`, and roles that need MFA.
QStringList profilesNeedingCli(const AwsSettings &settings);

/// An AWS config file in which the given profiles get their keys from a `credential_process`. All other
/// settings are kept.
QByteArray withCredentialProcesses(const QByteArray &config, const QMap<QString, QString> &commandByProfile);

} // namespace csis::live
