// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceroot.h"

// The reconciler's generated files, and the parameters from which new instances fetch the complete program.
namespace csis::aws {

/// Below `/csis/PROFILE/accounts/`, which the policies of every release allow.
QString publishedProgramName(const InstanceRootView &root, const InstanceView &instance);
terraform::SourceList publishedProgramSources(const InstanceRootView &root, const InstanceView &instance);

void addProgramFiles(InstanceRoot &root);

} // namespace csis::aws
