// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/awsclient.h"

// What the self-test does without this program's commands. Each function blocks.
namespace csis::runs {

/// The error of a step that could not be tried. It does not fail the test.
inline constexpr QLatin1StringView untestedError{"self-test.untested"};

/// Creates a key pair without a passphrase and returns its public key. Empty if ssh-keygen is missing.
QString createTestKey(const QString &file);
/// Writes an `ssh` into the folder that asks no question, and keeps the host keys there. Fails with
/// untestedError unless the programs for a login are installed.
Result<void> prepareUnattendedSsh(const QString &folder);
Result<bool> isInstanceStopped(const cloud::AwsClient &client, const QString &name);
/// The IDs of the snapshots that have the test's unique name in a tag.
Result<QStringList> testSnapshots(const cloud::AwsClient &client, const QString &project);

} // namespace csis::runs
