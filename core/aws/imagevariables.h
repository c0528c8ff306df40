// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceroot.h"

namespace csis::aws {

/// Adds instances.auto.tfvars, with the AMI of every instance that has a recorded build. Dry runs do not
/// write it.
void addImageVariables(const Scope &scope, InstanceRoot &root);

/// Whether addImageVariables writes this path. Such files are not committed.
bool isImageVariablesFile(const QString &path);

} // namespace csis::aws
