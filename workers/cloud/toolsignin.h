// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/live/delegatedprofiles.h"
#include "core/model/awsruntime.h"

#include <QProcessEnvironment>

// What a child process needs to sign in as this program does.
namespace csis::cloud {

/// Passes on the keys that a runtime declares and the files of CSIS_AWS_DIR. A declared profile is not
/// passed on, because the generated files and the command lines name it.
QProcessEnvironment environmentFor(const model::AwsRuntime &runtime, QProcessEnvironment environment);

/// Lets OpenTofu and its providers use profiles that only the AWS CLI can sign in with. They get a private
/// copy of the config file in which those profiles call the CLI, again whenever the keys expire. The copy
/// is deleted when this process ends. `region` is the project's, for a profile that has none.
Result<QProcessEnvironment> withCliProfiles(QProcessEnvironment environment, const QString &region = {},
                                            live::SsoSessions sessions = live::SsoSessions::Supported);

} // namespace csis::cloud
