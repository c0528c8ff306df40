// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/profiles.h"

namespace csis::live {

/// Whether a tool can read the `sso_session` that `aws configure sso` writes.
enum class SsoSessions { Supported, Unsupported };

/// The profiles that only the AWS CLI can sign in with: those of `aws login`, and roles that need MFA.
QStringList profilesNeedingCli(const AwsSettings &settings, SsoSessions sessions);

/// The profile that a user signs in to for this one: the last of its chain of `source_profile`.
QString signInProfileOf(const AwsSettings &settings, const QString &profile);

/// AWS renews the token of `aws login` only in the region of that login, which is the profile's. Returns that
/// region, or `fallback` if the profile has none. Returns nothing for another way to sign in.
std::optional<QString> loginRegionOf(const AwsSettings &settings, const QString &profile,
                                     const QString &fallback);

/// An AWS config file in which the given profiles get their keys from a `credential_process`. All other
/// settings are kept.
QByteArray withCredentialProcesses(const QByteArray &config, const QMap<QString, QString> &commandByProfile);

} // namespace csis::live
