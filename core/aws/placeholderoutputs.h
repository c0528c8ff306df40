// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"

namespace csis::aws {

/// OpenTofu validates the variables of every module call, even of one that -target leaves out, and so fails
/// at an instance whose storage has no output yet. This override file gives the storages of these instances
/// outputs that count only if the real ones are missing. It must not outlive the plan that leaves them out.
QByteArray placeholderOutputs(const config::Configuration &configuration, const QStringList &instances);

} // namespace csis::aws
