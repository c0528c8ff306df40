// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QProcessEnvironment>

namespace csis::tools {

/// Fails, naming the variable, if one would make OpenTofu use another state or plan something else than
/// the project declares. Error: "tool.environment".
Result<void> checkToolVariables(const QProcessEnvironment &environment);

/// Removes those variables, and TF_DATA_DIR, which root modules cannot share.
void dropUnsafeToolVariables(QProcessEnvironment &environment);

/// If this process's variables name a CLI configuration file that does not exist, names an empty one instead.
/// OpenTofu treats both alike, but 1.12 warns of a missing one on standard output, ahead of any JSON.
void replaceMissingCliConfiguration();

} // namespace csis::tools
