// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/profiles.h"

#include <QProcessEnvironment>

#include <stop_token>

namespace csis::cloud {

bool hasAwsCli(const QProcessEnvironment &environment);

/// Runs `aws configure export-credentials`, which supports every sign-in method and refreshes SSO tokens. An
/// empty profile uses the CLI's default credential chain. Error: "aws.session".
Result<live::AwsKeys> exportCredentials(const QString &profile, const QString &region,
                                        const QProcessEnvironment &environment, const std::stop_token &stop);

} // namespace csis::cloud
